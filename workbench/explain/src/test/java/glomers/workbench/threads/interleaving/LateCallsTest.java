package glomers.workbench.threads.interleaving;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.threads.races.RacingProgram;
import glomers.workbench.threads.races.Sharing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Timers and replies of peers that come while another handler runs. */
class LateCallsTest {
  /** A right program: it resends what its peers have not acknowledged, until nothing is left. */
  private static final String RIGHT =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;
      import java.util.concurrent.*;
      import java.util.concurrent.atomic.*;
      public final class Mine implements NodeProgram {
        record Store(long value) implements Body {}
        record StoreOk() implements Body {}
        private final Set<Long> values = ConcurrentHashMap.newKeySet();
        private final Map<String, Set<Long>> late = new HashMap<>(); // guarded by this
        private boolean runs; // guarded by this
        private Node node;
        @Override public String name() { return "mine"; }
        @Override public void start(Node node, List<String> args) {
          this.node = node;
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
          node.on(Broadcast.class, this::broadcast);
          node.on(Store.class, request -> {
            values.add(request.body().value());
            node.reply(request, new StoreOk());
          });
        }
        private void broadcast(Request<Broadcast> request) {
          long value = request.body().message();
          values.add(value);
          if (add(value)) { resend(); }
          node.reply(request, new BroadcastOk());
        }
        private synchronized boolean add(long value) {
          node.peers().forEach(peer -> late.computeIfAbsent(peer, any -> new HashSet<>()).add(value));
          boolean begins = !runs;
          runs = true;
          return begins;
        }
        private void resend() {
          Map<String, Set<Long>> copy = copy();
          if (copy.isEmpty()) { return; }
          copy.forEach((peer, all) -> all.forEach(value -> node.rpc(peer, new Store(value),
              StoreOk.class, Duration.ofSeconds(1)).thenAccept(ok -> remove(peer, value))));
          node.runLater(Duration.ofMillis(300), this::resend);
        }
        private synchronized Map<String, Set<Long>> copy() {
          runs = !late.isEmpty();
          Map<String, Set<Long>> copy = new HashMap<>();
          late.forEach((peer, all) -> copy.put(peer, Set.copyOf(all)));
          return copy;
        }
        private synchronized void remove(String peer, long value) {
          Set<Long> left = late.getOrDefault(peer, new HashSet<>());
          left.remove(value);
          if (left.isEmpty()) { late.remove(peer); }
        }
      }
      """;

  @TempDir private Path directory;

  @ParameterizedTest
  @EnumSource
  void nothing_is_found_in_the_right_program(Sharing sharing) throws Exception {
    assertThat(find(RIGHT, sharing)).isEmpty();
  }

  @Test
  void a_loop_that_stops_as_a_value_arrives_never_sends_it() throws Exception {
    String wrong =
        RIGHT
            .replace("runs = !late.isEmpty();", "")
            .replace(
                "if (copy.isEmpty()) {",
                "if (copy.isEmpty()) { synchronized (this) { runs = false; }");
    assertThat(find(wrong, Sharing.TIMERS)).contains(lost("the final read on n1"));
  }

  /** A third node would bring the value after all. */
  @Test
  void a_reply_that_removes_a_set_removes_what_was_added_meanwhile() throws Exception {
    String wrong =
        RIGHT
            .replace(
                "values.add(request.body().value());",
                """
                if (values.add(request.body().value())) {
                  node.peers().stream().filter(peer -> !peer.equals(request.src())).forEach(peer ->
                      node.rpc(peer, request.body(), StoreOk.class, Duration.ofSeconds(1)));
                }
                """)
            .replace("private synchronized void remove", "private void remove")
            .replace("Set<Long> left = late", "Set<Long> left; synchronized (this) { left = late")
            .replace("left.remove(value);", "left.remove(value); }")
            .replace("new HashSet<>()", "ConcurrentHashMap.newKeySet()")
            .replace("late.remove(peer);", "synchronized (this) { late.remove(peer); }");
    assertThat(find(wrong, Sharing.PEERS)).contains(lost("the final read on n1"));
  }

  @Test
  void two_replies_count_at_once() throws Exception {
    String wrong =
        RIGHT.replace(
            "if (add(value)) { resend(); }",
            """
            int[] acks = {0};
            node.peers().forEach(peer -> node.rpc(peer, new Store(value), StoreOk.class,
                Duration.ofSeconds(1)).thenAccept(ok -> {
                  if (++acks[0] == node.peers().size()) { node.reply(request, new BroadcastOk()); }
                }));
            if (!node.peers().isEmpty()) { return; }
            """);
    assertThat(find(wrong, Sharing.PEERS))
        .contains(
            new InterleavingFailure(
                FindingKind.NO_ANSWER, "n0 does not reply to the request `broadcast 1128`"));
  }

  @Test
  void two_timers_share_a_list() throws Exception {
    String wrong =
        RIGHT.replace(
            "values.add(value);",
            """
            List<Long> batch = new ArrayList<>();
            node.runLater(Duration.ofMillis(1), () -> batch.add(value));
            node.runLater(Duration.ofMillis(2), () -> values.addAll(batch));
            """);
    assertThat(find(wrong, Sharing.CLIENTS))
        .map(InterleavingFailure::kind)
        .contains(FindingKind.RACE);
  }

  @ParameterizedTest
  @CsvSource({"99, '', true", "100, '', false", "1, synchronized, false"})
  void only_a_timer_that_is_due_soon_overtakes_the_handler_that_set_it(
      int millis, String lock, boolean fails) throws Exception {
    String program =
        Files.readString(Path.of("src/test/resources/timers/CancelsTimers.java"))
            .replace("CancelsTimers", "Mine")
            .replace("ofMillis(1)", "ofMillis(" + millis + ")")
            .replace("synchronized", lock);
    assertThat(find(program, Sharing.TIMERS).isPresent()).isEqualTo(fails);
  }

  private static InterleavingFailure lost(String reader) {
    return new InterleavingFailure(
        FindingKind.UNLOCKED,
        "value 1120 is lost: n0 acknowledged it, but " + reader + " does not show it");
  }

  private Optional<InterleavingFailure> find(String program, Sharing sharing) throws Exception {
    return Interleavings.find(RacingProgram.rewritten(directory, program), sharing)
        .found()
        .map(Interleaving::failure);
  }
}
