package glomers.workbench.learn.watch;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.workbench.gallery.MistakenNode;
import glomers.workbench.learn.Subjects;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.CostTable;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CostsTest {
  private static final String ENDLESS = "sends on for ever, but not back";

  private final Costs costs = new Costs(Challenge.C3B, Optional.empty());

  @Test
  void a_right_program_has_figures() {
    Costs.Table table = ofOneRun("none");
    assertThat(table.settings())
        .isEqualTo("Costs in challenge 3b (5 nodes, 100 ms latency), with seed 0:");
    assertThat(table.lines().get(2)).matches("  yours +1 of 1 +[\\d.]+ +\\d+ ms +\\d+ ms");
  }

  @Test
  void a_program_whose_test_does_not_end_has_no_figures_but_a_reason() {
    assertThat(ofOneRun(ENDLESS).notes())
        .anyMatch(it -> it.matches("no figures for yours: .*the same message again and again.*"));
  }

  @ParameterizedTest
  @ValueSource(strings = {ENDLESS, "never stores"})
  void json_has_no_costs_without_figures(String mistake) {
    assertThat(costs.runOnce(Subjects.mistaken(mistake), Optional.empty()).flatMap(Costs::json))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"100, true", "50, false"})
  void a_known_run_replaces_the_simulation_only_if_it_has_the_same_scenario(
      int latency, boolean isUsed) {
    Scenario scenario = ScenarioBuilder.of(Challenge.C3B).strict().latency(latency).build();
    Outcome right = Simulation.run(scenario, () -> new MistakenNode("none"));
    Outcome run =
        costs.runOnce(Subjects.mistaken("never stores"), Optional.of(right)).orElseThrow();
    assertThat(Costs.json(run).isPresent()).isEqualTo(isUsed);
  }

  @Test
  void an_aborted_seed_is_the_last_and_leaves_no_figures() throws Exception {
    Costs.Table table = ofSeeds(() -> new MistakenNode(ENDLESS));
    assertThat(table.rows().get(1)).containsExactly("yours", "0 of 1", "-", "-", "-");
    assertThat(table.notes()).contains("no figures for yours: the run with seed 0 was aborted");
  }

  @Test
  void a_full_heap_ends_only_the_measurement() throws Exception {
    Costs.Table table =
        ofSeeds(() -> {
          OutOfMemoryError error = new OutOfMemoryError();
          error.setStackTrace(new StackTraceElement[0]); // not thrown by the program's own code
          throw error;
        });
    assertThat(table.notes()).anyMatch(it -> it.contains("ran out of memory before seed 0 ended"));
  }

  private Costs.Table ofOneRun(String mistake) {
    Subject subject = Subjects.mistaken(mistake);
    return costs.ofOneRun(subject, costs.runOnce(subject, Optional.empty()).orElseThrow());
  }

  private static Costs.Table ofSeeds(Supplier<NodeProgram> program) throws InterruptedException {
    SystemUnderTest system = Subjects.simulated("mine", program).program().withLabel("yours");
    Scenario scenario = ScenarioBuilder.of(Challenge.C3C).build();
    return new Costs(Challenge.C3C, Optional.empty())
        .ofSeeds(CostTable.measure(system, program, scenario, CostTable.SEEDS, () -> false));
  }
}
