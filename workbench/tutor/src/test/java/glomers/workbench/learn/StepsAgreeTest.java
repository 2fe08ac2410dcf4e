package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.journal.Journal;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.RealRun;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A step fails a program that {@code test} or {@code simulate} would fail for the same reason. */
class StepsAgreeTest {
  @TempDir private Path directory;

  record Batch(List<Long> values) implements Body {}

  record Receipt(List<Long> values) implements Body {}

  @ParameterizedTest
  @EnumSource(names = {"C3D", "C3E"})
  void a_node_that_refuses_its_final_read_fails_the_targets(Challenge challenge) {
    Outcome outcome =
        Simulation.run(
            ScenarioBuilder.of(Challenge.C3B).nodes(2).seconds(2).build(),
            () -> new Batcher(true, "n1"));
    Ladder ladder = Ladder.to(challenge);
    assertThat(ladder.judge(step(ladder, "targets-" + challenge.id())).against(outcome))
        .hasValueSatisfying(it -> assertThat(it.what()).isEqualTo(FindingKind.NO_FINAL_READ));
  }

  @Test
  void a_simulated_program_meets_clients_that_use_the_same_msg_id() throws Exception {
    Subject subject = Subjects.simulated("mine", StepsAgreeTest::dropsKnownIds);
    Ladder ladder = Ladder.to(Challenge.C3A);
    Step step = step(ladder, "concurrent");
    assertThat(
            step.check()
                .run(
                    subject,
                    ladder.judge(step),
                    new CounterexampleFiles(directory),
                    ladder.share(step)))
        .isInstanceOf(StepResult.Failed.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_runs_of_processes_need_receipts_that_name_their_batch(boolean namesBatch)
      throws Exception {
    Subject subject = Subjects.simulated("mine", () -> new Batcher(namesBatch, ""));
    Ladder ladder = Ladder.ofProcesses(Challenge.C3C);
    Step step = step(ladder, "faults");
    boolean passes = true;
    for (RealRun run : step.check().real()) {
      passes &= ladder.judge(step).against(subject.run(run.scenario(), Journal.NONE)).isEmpty();
    }
    assertThat(passes).isEqualTo(namesBatch);
  }

  private static Step step(Ladder ladder, String id) {
    return ladder.steps().stream().filter(it -> it.id().equals(id)).findFirst().orElseThrow();
  }

  private static NodeProgram dropsKnownIds() {
    Map<Long, Long> values = new LinkedHashMap<>(); // by msg_id
    SampleProgram program =
        (node, args) -> {
          node.on(Body.Topology.class, it -> node.reply(it, new Body.TopologyOk()));
          node.on(
              Body.Read.class, it -> node.reply(it, new Body.ReadOk(List.copyOf(values.values()))));
          node.on(
              Body.Broadcast.class,
              it -> {
                values.putIfAbsent(it.msgId().orElseThrow(), it.body().message());
                node.reply(it, new Body.BroadcastOk());
              });
        };
    return program;
  }

  /** Floods, and repeats each peer's batch every 100 ms until a receipt arrives. */
  private static final class Batcher implements SampleProgram {
    private final boolean namesBatch;
    private final String unreadable;
    private final Set<Long> values = new LinkedHashSet<>();
    private final Map<String, Set<Long>> unconfirmed = new LinkedHashMap<>();
    private final Map<String, List<Long>> lastSent = new LinkedHashMap<>();

    /**
     * Creates a node.
     *
     * @param namesBatch if false, any receipt is taken for that of the last batch
     * @param unreadable the node that refuses reads
     */
    Batcher(boolean namesBatch, String unreadable) {
      this.namesBatch = namesBatch;
      this.unreadable = unreadable;
    }

    @Override
    public void start(Node node, List<String> args) {
      node.on(Body.Topology.class, it -> node.reply(it, new Body.TopologyOk()));
      node.on(
          Body.Read.class,
          it ->
              node.reply(
                  it,
                  node.id().equals(unreadable)
                      ? new Body.Error(11, "not ready")
                      : new Body.ReadOk(List.copyOf(values))));
      node.on(
          Body.Broadcast.class,
          it -> {
            add(node, it.body().message(), "");
            node.reply(it, new Body.BroadcastOk());
          });
      node.on(
          Batch.class,
          it -> {
            it.body().values().forEach(value -> add(node, value, it.src()));
            node.send(it.src(), new Receipt(it.body().values()));
          });
      node.on(
          Receipt.class,
          it ->
              (namesBatch ? it.body().values() : lastSent.get(it.src()))
                  .forEach(unconfirmed.get(it.src())::remove));
      node.every(
          Duration.ofMillis(100),
          () -> unconfirmed.forEach((peer, batch) -> send(node, peer, List.copyOf(batch))));
    }

    private void send(Node node, String peer, List<Long> batch) {
      if (!batch.isEmpty()) {
        lastSent.put(peer, batch);
        node.send(peer, new Batch(batch));
      }
    }

    private void add(Node node, long value, String from) {
      if (values.add(value)) {
        node.peers().stream()
            .filter(peer -> !peer.equals(from))
            .forEach(
                peer -> unconfirmed.computeIfAbsent(peer, any -> new LinkedHashSet<>()).add(value));
      }
    }
  }
}
