package glomers.workbench.ownmessages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import glomers.common.node.NodeRuntime;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Init;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Message;
import glomers.common.testing.ConcurrentEnvironment;
import glomers.common.testing.TestNode;
import glomers.workbench.checker.Verdict;
import glomers.workbench.game.Exploration;
import glomers.workbench.game.ExplorationResult;
import glomers.workbench.lines.LineProcess;
import glomers.workbench.ownmessages.BatchingGossip.Batch;
import glomers.workbench.ownmessages.BatchingGossip.BatchOk;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.run.TestRun;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program with messages of its own, in every environment. */
class BatchingGossipTest {
  private static final List<String> COMMAND = LineProcess.command(BatchingGossip.class);

  @TempDir Path logs;

  @Test
  void in_a_fake_environment_its_batches_are_records() {
    TestNode node = TestNode.start(new BatchingGossip(), "n0", List.of("n0", "n1", "n2"));
    assertThat(node.ask("c1", new Broadcast(1))).isEqualTo(new BroadcastOk());
    assertThat(node.ask("n1", new Batch(List.of(1L, 2L, 3L)))).isEqualTo(new BatchOk(2));
    node.advance(Duration.ofMillis(100));
    List<Message> batches = node.takeSent();
    assertThat(batches)
        .extracting(Message::dest, Message::body)
        .containsExactly(
            tuple("n1", new Batch(List.of(1L))), tuple("n2", new Batch(List.of(1L, 2L, 3L))));

    node.answer(batches.get(0), new BatchOk(0));
    node.answer(batches.get(1), new Body.Error(11, "busy"));
    node.advance(Duration.ofMillis(100));
    assertThat(node.takeSent())
        .extracting(Message::dest, Message::body)
        .containsExactly(tuple("n2", new Batch(List.of(1L, 2L, 3L))));
    assertThat(node.ask("c1", new Read())).isEqualTo(new ReadOk(List.of(1L, 2L, 3L)));
  }

  @Test
  void with_many_threads_at_once_it_loses_no_value_of_a_batch() throws Exception {
    ConcurrentEnvironment environment = new ConcurrentEnvironment();
    NodeRuntime runtime = new NodeRuntime(environment);
    new BatchingGossip().start(runtime.node(), List.of());
    runtime.receive(Message.request("c0", "n0", 1, new Init("n0", List.of("n0", "n1", "n2"))));
    ConcurrentEnvironment.runConcurrently(
        4,
        number -> {
          for (long value = number; value < 400; value += 4) {
            runtime.receive(Message.send("n1", "n0", new Batch(List.of(value))));
          }
        });
    environment.takeSent();
    environment.fireTimers();
    assertThat(environment.takeSent())
        .singleElement()
        .extracting(Message::body)
        .isEqualTo(new Batch(LongStream.range(0, 400).boxed().toList()));
  }

  @Test
  void simulated_it_delivers_every_value_in_spite_of_every_fault() {
    Outcome outcome =
        Simulation.run(
            ScenarioBuilder.of(Challenge.C3C)
                .faults(FaultKind.values())
                .repeatValues(0.25)
                .strict()
                .seed(1)
                .build(),
            BatchingGossip::new,
            List.of());
    assertThat(outcome.findings()).isEmpty();
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.affected(FaultKind.PARTITION)).isPositive();
    assertThat(outcome.affected(FaultKind.DUPLICATE)).isPositive();
  }

  @Test
  void no_short_game_beats_it() {
    ExplorationResult explored = Exploration.of(BatchingGossip::new).values(2).maxMoves(4).run();
    assertThat(explored.counterexample()).isEmpty();
    assertThat(explored.verdict()).isEqualTo(Verdict.VALID);
    assertThat(explored.states()).isGreaterThan(100);
  }

  @Tag("slow")
  @Test
  void as_processes_its_batches_pass_through_a_partition() throws Exception {
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3C).nodes(3).seconds(2).rate(50).strict().build();
    TestRun test = LineProcess.test(COMMAND, scenario, LineProcess.PATIENT, logs);
    test.shortenRecovery();
    Outcome outcome = test.run();
    assertThat(outcome.findings()).isEmpty();
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
  }
}
