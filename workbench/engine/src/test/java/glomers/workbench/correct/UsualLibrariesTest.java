package glomers.workbench.correct;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.Verdict;
import glomers.workbench.lines.LineCluster;
import glomers.workbench.lines.LineProgram;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The habits of the usual libraries bring a correct program no finding. */
class UsualLibrariesTest {
  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 2 * 6})
  void nothing_is_found_whatever_the_network_does_and_however_many_clients_there_are(
      int concurrency) throws Exception {
    for (FaultKind fault : FaultKind.values()) {
      ScenarioBuilder scenario =
          ScenarioBuilder.of(Challenge.C3B)
              .nodes(LibraryNode.Library.values().length)
              .seconds(8)
              .faults(fault)
              .interval(2)
              .concurrency(concurrency)
              .strict();
      assertThat(Accusations.of(run(scenario, () -> new LibraryNode(LibraryNode.Library.GO))))
          .as(fault.toString())
          .isEmpty();
    }
  }

  @Test
  void a_client_s_message_that_a_node_forwards_as_it_came_is_delivered_with_a_word_on_its_cost()
      throws Exception {
    Outcome outcome = run(ScenarioBuilder.of(Challenge.C3B), ForwardsAsItCame::new);
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.findings())
        .isNotEmpty()
        .allSatisfy(finding -> assertThat(finding.kind()).isEqualTo("sends-as-another"))
        .first()
        .satisfies(finding ->
            assertThat(finding.message())
                .contains(
                    "is not counted as a message between nodes",
                    "it bypasses latency and partitions"));
  }

  @Test
  void a_storm_in_the_name_of_a_client_is_counted_on_the_links_between_nodes() throws Exception {
    Outcome outcome =
        run(ScenarioBuilder.of(Challenge.C3B).strict(), () -> new ForwardsAsItCame(true));
    assertThat(outcome.abortedBy().orElseThrow().message())
        .containsPattern("The link n\\d -> n\\d carried it at least 2\\d\\d times");
  }

  private static Outcome run(ScenarioBuilder scenario, Supplier<LineProgram> program)
      throws InterruptedException {
    return LineCluster.test(program, scenario.build(), Timeouts.MAELSTROM);
  }
}
