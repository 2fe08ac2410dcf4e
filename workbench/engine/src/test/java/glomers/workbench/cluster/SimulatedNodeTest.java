package glomers.workbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Environment;
import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.concurrent.ThreadUse;
import glomers.workbench.finding.Finding;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.run.SampleProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulatedNodeTest {
  private final List<String> failures = new ArrayList<>();
  private final List<Packet> sent = new ArrayList<>();
  private final List<String> logged = new ArrayList<>();
  private final EventLoop loop = EventLoop.virtual();
  private boolean debug;
  private final SimulatedNode node =
      new SimulatedNode(
          "n0",
          loop,
          new Cluster.Listener() {
            @Override
            public void sent(String name, Packet packet, long time) {
              sent.add(packet);
            }

            @Override
            public void add(Finding finding) {
              failures.add(finding.kind() + ": " + finding.message());
              loop.stop();
            }
          },
          new SimulatedNode.Life(ThreadUse.NONE, 0, 0),
          new NodeLog() {
            @Override
            public void add(String name, long now, String text) {
              logged.add(now + " " + text);
            }

            @Override
            public boolean wantsDebug() {
              return debug;
            }
          },
          NodeObserver.NONE,
          new ProgramGuard(),
          new RecentLog(),
          NodeOutputs.ofFirstLife());

  @Test
  void a_paused_node_queues_messages_up_to_a_maximum_and_then_refuses_them() {
    start(node -> {}); // without a handler, every request gets an error
    node.pause();
    for (int i = 0; i < SimulatedNode.MAX_WAITING; i++) {
      assertThat(node.deliver(i, read())).isTrue();
    }
    assertThat(node.deliver(0, read())).isFalse();
    node.resume();
    assertThat(node.deliver(0, read())).isTrue();
    assertThat(sent).hasSize(SimulatedNode.MAX_WAITING + 2); // the replies, and the one to init
    node.pause();
    assertThat(node.deliver(0, read())).isTrue();
    assertThat(failures).isEmpty();
  }

  @Test
  void an_exception_in_a_callback_is_logged_with_its_time_and_stack_trace() throws Exception {
    start(node ->
        node.on(
            Body.Read.class,
            request ->
                node.rpc("n1", new Body.Read(), Body.ReadOk.class, Duration.ofMillis(5))
                    .exceptionally(error -> {
                      throw new IllegalStateException("boom");
                    })));
    node.deliver(0, read());
    loop.run();
    assertThat(logged).hasSize(1);
    assertThat(logged.get(0))
        .startsWith(
            "5000000 a callback of an RPC threw an exception\n"
                + "java.lang.IllegalStateException: boom")
        .contains("\tat glomers.workbench.cluster.SimulatedNodeTest");
    assertThat(node.recentLog().lastWords()).contains("IllegalStateException: boom");
    assertThat(failures).isEmpty();
  }

  @Test
  void an_ignored_reply_is_logged_to_the_file_only_and_only_at_level_debug() {
    start(node -> {});
    Packet late = Packet.of(Message.reply("n1", "n0", 7, new Body.BroadcastOk()));
    node.deliver(0, late);
    assertThat(logged).isEmpty();
    debug = true;
    node.deliver(0, late);
    assertThat(logged)
        .containsExactly(
            "0 ignored a reply from n1 to request 7, since no such reply was expected:"
                + " {\"type\":\"broadcast_ok\"}");
    assertThat(node.recentLog().lastWords()).isEqualTo("It logged nothing.");
  }

  @Test
  void an_invalid_delay_or_timeout_is_refused() {
    start(node -> {
      node.on(Body.Read.class, request -> node.runLater(Duration.ofNanos(-1), () -> {}));
      node.on(
          Body.Broadcast.class,
          request -> node.rpc("n1", request.body(), Body.BroadcastOk.class, Duration.ZERO));
    });
    node.deliver(0, read());
    node.deliver(0, Packet.of(Message.request("c1", "n0", 3, new Body.Broadcast(7))));
    String exception = "java.lang.IllegalArgumentException: ";
    assertThat(sent)
        .extracting(Packet::body)
        .containsExactly(
            new Body.InitOk(),
            new Body.Error(13, exception + "delay must not be negative, but is PT-0.000000001S"),
            new Body.Error(13, exception + "timeout must be more than zero, but is PT0S"));
  }

  @Test
  void a_timer_that_sets_itself_again_without_a_delay_ends_the_test() throws Exception {
    start(node -> node.on(Body.Read.class, request -> again(node, Duration.ZERO)));
    node.deliver(0, read());
    loop.run(); // must return
    assertThat(failures)
        .singleElement()
        .asString()
        .startsWith("timer-storm: n0 ran 1000000 timer tasks within 1 ms");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 30})
  void timers_that_multiply_end_the_test_early(int idleSeconds) throws Exception {
    start(node -> everyInItsTask(node, Duration.ofSeconds(idleSeconds)));
    loop.stopAfter(100_000);
    loop.run();
    assertThat(failures).singleElement().asString().startsWith("timer-storm: n0's timers multiply");
    assertThat(loop.events()).isLessThan(20_000);
  }

  @Test
  void a_task_may_start_a_timer_for_each_peer_and_then_for_each_value() throws Exception {
    Duration second = Duration.ofSeconds(1);
    start(node -> {
      Runnable ofPeer = () -> IntStream.range(0, 200).forEach(value -> again(node, second));
      node.every(second, () -> IntStream.range(0, 24).forEach(p -> node.runLater(second, ofPeer)));
    });
    loop.at(Duration.ofSeconds(12).toNanos(), loop::stop);
    loop.run();
    assertThat(failures).isEmpty();
  }

  @Test
  void a_repeated_exception_is_recorded_with_each_of_its_times() throws Exception {
    start(node -> node.every(Duration.ofNanos(5), () -> List.of().get(0)));
    loop.at(12, loop::stop);
    loop.run();
    assertThat(node.recentLog().exceptions())
        .extracting(thrown -> thrown.time().getAsLong())
        .containsExactly(5L, 10L);
  }

  @Test
  void a_timer_with_the_maximum_delay_never_fires() throws Exception {
    start(node ->
        node.on(
            Body.Read.class,
            request -> node.runLater(Duration.ofNanos(Long.MAX_VALUE), () -> node.log("fired"))));
    loop.at(1, () -> node.deliver(0, read()));
    loop.at(Duration.ofDays(100_000).toNanos(), loop::stop);
    loop.run();
    assertThat(logged).isEmpty();
  }

  @Test
  void a_due_timer_that_a_queued_message_cancels_after_a_pause_does_not_fire() throws Exception {
    List<Environment.Timer> timers = new ArrayList<>();
    start(node -> {
      timers.add(node.runLater(Duration.ofMillis(5), () -> node.log("fired")));
      node.on(Body.Read.class, request -> timers.get(0).cancel());
    });
    node.pause();
    node.deliver(0, read());
    loop.at(Duration.ofMillis(6).toNanos(), node::resume);
    loop.run();
    assertThat(logged).isEmpty();
  }

  @Test
  void queued_events_of_a_paused_node_do_not_happen_after_the_test_is_stopped() {
    start(node -> node.on(Body.Read.class, request -> loop.stop()));
    node.pause();
    node.deliver(0, read());
    node.deliver(0, Packet.of(Message.request("c1", "n0", 3, new Body.Broadcast(1))));
    node.resume();
    assertThat(sent).hasSize(1); // the reply to init, and no error for the broadcast
  }

  @Test
  void a_periodic_task_that_a_crash_interrupts_sets_no_further_timer() throws Exception {
    start(node -> node.every(Duration.ofMillis(5), () -> node.send("n1", new Body.Read())));
    node.outputs().interrupt(1, node::stop);
    loop.run();
    assertThat(loop.events()).isOne();
  }

  private static void everyInItsTask(Node node, Duration idle) {
    node.every(
        Duration.ofMillis(200),
        () -> {
          if (node.nanoTime() >= idle.toNanos()) {
            everyInItsTask(node, idle);
          }
        });
  }

  private static void again(Node node, Duration delay) {
    node.runLater(delay, () -> again(node, delay));
  }

  private void start(Consumer<Node> program) {
    node.start(SampleProgram.stateless((self, args) -> program.accept(self)), List.of());
    node.deliver(0, Packet.of(Message.request("c0", "n0", 1, new Body.Init("n0", List.of("n0")))));
  }

  private static Packet read() {
    return Packet.of(Message.request("c1", "n0", 2, new Body.Read()));
  }
}
