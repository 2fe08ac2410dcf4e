package glomers.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Message;
import glomers.common.testing.TestNode;
import glomers.exercises.service.ValuesInStore;
import glomers.workbench.checker.Verdict;
import glomers.workbench.journal.JournalWriter;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.Seeds;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.values.Explainer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program that uses a service, in every environment. */
class ValuesInStoreTest {
  @TempDir Path logs;

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {0, 50})
  void simulated_its_nodes_share_a_store(int latency) {
    Scenario scenario = ScenarioBuilder.of(Challenge.C3B).latency(latency).strict().seed(1).build();
    Outcome outcome = Simulation.run(scenario, ValuesInStore::new);
    assertThat(outcome.findings()).isEmpty();
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.messagesPerOperation()).isGreaterThan(2);
  }

  @Test
  void its_nodes_have_nothing_that_a_crash_could_take() {
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3B).nemesis(CrashKind.CRASH, CrashKind.BLACKOUT).build();
    assertThat(Seeds.run(scenario, 10, ValuesInStore::new))
        .extracting(SeedResult::verdict)
        .containsOnly(Verdict.VALID);
  }

  @Tag("slow")
  @Test
  void with_a_store_that_shows_old_values_it_is_wrong() throws Exception {
    Scenario scenario = ScenarioBuilder.of(Challenge.C3B).seed(0).build();
    Path messages = logs.resolve("messages.jsonl");
    Outcome outcome;
    try (JournalWriter journal = new JournalWriter(messages)) {
      outcome = Simulation.run(scenario, ValuesInStore::new, List.of("seq-kv"), any -> {}, journal);
    }
    assertThat(outcome.workload().stale()).hasSizeGreaterThan(20);
    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(Explainer.explain(outcome, messages).get(0).why())
        .anyMatch(line -> line.contains("shared values through seq-kv"));
  }

  @Tag("slow")
  @Test
  void on_seq_kv_about_half_of_the_runs_lose_a_value_as_under_maelstrom() {
    assertThat(
            LongStream.range(0, 40)
                .mapToObj(seed -> ScenarioBuilder.of(Challenge.C3B).seconds(2).seed(seed).build())
                .map(scenario -> Simulation.run(scenario, ValuesInStore::new, "seq-kv"))
                .filter(outcome -> !outcome.workload().lost().isEmpty())
                .count())
        .isBetween(14L, 30L);
  }

  /** Without latency, virtual time would stand still. */
  @Tag("slow")
  @Test
  void a_node_that_asks_a_service_again_at_every_reply_ends_the_simulation() {
    Scenario scenario = ScenarioBuilder.of(Challenge.C3B).seed(1).build();
    Outcome outcome = Simulation.run(scenario, ValuesInStore::new, "lww-kv"); // creates no key
    assertThat(outcome.reason().orElseThrow().kind()).isEqualTo("message-storm");
    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
  }

  @Test
  void in_a_fake_environment_a_test_answers_for_the_store() {
    TestNode node = TestNode.start(new ValuesInStore(), "n0", List.of("n0"));
    node.request("c1", new Broadcast(7));
    Message read = node.takeSent().get(0);
    assertThat(read.dest()).isEqualTo("lin-kv");
    assertThat(read.body()).isEqualTo(new ValuesInStore.Read("values"));
    node.answer(read, new ValuesInStore.ReadOk(List.of(1L)));
    Message cas = node.takeSent().get(0);
    assertThat(cas.body())
        .isEqualTo(new ValuesInStore.Cas("values", List.of(1L), List.of(1L, 7L), true));
    node.answer(cas, new ValuesInStore.CasOk());
    node.answer(node.takeSent().get(0), new ValuesInStore.ReadOk(List.of(1L, 7L)));
    assertThat(node.takeSent()).extracting(Message::body).containsExactly(new Body.BroadcastOk());
  }
}
