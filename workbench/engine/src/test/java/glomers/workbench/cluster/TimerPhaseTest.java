package glomers.workbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.run.Simulation;
import glomers.workbench.run.TestRuns;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledOperation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When the timers of five nodes fire. */
class TimerPhaseTest {
  private static final long DELAY = Duration.ofMillis(100).toNanos();
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  @ParameterizedTest
  @EnumSource(names = {"C3D", "C3E"})
  void each_node_has_a_phase_of_its_own_if_the_challenge_has_targets(Challenge challenge) {
    assertThat(times(challenge, after(DELAY)))
        .hasSize(5)
        .doesNotHaveDuplicates()
        .allMatch(time -> DELAY < time && time < 2 * DELAY)
        .isEqualTo(times(challenge, after(DELAY)));
  }

  @Test
  void other_challenges_have_no_phases() {
    assertThat(times(Challenge.C3B, after(DELAY))).containsOnly(DELAY);
  }

  @Test
  void a_timer_is_late_by_at_most_a_second() {
    assertThat(times(Challenge.C3D, after(5 * SECOND)))
        .contains(6 * SECOND)
        .allMatch(time -> time <= 6 * SECOND);
    assertThat(times(Challenge.C3D, after(Long.MAX_VALUE))).isEmpty();
  }

  @Test
  void a_timer_that_is_set_after_the_setup_is_on_time() {
    List<Long> second =
        times(
            Challenge.C3D,
            (node, task) -> after(DELAY).accept(node, () -> after(DELAY).accept(node, task)));
    assertThat(second).map(time -> time - DELAY).isEqualTo(times(Challenge.C3D, after(DELAY)));
  }

  @ParameterizedTest
  @ValueSource(longs = {30, 110, 400, 900, 1500, 2500})
  void a_batch_from_the_origin_takes_at_most_one_interval_and_one_latency(long millis) {
    for (long seed = 0; seed < 3; seed++) {
      Scenario scenario = ScenarioBuilder.of(Challenge.C3E).nodes(5).seconds(4).seed(seed).build();
      Outcome outcome = Simulation.run(scenario, () -> new OriginBatches(millis));

      assertThat(outcome.workload().stableLatencies().get("1")).isBetween(millis / 2, millis + 100);
    }
  }

  @Test
  void a_log_has_the_times_of_the_history(@TempDir Path directory) throws Exception {
    Schedule one = Schedule.of(List.of(ScheduledOperation.broadcast(DELAY, "n0", 7)), List.of());
    Scenario scenario = ScenarioBuilder.of(Challenge.C3E).nodes(2).schedule(one).build();
    SampleProgram program =
        (node, args) -> {
          node.on(
              Body.Topology.class,
              request -> {
                after(DELAY).accept(node, () -> node.log("early"));
                after(100 * SECOND).accept(node, () -> {});
                node.reply(request, new Body.TopologyOk());
              });
          node.on(Body.Broadcast.class, request -> node.log("got it"));
        };

    try (NodeLogFiles files = new NodeLogFiles(directory, false)) {
      TestRuns.logged(scenario, () -> program, new CopiedLog(files));
    }

    assertThat(Files.readAllLines(directory.resolve("n0.log")))
        .startsWith("start-up: early", "0.100000 s: got it");
  }

  /** At each tick, sends the clients' new values to all peers. */
  private static final class OriginBatches extends SendsOnce {
    private final long millis;

    private final List<Long> fresh = new ArrayList<>();

    record Batch(List<Long> values) implements Body {}

    OriginBatches(long millis) {
      this.millis = millis;
    }

    @Override
    protected void topology(Request<Body.Topology> request) {
      node.on(Batch.class, batch -> values.addAll(batch.body().values()));
      node.every(Duration.ofMillis(millis), this::flush);
      super.topology(request);
    }

    @Override
    protected void broadcast(Request<Body.Broadcast> request) {
      values.add(request.body().message());
      fresh.add(request.body().message());
      reply(request, new Body.BroadcastOk());
    }

    private void flush() {
      if (!fresh.isEmpty()) {
        node.peers().forEach(peer -> node.send(peer, new Batch(List.copyOf(fresh))));
        fresh.clear();
      }
    }
  }

  private static BiConsumer<Node, Runnable> after(long nanos) {
    return (node, task) -> node.runLater(Duration.ofNanos(nanos), task);
  }

  private static List<Long> times(Challenge challenge, BiConsumer<Node, Runnable> setTimer) {
    List<Long> times = new ArrayList<>();
    SampleProgram program =
        (node, _) ->
            node.on(
                Body.Topology.class,
                request -> {
                  setTimer.accept(node, () -> times.add(node.nanoTime()));
                  node.reply(request, new Body.TopologyOk());
                });
    Simulation.run(
        ScenarioBuilder.of(challenge).nodes(5).seconds(1).rate(1).build(), () -> program);
    return times;
  }
}
