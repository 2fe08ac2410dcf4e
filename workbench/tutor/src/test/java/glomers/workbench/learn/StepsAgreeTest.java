package glomers.workbench.learn;

import static glomers.workbench.learn.Climbs.step;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.journal.Journal;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.RealRun;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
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
    Subject subject = Subjects.simulated("mine", DropsKnownIds::new);
    Ladder ladder = Climbs.only(Ladder.to(Challenge.C3A), "concurrent");
    assertThat(Climbs.last(ladder, subject, directory).result())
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
      passes &=
          ladder
              .judge(step)
              .against(subject.run(run.scenario(), Journal.NONE, subject.loop()))
              .isEmpty();
    }
    assertThat(passes).isEqualTo(namesBatch);
  }

  private static final class DropsKnownIds extends SendsOnce {
    private final Set<Long> ids = new HashSet<>();

    @Override
    protected void broadcast(Request<Body.Broadcast> request) {
      if (ids.add(request.msgId().orElseThrow())) {
        values.add(request.body().message());
      }
      reply(request, new Body.BroadcastOk());
    }
  }

  /** Floods, and repeats each peer's batch every 100 ms until a receipt arrives. */
  private static final class Batcher extends SendsOnce {
    private final boolean namesBatch;
    private final String unreadable;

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
    public void start(Node started, List<String> args) {
      super.start(started, args);
      node.on(
          Batch.class,
          it -> {
            it.body().values().forEach(value -> add(value, it.src()));
            node.send(it.src(), new Receipt(it.body().values()));
          });
      node.on(
          Receipt.class,
          it ->
              (namesBatch ? it.body().values() : lastSent.get(it.src()))
                  .forEach(unconfirmed.get(it.src())::remove));
      node.every(
          Duration.ofMillis(100),
          () -> unconfirmed.forEach((peer, batch) -> flush(peer, List.copyOf(batch))));
    }

    @Override
    protected void read(Request<Body.Read> request) {
      boolean refuses = node.id().equals(unreadable);
      reply(
          request,
          refuses ? new Body.Error(11, "not ready") : new Body.ReadOk(List.copyOf(values)));
    }

    @Override
    protected void broadcast(Request<Body.Broadcast> request) {
      add(request.body().message(), "");
      reply(request, new Body.BroadcastOk());
    }

    private void flush(String peer, List<Long> batch) {
      if (!batch.isEmpty()) {
        lastSent.put(peer, batch);
        node.send(peer, new Batch(batch));
      }
    }

    private void add(long value, String from) {
      if (values.add(value)) {
        node.peers().stream()
            .filter(peer -> !peer.equals(from))
            .forEach(
                peer -> unconfirmed.computeIfAbsent(peer, any -> new LinkedHashSet<>()).add(value));
      }
    }
  }
}
