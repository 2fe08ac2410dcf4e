package glomers.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.World;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Init;
import glomers.common.protocol.Body.InitOk;
import glomers.common.protocol.Message;
import glomers.common.testing.TestNode;
import glomers.workbench.checker.Verdict;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** {@link EarlierProgram} works, and so do tests that were written for it. */
@SuppressWarnings("deprecation")
class EarlierProgramTest {
  @Test
  void the_program_solves_its_challenge() {
    assertThat(
            Simulation.run(ScenarioBuilder.of(Challenge.C3C).seed(1).build(), EarlierProgram::new)
                .verdict())
        .isEqualTo(Verdict.VALID);
  }

  @Test
  @SuppressWarnings("NonCanonicalType") // the earlier name
  void its_test_finds_the_clock_the_timers_and_the_pending_rpcs() {
    TestNode node = TestNode.start(new EarlierProgram(), "n0", List.of("n0", "n1"));
    node.request("c1", new Broadcast(7));
    assertThat(node.node().pendingCalls()).isOne().isEqualTo(node.node().pendingRpcs());
    World.Timer timer = node.node().runLater(Duration.ofSeconds(1), () -> node.node().log("late"));
    timer.cancel();
    node.answer(node.takeSent().get(1), new BroadcastOk());
    node.advance(Duration.ofMinutes(1));
    assertThat(node.node().pendingCalls()).isZero();
    assertThat(node.world().pendingTimers()).isZero();
    assertThat(node.world().log()).isEmpty();
  }

  @Test
  void a_world_of_its_own_runs_the_program() {
    OwnWorld world = new OwnWorld();
    Node node = new Node(world);
    new EarlierProgram().start(node, List.of());
    assertThat(node.initialized()).isFalse();
    node.receive(Message.request("c0", "n0", 1, new Init("n0", List.of("n0"))));
    assertThat(node.initialized()).isTrue();
    assertThat(world.sent).containsExactly(Message.reply("n0", "c0", 1, new InitOk()));
  }

  private static final class OwnWorld implements World {
    private final List<Message> sent = new ArrayList<>();

    @Override
    public void send(Message message) {
      sent.add(message);
    }

    @Override
    public Timer runLater(Duration delay, Runnable task) {
      return () -> {};
    }

    @Override
    public long nanoTime() {
      return 0;
    }

    @Override
    public RandomGenerator random() {
      return RandomGenerator.getDefault();
    }

    @Override
    public void log(String text) {}
  }
}
