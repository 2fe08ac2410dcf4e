package glomers.workbench.learn;

import static glomers.workbench.learn.Climbs.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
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
    assertThat(failure(climb(new IllegalStateException(new OutOfMemoryError()))).kind())
        .isEqualTo(FindingKind.OUT_OF_MEMORY);
  }

  private StepReport climb(RuntimeException thrown) throws Exception {
    Subject subject =
        new Subjects.Fake(
            Subjects.mistaken("none").program(),
            (_, _, _) -> {
              throw thrown;
            });
    return Climbs.climb(Ladder.to(Challenge.C3A), subject, directory).getFirst();
  }
}
