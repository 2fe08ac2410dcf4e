package glomers.workbench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.scenario.file.ScenarioFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow") // readers may edit the experiment, and the quick tests must still pass
class DetourTest {
  @Test
  void the_page_draws_the_experiment_of_the_book() throws Exception {
    assertThat(Detour.SCENARIO)
        .isEqualTo(ScenarioFile.read(Path.of("../../docs/experiments/detour.json")).scenario());
  }
}
