package glomers.workbench.learn;

import static glomers.workbench.learn.Climbs.text;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The steps of {@code crash} find mistakes in code that only a timer sets off. */
@Tag("slow")
class TimerCrashesTest {
  private static final Ladder LADDER = Climbs.bare(Challenge.CRASH, "safe", "replies", "blackout");

  /**
   * Pushes its log to its peers, or polls theirs. It syncs in its handlers, or in groups. Its
   * design is a list of words, of which those in capitals are mistakes.
   */
  private static final String PROGRAM =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;
      import java.util.concurrent.*;

      public class Mine implements NodeProgram {
        record Push(List<Long> values, int end) implements Body {}
        record Pushed(int end) implements Body {}
        record Poll(int from) implements Body {}
        record Polled(List<Long> values, int from) implements Body {}
        final List<Long> log = new ArrayList<>();
        final Set<Long> polled = ConcurrentHashMap.newKeySet();
        final Map<String, Integer> offsets = new ConcurrentHashMap<>();
        final List<Runnable> waiting = new ArrayList<>();
        int synced;
        Node node;

        boolean has(String word) { return "%s".contains(word); }
        public String name() { return "mine"; }

        public void start(Node node, List<String> args) {
          this.node = node;
          node.disk().records().forEach(record -> log.add(Long.valueOf(record)));
          synced = log.size();
          node.on(Topology.class, r -> node.reply(r, new TopologyOk()));
          node.on(Read.class, r -> {
            Set<Long> all = new TreeSet<>(from(0));
            all.addAll(polled);
            node.reply(r, new ReadOk(List.copyOf(all)));
          });
          node.on(Broadcast.class, r -> store(List.of(r.body().message()), () -> node.reply(r, new BroadcastOk())));
          node.on(Push.class, r -> {
            Runnable ack = () -> node.send(r.src(), new Pushed(r.body().end()));
            if (has("ACKS_FIRST")) ack.run();
            store(r.body().values(), has("ACKS_FIRST") ? () -> {} : ack);
          });
          node.on(Pushed.class, r -> offsets.merge(r.src(), r.body().end(), Math::max));
          node.on(Poll.class, r -> {
            List<Long> news = from(r.body().from());
            if (!news.isEmpty()) node.send(r.src(), new Polled(news, r.body().from()));
          });
          node.on(Polled.class, r -> {
            polled.addAll(r.body().values());
            if (has("TRUSTS_OLD_REPLY") || r.body().from() <= offsets.getOrDefault(r.src(), 0)) {
              offsets.merge(r.src(), r.body().from() + r.body().values().size(), Math::max);
            }
          });
          if (has("groups")) node.every(Duration.ofMillis(20), this::commit);
          node.every(Duration.ofMillis(%s), () -> node.peers().forEach(this::contact));
        }

        void contact(String peer) {
          int offset = offsets.getOrDefault(peer, 0);
          if (has("polls")) {
            node.send(peer, new Poll(offset));
            return;
          }
          List<Long> news = from(offset);
          if (!news.isEmpty()) node.send(peer, new Push(news, offset + news.size()));
        }

        synchronized List<Long> from(int offset) { return List.copyOf(log.subList(offset, synced)); }

        synchronized void store(List<Long> values, Runnable ack) {
          if (has("ACKS_COPY") && log.containsAll(values)) {
            ack.run();
            return;
          }
          for (Long value : values) {
            if (!log.contains(value)) {
              log.add(value);
              node.disk().append("" + value);
            }
          }
          waiting.add(ack);
          if (!has("groups")) commit();
        }

        void commit() {
          int acks;
          int end;
          synchronized (this) {
            acks = waiting.size();
            end = log.size();
          }
          if (acks == 0) return;
          node.disk().sync();
          synchronized (this) {
            synced = end;
            for (int i = has("ACKS_NEWCOMERS") ? waiting.size() : acks; i > 0; i--) waiting.remove(0).run();
          }
        }
      }
      """;

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "ACKS_FIRST, 50, safe",
    "ACKS_FIRST, 300, safe",
    "ACKS_FIRST, 2000, safe",
    "groups ACKS_FIRST, 700, safe",
    "groups ACKS_NEWCOMERS, 300, safe",
    "polls TRUSTS_OLD_REPLY, 300, replies",
    "polls TRUSTS_OLD_REPLY, 1000, replies"
  })
  void a_mistake_fails_its_step_whatever_the_interval(String design, int millis, String step)
      throws Exception {
    StepReport last = climb(design, millis);
    assertThat(last.stops()).isTrue();
    assertThat(last.step().id()).as(text(last)).isEqualTo(step);
  }

  @ParameterizedTest
  @CsvSource({"pushes, 50", "pushes, 2000", "groups, 300", "polls, 300", "polls groups, 1000"})
  void the_same_designs_pass_without_a_mistake(String design, int millis) throws Exception {
    StepReport last = climb(design, millis);
    assertThat(last.passed()).as(text(last)).isTrue();
  }

  @Test
  void a_trace_has_the_event_that_acknowledged_the_lost_value() throws Exception {
    assertThat(text(climb("groups ACKS_COPY", 300)))
        .containsPattern("> +\\d+ +replies broadcast_ok")
        .contains("before its record was synced");
  }

  private StepReport climb(String design, int millis) throws Exception {
    return Climbs.last(
        LADDER, Subjects.compiled(directory, PROGRAM.formatted(design, millis)), directory);
  }
}
