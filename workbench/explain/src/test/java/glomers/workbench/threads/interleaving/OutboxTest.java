package glomers.workbench.threads.interleaving;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.MessageCodec;
import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.threads.races.Races;
import glomers.workbench.threads.races.RacingProgram;
import glomers.workbench.threads.races.Sharing;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.RandomAccess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Right and wrong ways to keep, send and print the values that peers still lack. */
class OutboxTest {
  private static final String PROGRAM =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;
      import java.util.concurrent.*;
      public class Mine implements NodeProgram {
        record Push(Map<String, Set<Long>> sets) implements Body {}
        final Set<Long> seen = ConcurrentHashMap.newKeySet();
        Node node;
        public String name() { return "mine"; }
        public void start(Node node, List<String> args) {
          this.node = node;
          node.on(Topology.class, r -> node.reply(r, new TopologyOk()));
          node.on(Read.class, r -> node.reply(r, new ReadOk(List.copyOf(seen))));
          node.on(Push.class, r -> r.body().sets().values().forEach(seen::addAll));
          node.on(Broadcast.class, r -> { seen.add(r.body().message()); add(r.body().message()); node.reply(r, new BroadcastOk()); });
          node.every(Duration.ofMillis(300), this::tick);
        }
        void send(Set<Long> set) { node.peers().forEach(peer -> node.send(peer, new Push(Map.of("all", set)))); }
        %s
      }
      """;

  private static final String REPLACES_OUTBOX =
      """
      final Map<String, Set<Long>> outbox = new ConcurrentHashMap<>();
      void add(long value) {
        if (!outbox.containsKey("all")) outbox.put("all", ConcurrentHashMap.newKeySet());
        outbox.get("all").add(value);
        send(Set.of(value));
      }
      void tick() { outbox.values().forEach(this::send); }
      """;

  @TempDir private Path directory;

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | send(wrapped);
          false | synchronized (wrapped) { send(wrapped); }
          true  | send(plain);
          false | synchronized (this) { send(plain); }
          false | send(new HashSet<>(List.copyOf(wrapped))); send(seen);
          true  | node.log("" + List.of(plain));
          true  | node.log(Map.of(1, plain).toString());
          false | node.log("" + List.of(wrapped) + nested);
          true  | record Box(Set<Long> set) {} node.log("" + new Box(plain));
          false | record Box(Set<Long> set) { public final String toString() { return "box"; } } node.log("" + new Box(plain));
          false | record Box(Set<Long> set) { public Set<Long> set() { return new HashSet<>(set); } } node.log("" + new Box(wrapped));
          true  | node.log("" + Map.of(1, plain).entrySet());
          true  | record Note(Holder holder) implements Body {} node.send("c99", new Note(holder));
          false | List<Object> cycle = new ArrayList<>(); cycle.add(cycle); node.log("" + cycle);
          """)
  void sending_and_printing_read_nested_collections(boolean isRacy, String tick) throws Exception {
    String members =
        """
        static class Holder { Set<Long> set = new HashSet<>(); }
        final Holder holder = new Holder();
        final Set<Long> plain = holder.set;
        final Set<Long> wrapped = Collections.synchronizedSet(new HashSet<>());
        final Map<Integer, Set<Long>> nested = Collections.synchronizedMap(new HashMap<>(Map.of(1, new HashSet<>())));
        void add(long value) {
          wrapped.add(value);
          synchronized (this) { plain.add(value); }
          synchronized (nested) { nested.get(1).add(value); }
        }
        """;
    RewrittenProgram program = load(PROGRAM, members + "void tick() { " + tick + " }");
    Races.Report report = Races.find(program);
    assertThat(report.problem()).isEmpty();
    assertThat(report.races()).hasSize(isRacy ? 1 : 0);
    assertThat(failure(program, Sharing.TIMERS).isPresent()).isEqualTo(isRacy);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | Collections.synchronizedList(raw)                | list.add(value);                    | list
          false | Collections.synchronizedList(raw)                | list.addAll(Set.of(value));         | Collections.unmodifiableList(list)
          false | new Vector<>()                                   | Collections.addAll(list, value);    | List.of(list)
          false | Collections.synchronizedList(raw)                | list.add(new Box(value));           | list
          true  | Collections.synchronizedList(raw)                | list.add(value); list.remove(0);    | list
          true  | Collections.synchronizedList(raw)                | list.clear();                       | list.size() < 0 ? List.of() : list
          true  | Collections.synchronizedList(raw)                | list.add(0, value);                 | list
          true  | Collections.synchronizedList(raw)                | synchronized (raw) { raw.add(0); }  | list
          true  | Collections.synchronizedList(raw)                | list.add(value);                    | Collections.unmodifiableList(list.subList(0, 0))
          true  | Collections.synchronizedList(raw)                | list.add(value);                    | Collections.unmodifiableCollection(list)
          true  | Collections.synchronizedList(new LinkedList<>()) | list.add(value);                    | list
          """)
  void sending_a_synchronized_list_by_index_allows_appends(
      boolean isRacy, String list, String add, String sent) throws Exception {
    String members =
        """
        record Note(Collection<Object> all) implements Body {}
        static class Box { final List<Long> all = new ArrayList<>(); Box(long value) { all.add(value); } }
        final List<Object> raw = new ArrayList<>();
        final List<Object> list = %s;
        void add(long value) { %s }
        void tick() { node.send("c99", new Note(%s)); }
        """;
    RewrittenProgram program = load(PROGRAM, members.formatted(list, add, sent));
    assertThat(Races.find(program).races()).hasSize(isRacy ? 1 : 0);
    assertThat(failure(program, Sharing.TIMERS).isPresent()).isEqualTo(isRacy);
  }

  /** The model of sending relies on this behaviour of Jackson. */
  @Test
  void the_codec_survives_an_append_to_a_synchronized_list() {
    record Note(Collection<Long> all) implements Body {}
    class Growing extends AbstractList<Long> implements RandomAccess {
      @Override
      public Long get(int index) {
        modCount++; // as an append does, which makes an iterator fail
        return 7L;
      }

      @Override
      public int size() {
        return 2;
      }
    }
    assertThat(MessageCodec.text(new Note(Collections.synchronizedList(new Growing()))))
        .contains("[7,7]");
  }

  @Test
  void a_reply_does_not_read_its_request() throws Exception {
    String members =
        """
        final Queue<Push> inbox = new ConcurrentLinkedQueue<>();
        void add(long value) { send(Set.of(value)); }
        void tick() { for (Push push; (push = inbox.poll()) != null; ) { push.sets().clear(); } }
        """;
    String replies =
        PROGRAM.replace(
            "r.body().sets().values().forEach(seen::addAll)",
            "{ inbox.add(r.body()); node.reply(r, new BroadcastOk()); }");
    assertThat(Races.find(load(replies, members)).races()).isEmpty();
  }

  @Test
  void an_erased_entry_shows_when_the_first_send_is_dropped() throws Exception {
    RewrittenProgram program = load(PROGRAM, REPLACES_OUTBOX);
    assertThat(failure(program, Sharing.TIMERS).orElse(""))
        .contains("is lost if the network drops");
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the outbox is safe     | outbox.put(                 | outbox.putIfAbsent(
          it never retries       | forEach(this::send);        | size();
          a late sync repairs it | this.node = node;           | this.node = node; node.every(Duration.ofMinutes(4), () -> send(seen));
          the run is cut short   | this.node = node;           | this.node = node; node.every(Duration.ofMillis(10), () -> {});
          """)
  void drops_accuse_nobody_if(String why, String text, String replacement) throws Exception {
    RewrittenProgram program =
        load(PROGRAM.replace(text, replacement), REPLACES_OUTBOX.replace(text, replacement));
    assertThat(failure(program, Sharing.TIMERS)).as(why).isEmpty();
  }

  @Test
  void a_timer_does_not_run_before_its_deadline() throws Exception {
    String members =
        """
        void add(long value) {
          long due = node.nanoTime() + 1000;
          node.runLater(Duration.ofNanos(1000), () -> { if (node.nanoTime() < due) throw new IllegalStateException(); });
        }
        void tick() {}
        """;
    assertThat(Interleavings.find(load(PROGRAM, members), Sharing.CLIENTS).problem()).isEmpty();
  }

  @Test
  void an_overload_of_lock_is_not_an_override() throws Exception {
    String members =
        """
        class Guard extends java.util.concurrent.locks.ReentrantLock {
          void lock(Runnable code) { lock(); try { code.run(); } finally { unlock(); } }
        }
        final Guard guard = new Guard();
        final List<Long> outbox = new ArrayList<>();
        void add(long value) { guard.lock(() -> outbox.add(value)); }
        void tick() {}
        """;
    assertThat(Races.find(load(PROGRAM, members)).races()).isEmpty();
  }

  @Test
  void a_stream_can_read_a_slot_of_an_array_before_it_is_written() throws Exception {
    String members =
        """
        final long[] slots = new long[100];
        final java.util.concurrent.atomic.AtomicInteger next = new java.util.concurrent.atomic.AtomicInteger();
        void add(long value) { slots[next.getAndIncrement()] = value; }
        void tick() {}
        """;
    String reads =
        PROGRAM.replace(
            "List.copyOf(seen)",
            "java.util.stream.LongStream.of(slots).limit(next.get()).boxed().toList()");
    assertThat(failure(load(reads, members), Sharing.CLIENTS))
        .contains("a read shows unexpected value 0");
  }

  private RewrittenProgram load(String program, String members) throws Exception {
    return RacingProgram.rewritten(directory, program.replace("%s", members));
  }

  private static Optional<String> failure(RewrittenProgram program, Sharing sharing) {
    return Interleavings.find(program, sharing).found().map(it -> it.failure().text());
  }
}
