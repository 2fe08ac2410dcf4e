package glomers.workbench.learn.steps;

import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Trait;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a learner reads about a step. Immutable.
 *
 * @param task what the step asks for, in about two sentences; {@code %s} stands for how the
 *     program's language handles concurrent requests
 * @param hints what to think of if the program has no known mistake; none gives the solution away
 * @param javaHint what Java and {@code Node} offer for the step
 */
public record Guide(String task, List<String> hints, Optional<String> javaHint) {
  /** For a lost value in a step that is about something else. */
  static final Guide LOST =
      new Guide(
          "A value was lost during this step. However the replies arrive, every acknowledged value must reach every node.",
          List.of(
              "Follow the lost value by hand: which line should have sent it, and why did that line not run?",
              "A reply can arrive after your node has sent more. Which values does that reply acknowledge?"));

  /** For any other mistake in a step that is about something else. */
  static final Guide OTHER =
      new Guide(
          "This mistake showed during the step, but the step is about something else.",
          List.of(
              "Compare what was expected with what happened. Which line of your program did that?"));

  public Guide {
    hints = List.copyOf(hints);
  }

  Guide(String task, List<String> hints) {
    this(task, hints, Optional.empty());
  }

  Guide inJava(String hint) {
    return new Guide(task, hints, Optional.of(hint));
  }

  /** The task for the program with this source, if it is known. */
  public String taskFor(Optional<Path> file) {
    String how =
        file.flatMap(Language::of)
            .flatMap(language -> language.advice(Trait.Topic.CONCURRENCY))
            .map(text -> ", and " + text)
            .orElse("");
    return task.replace("%s", how);
  }

  /** The hints, in the order in which they are shown. */
  public List<String> hintsFor(boolean java) {
    return Stream.concat(hints.stream(), javaHint.filter(hint -> java).stream()).toList();
  }
}
