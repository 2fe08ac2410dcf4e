package glomers.workbench.learn.watch;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.workbench.learn.MistakenNode;
import glomers.workbench.learn.Subjects;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.CostTable;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class CostsUnderFaultsTest {

  @Test
  void an_aborted_run_is_the_last_and_leaves_no_figures() throws Exception {
    Costs.Table table = measure(() -> new MistakenNode("sends on for ever, but not back"));
    assertThat(table.rows().get(1)).containsExactly("yours", "0 of 1", "-", "-", "-");
    assertThat(table.notes()).contains("no figures for yours: the run with seed 0 was aborted");
  }

  @Test
  void a_full_heap_ends_only_the_measurement() throws Exception {
    Costs.Table table =
        measure(
            () -> {
              OutOfMemoryError error = new OutOfMemoryError();
              error.setStackTrace(new StackTraceElement[0]); // not thrown by the program's own code
              throw error;
            });
    assertThat(table.notes()).anyMatch(it -> it.contains("ran out of memory before seed 0 ended"));
  }

  private static Costs.Table measure(Supplier<NodeProgram> program) throws InterruptedException {
    SystemUnderTest system = Subjects.simulated("mine", program).program().withLabel("yours");
    Scenario scenario = ScenarioBuilder.of(Challenge.C3C).build();
    return new CostsUnderFaults(Challenge.C3C, Optional.empty())
        .beside(CostTable.measure(system, program, scenario, () -> false));
  }
}
