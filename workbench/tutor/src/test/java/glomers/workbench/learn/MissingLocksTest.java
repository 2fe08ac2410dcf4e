package glomers.workbench.learn;

import static glomers.workbench.learn.Climbs.failure;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.StepFailure;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A right program, with one lock that is missing or wrong, stops where the state is shared. */
class MissingLocksTest {
  /** The steps that look for missing locks. */
  private static final Ladder LADDER =
      Climbs.only(Ladder.to(Challenge.C3C), "concurrent", "peers", "partition");

  private static final String RIGHT =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;
      import java.util.concurrent.*;
      public final class Mine implements NodeProgram {
        private final Set<Long> values = new HashSet<>();
        private final Map<Long, Set<String>> unacked = new HashMap<>();
        private int reads;
        private Node node;
        @Override public String name() { return "mine"; }
        @Override public void start(Node node, List<String> args) {
          this.node = node;
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Read.class, this::read);
          node.on(Broadcast.class, this::broadcast);
          node.runLater(Duration.ofMillis(500), this::resend);
        }
        private void read(Request<Read> request) {
          node.log("read " + count());
          node.reply(request, new ReadOk(copy()));
        }
        private void broadcast(Request<Broadcast> request) {
          long value = request.body().message();
          if (store(value)) {
            List<String> peers = node.peers().stream().filter(peer -> !peer.equals(request.src())).toList();
            await(value, peers);
            peers.forEach(peer -> send(peer, value));
          }
          node.reply(request, new BroadcastOk());
        }
        private void resend() {
          late().forEach((value, peers) -> peers.forEach(peer -> send(peer, value)));
          node.runLater(Duration.ofMillis(500), this::resend);
        }
        private void send(String peer, long value) {
          node.rpc(peer, new Broadcast(value), BroadcastOk.class, Duration.ofSeconds(5))
              .thenAccept(ok -> acknowledge(value, peer));
        }
        private synchronized int count() { return ++reads; }
        private synchronized List<Long> copy() { return List.copyOf(values); }
        private synchronized boolean store(long value) { return values.add(value); }
        private synchronized void await(long value, List<String> peers) { unacked.put(value, new HashSet<>(peers)); }
        private synchronized void acknowledge(long value, String peer) { unacked.get(value).remove(peer); }
        private synchronized Map<Long, Set<String>> late() {
          Map<Long, Set<String>> late = new HashMap<>();
          unacked.forEach((value, peers) -> late.put(value, Set.copyOf(peers)));
          return late;
        }
      }
      """;

  @TempDir private Path directory;

  @Tag("slow")
  @Test
  void the_right_program_passes() throws Exception {
    StepReport last = climb(RIGHT);
    assertThat(last.result()).as(last.toString()).isInstanceOf(StepResult.Passed.class);
  }

  @Tag("slow")
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          # what is wrong                    | step       | field   | lines  | in place of | it has
          a counter without a lock           | concurrent | reads   | 40     | synchronized int count( | int count(
          a set without a lock               | concurrent | values  | 42, 41 | synchronized boolean store( | boolean store(
          only the writer locks              | concurrent | values  | 42, 41 | synchronized List<Long> copy( | List<Long> copy(
          another lock                       | concurrent | values  | 42, 41 | synchronized List<Long> copy() { return List.copyOf(values); } | List<Long> copy() { synchronized (values) { return List.copyOf(values); } }
          a lock of each call                | concurrent | values  | 42, 41 | synchronized boolean store(long value) { return values.add(value); } | boolean store(long value) { synchronized (new Object()) { return values.add(value); } }
          a boxed lock that changes          | concurrent | size    | 42     | synchronized boolean store(long value) { return values.add(value); } | boolean store(long value) { synchronized (size) { size++; return values.add(value); } } private Integer size = 0;
          a look without the lock            | concurrent | values  | 42, 25 | if (store(value)) { | if (!values.contains(value) && store(value)) {
          the set itself leaves the lock     | concurrent | values  | 42, 41 | synchronized List<Long> copy() { return List.copyOf(values); } | List<Long> copy() { return List.copyOf(all()); } private synchronized Set<Long> all() { return values; }
          an iterator leaves the lock        | concurrent | values  | 42, 41 | synchronized List<Long> copy() { return List.copyOf(values); } | List<Long> copy() { List<Long> copy = new ArrayList<>(); all().forEachRemaining(copy::add); return copy; } private synchronized Iterator<Long> all() { return values.iterator(); }
          a map of sets without a lock       | concurrent | unacked | 43, 47 | synchronized void await( | void await(
          callbacks without the lock         | peers      | unacked | 43, 44 | synchronized void acknowledge( | void acknowledge(
          a timer without the lock           | partition  | unacked | 43, 47 | synchronized Map<Long, Set<String>> late( | Map<Long, Set<String>> late(
          the sets in a map leave the lock   | partition  | unacked | 44, 33 | Set.copyOf(peers) | peers
          """)
  void the_ladder_stops_where_the_state_is_first_shared(
      String wrong, String step, String field, String lines, String old, String by)
      throws Exception {
    assertThat(RIGHT).contains(old);
    StepReport last = climb(RIGHT.replace(old, by));
    assertThat(last.step().id()).as(last.toString()).isEqualTo(step);
    StepFailure failure = failure(last);
    assertThat(failure.got().text())
        .contains("`" + field + "`")
        .containsPattern(
            "and no lock prevents this(\\. The threads take different locks, at line \\d+ and line"
                + " \\d+|\\. Each thread takes a different lock at line \\d+)?(\\. The same problem"
                + " occurs at [\\w.:, ]+)?$");
    assertThat(failure.counterexample().subList(0, lines.split(", ").length))
        .extracting(line -> line.replaceFirst("Mine.java:(\\d+)  .*", "$1"))
        .as(failure.got().text())
        .containsExactly(lines.split(", "));
  }

  private StepReport climb(String source) throws Exception {
    return Climbs.last(LADDER, Subjects.compiled(directory, source), directory);
  }
}
