package glomers.workbench.learn.steps;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.program.executable.Language;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A step's task and hints, as shown to the learner. Immutable.
 *
 * @param task what the step requires, in about two sentences. Any {@code %s} is replaced with a
 *     note on concurrency in the learner's programming language.
 * @param hints general hints that don't reveal the solution, used if the mistake is not recognised
 * @param javaHint an extra hint about the Java or {@code Node} APIs that help with the step
 */
public record Guide(String task, List<String> hints, Optional<String> javaHint) {
  /** The guide shown when a value is lost during a step that tests something else. */
  static final Guide LOST =
      new Guide(
          "A value was lost during this step. Every acknowledged value must reach every node, no"
              + " matter when replies arrive.",
          List.of(
              "Follow the lost value by hand: which line should have sent it, and why did that line"
                  + " not run?",
              "Your node may send more values while it waits for a reply. Which values does that reply"
                  + " acknowledge?"));

  /** The guide for a missing lock, wherever the step's own guide would be about something else. */
  static final Guide LOCKS =
      new Guide(
          "Handlers, timers and callbacks run on several threads. If one of them can change some state while another uses it, both need the same lock.",
          List.of(
              "Which fields do the two threads share? Which lock does each hold while it uses them?",
              "Which lines must run as one atomic step?"));

  /** The guide for failures unrelated to the step's topic. Lost values use {@link #LOST}. */
  static final Guide OTHER =
      new Guide(
          "The failure may be unrelated to what this step tests.",
          List.of(
              "Compare \"expected\" with \"got\". Which line of your code causes the difference?"));

  /** The guide for a second reply to init, which may arrive too late for the step about init. */
  static final Guide SECOND_INIT_OK =
      new Guide(
          "Your node answered init twice. Send only one init_ok.",
          FindingKind.SECOND_INIT_OK.hints());

  public Guide {
    hints = List.copyOf(hints);
  }

  Guide(String task, List<String> hints) {
    this(task, hints, Optional.empty());
  }

  Guide withJavaHint(String hint) {
    return new Guide(task, hints, Optional.of(hint));
  }

  /** Returns the task's text, adapted to the source file's language if that is known. */
  public String taskFor(Optional<Path> file) {
    String concurrencyNote =
        file.flatMap(Language::of)
            .flatMap(Language::concurrency)
            .map(text -> ", and " + text)
            .orElse("");
    return task.replace("%s", concurrencyNote);
  }

  /** The hints, in the order in which they are shown. */
  public List<String> hintsFor(boolean java) {
    return Stream.concat(hints.stream(), javaHint.filter(hint -> java).stream()).toList();
  }
}
