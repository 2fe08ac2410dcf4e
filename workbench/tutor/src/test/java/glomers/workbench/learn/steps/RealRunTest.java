package glomers.workbench.learn.steps;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.correct.LibraryNode;
import glomers.workbench.correct.Scripts;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.journal.Journal;
import glomers.workbench.learn.Subjects;
import glomers.workbench.lines.LineProcess;
import glomers.workbench.network.Lateness;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.TestRuns;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RealRunTest {
  /** A busy machine starts nodes slowly. The silence is shorter than Maelstrom's ten seconds. */
  private static final Timeouts PATIENT =
      new Timeouts(Scenario.seconds(60), Scenario.seconds(5), Scenario.seconds(5));

  private static final StepJudge JUDGE = new StepJudge(Set.of(), Map.of());

  @TempDir private Path directory;

  @Test
  @Tag("slow")
  void a_program_that_ends_when_nobody_asks_passes_only_without_the_silence() throws Exception {
    Subject subject = Subjects.python("mistaken.py", "ends-in-silence", PATIENT, directory);
    RealRun run = RealRun.of(Scenarios.conversation());
    assertThat(run.start(subject, own("short"), Journal.NONE).failure(JUDGE)).isEmpty();
    assertThat(
            run.with(RealRun.Trait.SILENT)
                .start(subject, own("silent"), Journal.NONE)
                .failure(JUDGE))
        .get()
        .extracting(Finding::kind)
        .isEqualTo("node-died");
  }

  @Test
  void late_deliveries_leave_the_targets_undecided_but_excuse_no_wrong_value() throws Exception {
    Lateness late = new Lateness();
    late.add(0, Scenario.seconds(1));
    Subject simulated = Subjects.mistaken("waits a second before it sends");
    Subject slow =
        new Subjects.Fake(
            simulated.program(),
            (scenario, _, loop) -> {
              Outcome run = simulated.run(scenario, Journal.NONE, loop);
              return TestRuns.observing(run, late, run.findings(), run.exceptions());
            });
    RealRun.Completed ended =
        RealRun.of(Scenarios.full(Challenge.C3D, 0)).start(slow, own("3d"), Journal.NONE);
    assertThat(ended.isInDoubt(JUDGE)).isTrue();
    Finding wrong = new Finding(FindingKind.UNEXPECTED_VALUE, "n0 showed 424242");
    assertThat(ended.ran().outcome().isInDoubt(wrong)).isFalse();
  }

  /** A reader of lines, one of bytes, and a program of Java. */
  @Test
  @Tag("slow")
  void right_programs_read_long_lines() throws Exception {
    Scripts.assumePython();
    RealRun run = RealRun.of(Scenarios.atOnce()).with(RealRun.Trait.LONG_LINES);
    List<List<String>> commands =
        List.of(
            Scripts.python("correct", "untyped_bodies.py"),
            Scripts.python("correct", "spelling.py spaced"),
            LineProcess.command(LibraryNode.class));
    for (List<String> command : commands) {
      Subject subject = Subjects.process(command, PATIENT, directory);
      assertThat(
              run.start(subject, own("run" + commands.indexOf(command)), Journal.NONE)
                  .failure(JUDGE))
          .as(command.toString())
          .isEmpty();
    }
  }

  private Path own(String name) throws Exception {
    return Files.createDirectories(directory.resolve(name));
  }
}
