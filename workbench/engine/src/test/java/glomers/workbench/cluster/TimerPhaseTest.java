package glomers.workbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
  void a_timer_that_is_set_during_the_operations_is_on_time() {
    List<Long> second =
        times(
            Challenge.C3D,
            (node, task) -> after(DELAY).accept(node, () -> after(DELAY).accept(node, task)));
    assertThat(second).map(time -> time - DELAY).isEqualTo(times(Challenge.C3D, after(DELAY)));
  }

  private static BiConsumer<Node, Runnable> after(long nanos) {
    return (node, task) -> node.runLater(Duration.ofNanos(nanos), task);
  }

  private static List<Long> times(Challenge challenge, BiConsumer<Node, Runnable> setTimer) {
    List<Long> times = new ArrayList<>();
    NodeProgram program =
        new NodeProgram() {
          @Override
          public String name() {
            return "timer";
          }

          @Override
          public void start(Node node, List<String> args) {
            node.on(
                Body.Topology.class,
                request -> {
                  setTimer.accept(node, () -> times.add(node.nanoTime()));
                  node.reply(request, new Body.TopologyOk());
                });
          }
        };
    Simulation.run(
        ScenarioBuilder.of(challenge).nodes(5).seconds(1).rate(1).build(), () -> program);
    return times;
  }
}
