package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import glomers.workbench.checker.Verdict;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Topology;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reproduces figures of the real Maelstrom, most from its guide: 25 nodes, rate 100, 20 s. */
@Tag("slow")
class MaelstromGuideTest {
  @ParameterizedTest(name = "{0}: {1} messages an operation")
  @CsvSource({"LINE, 12.0, 0.6", "TREE4, 12.0, 0.6", "GRID, 27.8, 1.5", "TOTAL, 290, 15"})
  void messages_per_operation_agree_with_the_guide(
      Topology topology, double expected, double tolerance) {
    Outcome outcome = run(topology, 0);
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.messagesPerOperation()).isCloseTo(expected, within(tolerance));
  }

  @ParameterizedTest(name = "{0}: {1} ms for all, with 100 ms latency")
  @CsvSource({"GRID, 791", "TREE4, 505", "TOTAL, 97"})
  void the_maximum_stable_latency_is_within_two_hops_of_the_guide(
      Topology topology, long expected) {
    Outcome outcome = run(topology, 100);
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.workload().stableLatencies().get("1")).isCloseTo(expected, within(200L));
  }

  /**
   * Two runs of a program in Python that sends something to every other node every 330 ms had 1,874
   * and 1,903 operations, and 29.9 and 29.6 messages for each.
   */
  @Test
  void a_program_that_sends_at_intervals_has_as_many_operations_and_messages_with_latency() {
    List<Outcome> outcomes =
        LongStream.range(0, 10)
            .parallel()
            .mapToObj(seed -> ScenarioBuilder.of(Challenge.C3D).seed(seed).build())
            .map(scenario -> Simulation.run(scenario, GossipNode::toAll))
            .toList();
    assertThat(median(outcomes, outcome -> outcome.stats().invoked()))
        .isBetween(0.97 * 1874, 1.03 * 1903);
    assertThat(median(outcomes, Outcome::messagesPerOperation)).isBetween(0.97 * 29.6, 1.03 * 29.9);
  }

  private static double median(List<Outcome> outcomes, ToDoubleFunction<Outcome> figure) {
    double[] sorted = outcomes.stream().mapToDouble(figure).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  private static Outcome run(Topology topology, long latencyMillis) {
    return Simulation.run(
        ScenarioBuilder.of(Challenge.C3D).topology(topology).latency(latencyMillis).seed(4).build(),
        RelayNode::new);
  }
}
