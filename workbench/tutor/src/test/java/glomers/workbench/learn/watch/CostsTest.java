package glomers.workbench.learn.watch;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.learn.MistakenNode;
import glomers.workbench.learn.Subjects;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CostsTest {
  @Test
  void a_program_whose_test_does_not_end_has_no_costs_but_a_reason() {
    assertThat(costs("sends on for ever, but not back").lines())
        .singleElement()
        .asString()
        .startsWith(
            "Costs can't be measured because the program fails when the latency is 100 ms: ")
        .contains("the same message again and again");
  }

  @Test
  void a_program_that_makes_no_value_stable_has_no_costs_but_a_reason() {
    assertThat(costs("never stores").lines())
        .singleElement()
        .asString()
        .startsWith("Costs can't be measured ");
  }

  @Test
  void a_right_program_has_figures() {
    List<String> lines = costs("none").lines();
    assertThat(lines.get(1)).endsWith("messages per value  longest delay");
    assertThat(lines.get(2)).matches("  yours +[\\d.]+ +\\d+ ms");
  }

  @Test
  void a_known_run_replaces_the_simulation_only_if_it_has_the_same_scenario() {
    assertThat(costs("never stores", Optional.of(rightRun(100))).lines())
        .isEqualTo(costs("none").lines());
    assertThat(costs("never stores", Optional.of(rightRun(50))).isKnown()).isFalse();
  }

  private static Outcome rightRun(int latency) {
    Scenario scenario = ScenarioBuilder.of(Challenge.C3B).strict().latency(latency).build();
    return Simulation.run(scenario, () -> new MistakenNode("none"), List.of());
  }

  private static Costs costs(String mistake) {
    return costs(mistake, Optional.empty());
  }

  private static Costs costs(String mistake, Optional<Outcome> known) {
    Subject subject = Subjects.simulated("mine", () -> new MistakenNode(mistake));
    return Costs.of(subject, Challenge.C3B, Optional.empty(), known).orElseThrow();
  }
}
