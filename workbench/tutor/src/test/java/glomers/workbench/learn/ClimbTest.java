package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.journal.Journal;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClimbTest {
  @TempDir Path directory;

  @Test
  void an_exception_of_the_workbench_is_not_blamed_on_the_program() {
    RuntimeException bug = new IllegalStateException("a bug");
    assertThatThrownBy(() -> climb(bug)).isSameAs(bug);
  }

  @Test
  void a_full_heap_fails_the_step() throws Exception {
    assertThat(climb(new IllegalStateException(new OutOfMemoryError())).get(0).result())
        .isInstanceOfSatisfying(
            StepResult.Failed.class,
            failed -> assertThat(failed.failure().kind()).isEqualTo(FindingKind.OUT_OF_MEMORY));
  }

  private List<StepReport> climb(RuntimeException thrown) throws Exception {
    Subject subject =
        new Subject() {
          @Override
          public SystemUnderTest program() {
            return Subjects.simulated("my-node", () -> null).program();
          }

          @Override
          public EventLoop loop() {
            return EventLoop.virtual();
          }

          @Override
          public Outcome run(Scenario scenario, Journal journal, EventLoop loop) {
            throw thrown;
          }
        };
    return new Climb(Ladder.to(Challenge.C3A), new CounterexampleFiles(directory))
        .run(subject, Climb.Listener.NONE);
  }
}
