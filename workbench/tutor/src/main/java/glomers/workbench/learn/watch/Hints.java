package glomers.workbench.learn.watch;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.learn.Source;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.program.executable.Language;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What to think of when a step fails, one hint at a time. No hint contains the solution. Immutable.
 *
 * @param topic what they are about: a step, and perhaps a kind of failure
 */
public record Hints(String topic, List<String> texts) {
  /**
   * The hints for the mistake with which a step failed; if it has none, those for the step that is
   * about it. Where threads matter, one more says how to find races in the program.
   */
  public static Hints of(StepReport failed, Source source) {
    Hints hints = of(failed, source.file());
    if (!hints.topic.equals("concurrent")) {
      return hints;
    }
    List<String> all = new ArrayList<>(hints.texts);
    source.raceAdvice().ifPresent(all::add);
    return new Hints(hints.topic, all);
  }

  /**
   * The same for any program.
   *
   * @param file its source, if it is known
   */
  public static Hints of(StepReport failed, Optional<Path> file) {
    Step about = failed.step();
    if (failed.result() instanceof StepResult.Failed result) {
      FindingKind cause = result.failure().cause();
      if (!cause.hints().isEmpty()) {
        return withChapter(about.id() + "." + cause, cause.hints(), about);
      }
      about =
          Ladder.all().stream()
              .filter(step -> step.kinds().contains(cause))
              .findFirst()
              .orElse(about);
    }
    Optional<Language> language = file.flatMap(Language::of);
    boolean java = language.filter(Language.JAVA::equals).isPresent();
    return about.id().equals(failed.step().id())
        ? withChapter(about.id(), failed.guide().hintsFor(java), about)
        : of(about, java);
  }

  public static Hints of(Step step, boolean java) {
    return withChapter(step.id(), step.guide().hintsFor(java), step);
  }

  private static Hints withChapter(String topic, List<String> texts, Step step) {
    List<String> all = new ArrayList<>(texts);
    all.add(
        "Read the chapter: " + Chapter.command(step.challenge()) + ". It explains our solution.");
    return new Hints(topic, all);
  }
}
