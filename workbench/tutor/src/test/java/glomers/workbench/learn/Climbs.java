package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.learn.steps.Check;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepFailure;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Help.Ansi;

/** Runs steps for tests, and reads their reports. Files are written below a given directory. */
public final class Climbs {
  private Climbs() {}

  public static Step step(Ladder ladder, String id) {
    return only(ladder, id).steps().getFirst();
  }

  /** Returns a ladder with only the named steps. */
  public static Ladder only(Ladder ladder, String... ids) {
    return new Ladder(
        ladder.challenge(),
        ladder.steps().stream().filter(step -> List.of(ids).contains(step.id())).toList());
  }

  /** Returns a ladder of the named steps as they are defined, without a goal's additional runs. */
  public static Ladder bare(Challenge goal, String... ids) {
    return only(new Ladder(goal, Ladder.all()), ids);
  }

  public static List<StepReport> climb(Ladder ladder, Subject subject, Path directory)
      throws Exception {
    return new Climb(ladder, files(directory)).run(subject, Climb.Listener.NONE);
  }

  /** Climbs, and returns the report of the step that failed, or else of the top step. */
  public static StepReport last(Ladder ladder, Subject subject, Path directory) throws Exception {
    return climb(ladder, subject, directory).getLast();
  }

  /** Like {@link #last} for processes, but the machine counts as busy or idle whatever it does. */
  static StepReport lastIfBusy(boolean isBusy, Ladder ladder, Subject subject, Path directory)
      throws Exception {
    CounterexampleFiles files = files(directory);
    StartGate gate = StartGate.forThisMachine();
    try (SideBySide runs =
        new SideBySide(ladder, subject, files.ofRuns(), Optional.empty(), () -> isBusy, gate)) {
      StepReport report = null;
      for (Step step : ladder.steps()) {
        report = runs.report(step, files);
        if (report.stops()) {
          break;
        }
      }
      return report;
    }
  }

  /** Runs one check in the place of a step. */
  public static StepReport check(
      Ladder ladder, String id, Check check, Subject subject, Path directory) throws Exception {
    Step step = step(ladder, id);
    StepResult result =
        check.run(subject, ladder.judge(step), files(directory), ladder.share(step));
    return new StepReport(step, result, 0);
  }

  /** Asserts that a step failed, and returns its failure. */
  public static StepFailure failure(StepReport report) {
    assertThat(report.result()).isInstanceOf(StepResult.Failed.class);
    return ((StepResult.Failed) report.result()).failure();
  }

  /** Returns what the terminal shows below a step. */
  public static String text(StepReport report) {
    LadderText text = new LadderText(Ladder.to(report.step().challenge()), Ansi.OFF);
    return String.join("\n", text.explanation(report));
  }

  private static CounterexampleFiles files(Path directory) {
    return new CounterexampleFiles(directory.resolve("target"));
  }
}
