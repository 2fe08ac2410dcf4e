package glomers.workbench.threads.races;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.SourceLocation;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("golden")
class RacesTest {
  private static final RacingProgram UNLOCKED =
      new RacingProgram(
          "private final Map<Long, String> values = new HashMap<>();",
          "values.put(value, src);",
          "return List.copyOf(values.keySet());",
          "");

  @TempDir private Path directory;

  @Test
  void a_race_is_one_sentence_with_the_two_lines() throws Exception {
    List<Race> races = UNLOCKED.races(directory);
    assertThat(races).extracting(Race::sharing).containsExactly(Sharing.CLIENTS);
    Race race = races.get(0);
    assertThat(race.locations()).extracting(SourceLocation::line).containsExactly(9, 21, 29);
    assertGolden("unlocked", race.text() + "\n" + String.join("\n", race.source()) + "\n");
  }

  @Test
  void locks_that_do_not_exclude_each_other_are_named() throws Exception {
    String list = "private final List<Long> values = new ArrayList<>();";
    String read = "synchronized (values) {\nreturn List.copyOf(values); }";
    assertThat(
            new RacingProgram(list, "synchronized (this) {\nvalues.add(value); }", read, "")
                .races(directory))
        .extracting(Race::text)
        .singleElement()
        .asString()
        .endsWith(
            "and no lock prevents this. The threads take different locks, at line 21 and line 30");
    String each = "synchronized (new Object()) {\nvalues.add(value);\nvalues.size(); }";
    assertThat(new RacingProgram(list, each, "return List.of();", "").races(directory))
        .extracting(Race::text)
        .singleElement()
        .asString()
        .endsWith(
            ". Each thread takes a different lock at line 21. The same problem occurs at line 23");
  }

  @Test
  void a_static_field_is_called_static() throws Exception {
    String list = "private static final List<Long> values = new ArrayList<>();";
    assertThat(
            new RacingProgram(list, "values.add(value);", "return List.of();", "")
                .races(directory)
                .get(0)
                .text())
        .startsWith("the static field `values`, an ArrayList");
  }

  @ParameterizedTest
  @CsvSource({"sequencedKeySet()", "reversed().keySet()"})
  void a_sequenced_view_shows_the_state_of_its_collection(String view) throws Exception {
    assertThat(
            new RacingProgram(
                    "private final LinkedHashMap<Long, String> values = new LinkedHashMap<>();",
                    "synchronized (this) { values.put(value, src); }",
                    "Set<Long> view; synchronized (this) { view = values.%s; } return new ArrayList<>(view);"
                        .formatted(view),
                    "")
                .races(directory))
        .hasSize(1);
  }

  @Test
  void the_same_program_always_has_the_same_races() throws Exception {
    assertThat(UNLOCKED.races(directory)).isEqualTo(UNLOCKED.races(directory));
  }

  @Test
  void a_field_without_a_first_value_is_shown_where_it_is_declared() throws Exception {
    assertThat(
            new RacingProgram("private long count;", "count++;", "return List.of(count);", "")
                .races(directory))
        .first()
        .extracting(Race::text)
        .asString()
        .startsWith("`count`, a long (Mine.java:9), is changed by `broadcast` (line 21)");
  }

  /** If the timer runs first, the lock of another state orders the two. */
  @Test
  void a_race_is_found_whoever_comes_first() throws Exception {
    String text =
        """
        import glomers.common.node.*;
        import glomers.common.protocol.Body.*;
        import java.time.Duration;
        import java.util.*;
        public final class Mine implements NodeProgram {
          private final Map<String, String> known = new HashMap<>();
          private Node node;
          @Override public String name() { return "mine"; }
          @Override public void start(Node node, List<String> args) {
            this.node = node;
            node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
            node.on(Broadcast.class, this::broadcast);
            node.runLater(Duration.ofMillis(200), this::tick);
          }
          private void broadcast(Request<Broadcast> request) {
            synchronized (this) { notifyAll(); }
            if (!request.src().startsWith("c")) { known.computeIfAbsent(request.src(), String::strip); }
          }
          private void tick() {
            node.peers().forEach(peer -> known.computeIfAbsent(peer, String::strip));
            synchronized (this) { notifyAll(); }
            node.peers().forEach(peer -> node.send(peer, new Broadcast(1)));
            node.runLater(Duration.ofMillis(200), this::tick);
          }
        }
        """;
    assertThat(Races.find(RacingProgram.rewritten(directory, text)).races())
        .extracting(Race::text)
        .singleElement()
        .asString()
        .startsWith("`known`, a HashMap (Mine.java:6), is changed by `broadcast` (line 17)");
  }

  /** Each program in a line: its state, then what broadcast, read and a callback do. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          # name                                | who share it | field  | lines  | state | broadcast | read | callback
          a list                                | CLIENTS | values  | 21, 15 | private final List<Long> values = new ArrayList<>(); | values.add(value); | return values; |
          a list that is replaced               | CLIENTS | values  | 21, 29 | private List<Long> values = List.of(); | List<Long> next = new ArrayList<>(values); next.add(value); values = next; | return values; |
          a counter that is shown               | CLIENTS | count   | 21, 29 | private long count; | count++; | return List.of(count); |
          a counter that makes ids              | CLIENTS | last    | 21     | private long last; private final Map<Long, Long> ids = new ConcurrentHashMap<>(); | ids.put(last++, value); | return List.copyOf(ids.values()); |
          a static field                        | CLIENTS | values  | 21, 29 | private static final Set<Long> values = new TreeSet<>(); | values.add(value); | return List.copyOf(values); |
          a reader without the lock             | CLIENTS | values  | 21, 29 | private final List<Long> values = new ArrayList<>(); | synchronized (this) { values.add(value); } | return List.copyOf(values); |
          a writer that looks before it locks   | CLIENTS | values  | 21     | private final Set<Long> values = new HashSet<>(); | if (!values.contains(value)) { synchronized (this) { values.add(value); } } | synchronized (this) { return List.copyOf(values); } |
          two locks                             | CLIENTS | values  | 21, 29 | private final List<Long> values = new ArrayList<>(); | synchronized (this) { values.add(value); } | synchronized (values) { return List.copyOf(values); } |
          a lock of each request                | CLIENTS | values  | 21, 29 | private final List<Long> values = new ArrayList<>(); | synchronized (new Object()) { values.add(value); } | synchronized (new Object()) { return List.copyOf(values); } |
          the list itself leaves the lock       | CLIENTS | values  | 21, 29 | private final List<Long> values = new ArrayList<>(); private synchronized List<Long> list() { return Collections.unmodifiableList(values); } | synchronized (this) { values.add(value); } | return List.copyOf(list()); |
          a write with the lock of readers      | CLIENTS | values  | 21, 29 | private final Set<Long> values = new HashSet<>(); private final ReadWriteLock lock = new ReentrantReadWriteLock(); | lock.readLock().lock(); values.add(value); lock.readLock().unlock(); | lock.readLock().lock(); List<Long> copy = List.copyOf(values); lock.readLock().unlock(); return copy; |
          a loop over a synchronized list       | CLIENTS | values  | 21, 29 | private final List<Long> values = Collections.synchronizedList(new ArrayList<>()); | values.add(value); | List<Long> copy = new ArrayList<>(); for (long value : values) { copy.add(value); } return copy; |
          plain sets in a concurrent map        | CLIENTS | bySrc   | 21, 29 | private final Map<Integer, Set<Long>> bySrc = new ConcurrentHashMap<>(); | bySrc.computeIfAbsent(1, any -> new HashSet<>()).add(value); | return List.copyOf(bySrc.getOrDefault(1, Set.of())); |
          a value of a key that others set      | CLIENTS | counts  | 21     | private final Map<String, Long> counts = new HashMap<>(Map.of("all", 0L)); | counts.merge("all", value, Long::sum); | return List.of(); |
          a value of a key that is read         | CLIENTS | counts  | 21, 29 | private final Map<String, Long> counts = new HashMap<>(Map.of("all", 0L)); | synchronized (this) { counts.merge("all", value, Long::sum); } | return List.copyOf(counts.values()); |
          elements of an array                  | CLIENTS | counts  | 21, 29 | private final long[] counts = new long[4]; | counts[1] = value; | return List.of(counts[1]); |
          a plain access of an atomic variable  | CLIENTS | last    | 21, 29 | private long last; private final AtomicInteger size = new AtomicInteger(); | last = value; size.setPlain(1); | return size.getPlain() == 0 ? List.of() : List.of(last); |
          two volatile fields                   | CLIENTS | last    | 21, 29 | private volatile boolean one; private volatile boolean two; private long last; | last = value; one = true; | return two ? List.of() : List.of(last); |
          a map that is in the order of access  | CLIENTS | times   | 29     | private final Map<String, Long> times = new LinkedHashMap<>(16, 1, true); private final ReadWriteLock lock = new ReentrantReadWriteLock(); | lock.writeLock().lock(); times.put("", value); lock.writeLock().unlock(); | lock.readLock().lock(); List<Long> copy = List.of(times.getOrDefault("", 0L)); lock.readLock().unlock(); return copy; |
          a stream over a synchronized list     | CLIENTS | values  | 21, 29 | private final List<Long> values = Collections.synchronizedList(new ArrayList<>()); | values.add(value); | return values.stream().toList(); |
          a copy that takes no lock             | CLIENTS | values  | 21, 29 | private final Set<Long> values = Collections.synchronizedSet(new HashSet<>()); | values.add(value); | return List.copyOf(new TreeSet<>(values)); |
          a stream that leaves the lock         | CLIENTS | values  | 21, 29 | private final List<Long> values = new ArrayList<>(); private synchronized java.util.stream.Stream<Long> all() { return values.stream(); } | synchronized (this) { values.add(value); } | return all().toList(); |
          a list past its synchronized wrapper  | CLIENTS | raw     | 21, 29 | private final List<Long> raw = new ArrayList<>(); private final List<Long> values = Collections.synchronizedList(raw); | values.add(value); | return List.copyOf(raw); |
          what compute changes for several keys | CLIENTS | all     | 21     | private final Map<Long, Long> counts = new ConcurrentHashMap<>(); private final List<Long> all = new ArrayList<>(); | counts.compute(value, (key, count) -> { all.add(value); return 1L; }); | return List.of(); |
          a number format                       | CLIENTS | format  | 21     | private final java.text.NumberFormat format = new java.text.DecimalFormat("0"); | node.log(format.format(value)); | return List.of(); |
          a matcher                             | CLIENTS | matcher | 21     | private static final java.util.regex.Matcher matcher = java.util.regex.Pattern.compile("c.*").matcher(""); | node.log("" + matcher.reset(src).matches()); | return List.of(); |
          what callbacks change                 | PEERS   | missing | 33     | private final Map<Long, String> missing = new HashMap<>(); | | return List.of(); | missing.put(value, peer); |
          what a timer changes                  | TIMERS  | late    | 21, 29 | private final List<Long> late = new ArrayList<>(); | node.runLater(Duration.ofMillis(9), () -> late.add(value)); | return List.copyOf(late); |
          """)
  void a_missing_lock_is_named(
      String name,
      Sharing sharing,
      String field,
      String lines,
      String state,
      String broadcast,
      String read,
      String callback)
      throws Exception {
    List<Race> races = new RacingProgram(state, broadcast, read, callback).races(directory);
    assertThat(races).hasSize(1);
    Race race = races.get(0);
    assertThat(race.sharing()).as(race.text()).isEqualTo(sharing);
    assertThat(race.text()).contains("`" + field + "`");
    assertThat(race.source())
        .extracting(line -> line.replaceFirst("Mine.java:(\\d+) .*", "$1"))
        .containsExactly(lines.split(", "));
  }

  /** Each program in a line: its state, then what broadcast, read and a callback do. */
  @Tag("slow")
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          synchronized blocks                 | private final List<Long> values = new ArrayList<>(); | synchronized (values) { values.add(value); } | synchronized (values) { return List.copyOf(values); } |
          synchronized methods                | private final List<Long> values = new ArrayList<>(); private synchronized void add(long value) { values.add(value); } private synchronized List<Long> copy() { return new ArrayList<>(values); } | add(value); | return copy(); |
          a synchronized method that throws   | private int count; private synchronized void add() { count++; throw new IllegalStateException(); } private synchronized long count() { return count; } | try { add(); } catch (IllegalStateException e) { } | return List.of(count()); |
          a static synchronized method        | private static final Set<Long> VALUES = new HashSet<>(); private static synchronized void add(long value) { VALUES.add(value); } | add(value); | synchronized (Mine.class) { return List.copyOf(VALUES); } |
          a ReentrantLock                     | private final Lock lock = new ReentrantLock(); private final Set<Long> values = new TreeSet<>(); | lock.lock(); try { values.add(value); } finally { lock.unlock(); } | lock.lock(); try { return List.copyOf(values); } finally { lock.unlock(); } |
          a lock that is tried                | private final Lock lock = new ReentrantLock(); private final Set<Long> values = new TreeSet<>(); | if (lock.tryLock()) { values.add(value); lock.unlock(); } | lock.lock(); List<Long> copy = List.copyOf(values); lock.unlock(); return copy; |
          a ReadWriteLock                     | private final ReadWriteLock lock = new ReentrantReadWriteLock(); private final Set<Long> values = new HashSet<>(); | lock.writeLock().lock(); values.add(value); lock.writeLock().unlock(); | lock.readLock().lock(); List<Long> copy = List.copyOf(values); lock.readLock().unlock(); return copy; |
          a StampedLock                       | private final StampedLock lock = new StampedLock(); private final Set<Long> values = new HashSet<>(); | long stamp = lock.writeLock(); values.add(value); lock.unlockWrite(stamp); | long stamp = lock.readLock(); List<Long> copy = List.copyOf(values); lock.unlockRead(stamp); return copy; |
          an optimistic read                  | private final StampedLock lock = new StampedLock(); private long last; | long stamp = lock.writeLock(); last = value; lock.unlockWrite(stamp); | long stamp = lock.tryOptimisticRead(); long seen = last; return lock.validate(stamp) ? List.of(seen) : List.of(); |
          a Semaphore                         | private final Semaphore one = new Semaphore(1); private final Set<Long> values = new HashSet<>(); | one.acquireUninterruptibly(); values.add(value); one.release(); | one.acquireUninterruptibly(); List<Long> copy = List.copyOf(values); one.release(); return copy; |
          a CountDownLatch                    | private final CountDownLatch first = new CountDownLatch(1); private List<Long> values = List.of(); | if (value == 0) { values = new ArrayList<>(List.of(value)); first.countDown(); } | return first.getCount() == 0 ? List.copyOf(values) : List.of(); |
          ConcurrentHashMap.newKeySet         | private final Set<Long> values = ConcurrentHashMap.newKeySet(); | if (values.add(value)) { node.log(src); } | return List.copyOf(values); |
          sets changed in compute             | private final Map<Long, Set<String>> missing = new ConcurrentHashMap<>(); | missing.put(value, new HashSet<>(node.peers())); | return List.copyOf(missing.keySet()); | missing.computeIfPresent(value, (key, left) -> { left.remove(peer); return left.isEmpty() ? null : left; });
          concurrent sets in a concurrent map | private final Map<String, Set<Long>> bySrc = new ConcurrentHashMap<>(); | bySrc.computeIfAbsent(src, any -> ConcurrentHashMap.newKeySet()).add(value); | return bySrc.values().stream().flatMap(Set::stream).toList(); |
          concurrent sets in a fixed map      | private final Map<Long, Set<Long>> parts = new HashMap<>(Map.of(0L, ConcurrentHashMap.newKeySet(), 1L, ConcurrentHashMap.newKeySet())); | parts.get(value % 2).add(value); | return List.copyOf(parts.get(1L)); |
          a CopyOnWriteArrayList              | private final List<Long> values = new CopyOnWriteArrayList<>(); | values.add(value); | return values; |
          a ConcurrentLinkedQueue             | private final Queue<Long> values = new ConcurrentLinkedQueue<>(); | values.add(value); | return new ArrayList<>(values); |
          a BlockingQueue                     | private final BlockingQueue<List<Long>> batches = new LinkedBlockingQueue<>(); | List<Long> batch = new ArrayList<>(); batch.add(value); batches.offer(batch); | List<Long> batch = batches.poll(); if (batch == null) { return List.of(); } batch.add(1L); return batch; |
          a ConcurrentSkipListSet             | private final NavigableSet<Long> values = new ConcurrentSkipListSet<>(); | values.add(value); | return List.copyOf(values.descendingSet()); |
          a synchronized list                 | private final List<Long> values = Collections.synchronizedList(new ArrayList<>()); | values.add(value); | return values; |
          a loop with the list's own lock     | private final List<Long> values = Collections.synchronizedList(new ArrayList<>()); | values.add(value); | List<Long> copy = new ArrayList<>(); synchronized (values) { for (long value : values) { copy.add(value); } } return copy; |
          synchronized sets in a plain map    | private final Map<Long, Set<Long>> parts = new HashMap<>(Map.of(0L, Collections.synchronizedSet(new HashSet<>()))); | parts.get(0L).add(value); | return List.copyOf(parts.get(0L)); |
          a Vector                            | private final Vector<Long> values = new Vector<>(); | values.addElement(value); | return values; |
          atomic variables                    | private final AtomicLong count = new AtomicLong(); private final LongAdder sum = new LongAdder(); | count.incrementAndGet(); sum.add(value); | return List.of(count.get(), sum.sum()); |
          immutable lists in an AtomicReference | private final AtomicReference<List<Long>> values = new AtomicReference<>(List.of()); | values.updateAndGet(old -> { List<Long> next = new ArrayList<>(old); next.add(value); return next; }); | return values.get(); |
          volatile publication                | private volatile List<Long> values = List.of(); | synchronized (this) { List<Long> next = new ArrayList<>(values); next.add(value); values = next; } | return values; |
          a flag that is volatile             | private volatile boolean ready; private List<Long> values; | if (value == 0) { values = new ArrayList<>(); values.add(value); ready = true; } | return ready ? List.copyOf(values) : List.of(); |
          immutable snapshots with a lock     | private List<Long> values = List.of(); | synchronized (this) { List<Long> next = new ArrayList<>(values); next.add(value); values = List.copyOf(next); } | synchronized (this) { return values; } |
          lists of one sender each            | private final Map<String, List<Long>> bySrc = new ConcurrentHashMap<>(); | bySrc.computeIfAbsent(src, any -> new ArrayList<>()).add(value); | return List.of(); |
          what only timers use                | private final List<Long> late = new ArrayList<>(); | node.runLater(Duration.ofMillis(9), () -> late.add(value)); node.runLater(Duration.ofMillis(20), late::clear); | return List.of(); |
          what a task is given                | | List<Long> batch = new ArrayList<>(); batch.add(value); node.runLater(Duration.ofMillis(9), () -> batch.remove(value)); | return List.of(); |
          what is set once, when first needed | private List<String> peers; private List<String> peers() { if (peers == null) { peers = node.peers(); } return peers; } | node.log("" + peers()); | return List.of(); |
          values of keys of their own         | private final Map<String, Long> last = new HashMap<>(); { for (int i = 0; i < 12; i++) { last.put("c" + i, 0L); } } | last.put(src, last.get(src) + value); | return List.of(); |
          a list of each thread               | private static final ThreadLocal<List<Long>> BUFFER = ThreadLocal.withInitial(ArrayList::new); { BUFFER.get().clear(); } | BUFFER.get().add(value); BUFFER.get().clear(); | return List.copyOf(BUFFER.get()); |
          a class that is initialized late    | private static final class Late { static final Map<Long, Long> SQUARES = new HashMap<>(); static { for (long i = 0; i < 99; i++) { SQUARES.put(i, i * i); } } } | node.log("" + Late.SQUARES.get(value)); | return List.copyOf(Late.SQUARES.values()); |
          a range of an array                 | private final long[] all = new long[999]; private volatile int size; | synchronized (this) { all[size] = value; size = size + 1; } | return Arrays.stream(all, 0, size).boxed().toList(); |
          a sublist of an array               | private final Long[] all = new Long[999]; private volatile int size; | synchronized (this) { all[size] = value; size = size + 1; } | int n = size; return List.copyOf(Arrays.asList(all).subList(0, n)); |
          a flag with a VarHandle             | private boolean ready; private List<Long> values; private static final java.lang.invoke.VarHandle READY; static { try { READY = java.lang.invoke.MethodHandles.lookup().findVarHandle(Mine.class, "ready", boolean.class); } catch (ReflectiveOperationException e) { throw new IllegalStateException(e); } } | if (value == 0) { values = new ArrayList<>(); values.add(value); READY.setRelease(this, true); } | return (boolean) READY.getAcquire(this) ? List.copyOf(values) : List.of(); |
          a CompletableFuture                 | private final CompletableFuture<List<Long>> first = new CompletableFuture<>(); | if (value == 0) { List<Long> values = new ArrayList<>(); values.add(value); first.complete(values); } | return first.isDone() ? List.copyOf(first.join()) : List.of(); |
          what two RPCs bring                 | private static final class Answers { long sum; } | Answers one = new Answers(); Answers two = new Answers(); CompletableFuture.allOf(node.rpc("n0", new Read(), ReadOk.class, Duration.ofSeconds(1)).thenAccept(ok -> one.sum = ok.messages().size()).toCompletableFuture(), node.rpc("n1", new Read(), ReadOk.class, Duration.ofSeconds(1)).thenAccept(ok -> two.sum = ok.messages().size()).toCompletableFuture()).thenRun(() -> node.log(one.sum + " " + two.sum++)); | return List.of(); |
          a Condition                         | private final Lock lock = new ReentrantLock(); private final Condition grown = lock.newCondition(); private final List<Long> values = new ArrayList<>(); | lock.lock(); try { values.add(value); grown.signalAll(); } finally { lock.unlock(); } | lock.lock(); try { return new ArrayList<>(values); } finally { lock.unlock(); } |
          a copy that is sent without the lock | private final List<Long> values = new ArrayList<>(); | List<Long> copy; synchronized (this) { values.add(value); copy = new ArrayList<>(values); } for (String peer : node.peers()) { node.send(peer, new ReadOk(copy)); } | synchronized (this) { return new ArrayList<>(values); } |
          a map filled at construction        | private final Map<Long, String> names = new HashMap<>(); { for (long i = 0; i < 100; i++) { names.put(i, "v" + i); } } | node.log(names.get(value)); | return List.copyOf(names.keySet()); |
          a class with locked methods         | private static final class Store { private final Set<Long> values = new HashSet<>(); synchronized void add(long v) { values.add(v); } synchronized List<Long> copy() { return List.copyOf(values); } } private final Store store = new Store(); | store.add(value); | return store.copy(); |
          a lock of the class above           | private static class Base { final List<Long> values = new ArrayList<>(); synchronized void add(long v) { values.add(v); } } private static final class Sub extends Base { synchronized List<Long> copy() { return List.copyOf(values); } } private final Sub store = new Sub(); | store.add(value); | return store.copy(); |
          a lock of each key                  | private final Map<Long, Object> locks = new ConcurrentHashMap<>(); private final Map<Long, Set<Long>> sets = new ConcurrentHashMap<>(); | synchronized (locks.computeIfAbsent(value % 3, k -> new Object())) { sets.computeIfAbsent(value % 3, k -> new HashSet<>()).add(value); } | List<Long> copy = new ArrayList<>(); for (long k = 0; k < 3; k++) { synchronized (locks.computeIfAbsent(k, x -> new Object())) { copy.addAll(sets.getOrDefault(k, Set.of())); } } return copy; |
          a lock of each part                 | private final Object[] locks = { new Object(), new Object() }; private final List<Set<Long>> parts = List.of(new HashSet<>(), new HashSet<>()); | int i = (int) (value % 2); synchronized (locks[i]) { parts.get(i).add(value); } | List<Long> copy = new ArrayList<>(); for (int i = 0; i < 2; i++) { synchronized (locks[i]) { copy.addAll(parts.get(i)); } } return copy; |
          a set that keeps what another has   | private final Set<Long> values = Collections.synchronizedSet(new HashSet<>()); | values.add(value); | Set<Long> known = new HashSet<>(Set.of(1L)); known.retainAll(values); return List.copyOf(known); |
          the beginning of an array           | private final long[] values = new long[500]; private volatile int size; | synchronized (this) { values[size] = value; size++; } | int end = size; return java.util.stream.LongStream.of(Arrays.copyOf(values, end)).boxed().toList(); |
          a spin lock in a static field       | private static boolean busy; private static final java.lang.invoke.VarHandle BUSY; static { try { BUSY = java.lang.invoke.MethodHandles.lookup().findStaticVarHandle(Mine.class, "busy", boolean.class); } catch (ReflectiveOperationException e) { throw new IllegalStateException(e); } } private final List<Long> values = new ArrayList<>(); | while ((boolean) BUSY.getAndSet(true)) { } values.add(value); BUSY.setVolatile(false); | while ((boolean) BUSY.getAndSet(true)) { } List<Long> copy = new ArrayList<>(values); BUSY.setVolatile(false); return copy; |
          a spin lock                         | private final AtomicBoolean busy = new AtomicBoolean(); private final List<Long> values = new ArrayList<>(); | while (!busy.compareAndSet(false, true)) { } values.add(value); busy.set(false); | while (!busy.compareAndSet(false, true)) { } List<Long> copy = new ArrayList<>(values); busy.set(false); return copy; |
          a field updater                     | private static final AtomicIntegerFieldUpdater<Mine> BUSY = AtomicIntegerFieldUpdater.newUpdater(Mine.class, "busy"); volatile int busy; private final List<Long> values = new ArrayList<>(); | while (!BUSY.compareAndSet(this, 0, 1)) { } values.add(value); busy = 0; | while (!BUSY.compareAndSet(this, 0, 1)) { } List<Long> copy = new ArrayList<>(values); busy = 0; return copy; |
          a batch swapped under the lock      | private List<Long> pending = new ArrayList<>(); private List<Long> take() { synchronized (this) { List<Long> batch = pending; pending = new ArrayList<>(); return batch; } } | synchronized (this) { pending.add(value); } node.runLater(Duration.ofMillis(5), () -> { List<Long> batch = take(); batch.forEach(v -> node.log("" + v)); batch.clear(); }); | return take(); |
          a volatile field set when first needed | private volatile Map<Long, Long> m; private Map<Long, Long> m() { Map<Long, Long> r = m; if (r == null) { synchronized (this) { r = m; if (r == null) { r = new ConcurrentHashMap<>(); m = r; } } } return r; } | m().put(value, value); | return List.copyOf(m().keySet()); |
          a chain of futures                  | private CompletableFuture<Void> chain = CompletableFuture.completedFuture(null); private final List<Long> values = new ArrayList<>(); | synchronized (this) { chain = chain.thenRun(() -> values.add(value)); } | synchronized (this) { return chain.thenApply(x -> List.copyOf(values)).join(); } |
          what each retry counts              | private static final class Attempt { int tries; long value; } private void go(Attempt a, String p) { a.tries++; node.rpc(p, new Broadcast(a.value), BroadcastOk.class, Duration.ofMillis(100)).whenComplete((ok, e) -> { if (e != null && a.tries < 5) { go(a, p); } }); } | if (src.startsWith("c")) { for (String p : node.peers()) { Attempt a = new Attempt(); a.value = value; go(a, p); } } | return List.of(); |
          a stack without a lock              | private static final class Cell { long v; Cell next; } private final AtomicReference<Cell> top = new AtomicReference<>(); | Cell cell = new Cell(); cell.v = value; do { cell.next = top.get(); } while (!top.compareAndSet(cell.next, cell)); | List<Long> c = new ArrayList<>(); for (Cell x = top.get(); x != null; x = x.next) { c.add(x.v); } return c; |
          a queue between handler and timer   | private final ArrayBlockingQueue<Map<String, Long>> q = new ArrayBlockingQueue<>(1000); | Map<String, Long> m = new HashMap<>(); m.put(src, value); q.offer(m); node.runLater(Duration.ofMillis(3), () -> { Map<String, Long> x = q.poll(); if (x != null) { x.put("done", 1L); node.log("" + x); } }); | return List.of(); |
          a subclass of a lock                | private static final class Mutex extends ReentrantLock { void with(Runnable task) { lock(); try { task.run(); } finally { unlock(); } } } private final Mutex mutex = new Mutex(); private final List<Long> values = new ArrayList<>(); | mutex.with(() -> values.add(value)); | mutex.lock(); try { return List.copyOf(values); } finally { mutex.unlock(); } |
          a lock of its own making            | private static final class Mutex extends AbstractQueuedSynchronizer { @Override protected boolean tryAcquire(int one) { return compareAndSetState(0, 1); } @Override protected boolean tryRelease(int one) { setState(0); return true; } } private final Mutex mutex = new Mutex(); private final List<Long> values = new ArrayList<>(); | mutex.acquire(1); values.add(value); mutex.release(1); | mutex.acquire(1); List<Long> copy = List.copyOf(values); mutex.release(1); return copy; |
          callbacks under a map's own lock    | private final Map<Long, List<Long>> values = Collections.synchronizedMap(new HashMap<>()); | values.compute(0L, (key, list) -> { List<Long> all = list == null ? new ArrayList<>() : list; all.add(value); return all; }); | List<Long> copy = new ArrayList<>(); values.forEach((key, list) -> copy.addAll(list)); return copy; |
          callbacks of a Hashtable            | private final Hashtable<Long, List<Long>> values = new Hashtable<>(); | values.merge(0L, new ArrayList<>(List.of(value)), (old, more) -> { old.addAll(more); return old; }); | List<Long> copy = new ArrayList<>(); values.forEach((key, list) -> copy.addAll(list)); return copy; |
          a filter under a list's own lock    | private final List<Long> values = Collections.synchronizedList(new ArrayList<>()); private int removed; | values.add(value); values.removeIf(other -> other < 0 && removed++ > 0); | synchronized (values) { node.log("removed " + removed); } return values; |
          Properties                          | private final Properties values = new Properties(); | values.setProperty(src + value, src); | List<Long> copy = new ArrayList<>(); for (Object key : values.keySet()) { copy.add((long) key.hashCode()); } return copy; |
          allOf after retries                 | private static final class Slot { int tries; } private CompletableFuture<Void> deliver(String peer, long value, Slot slot) { return node.rpc(peer, new Broadcast(value), BroadcastOk.class, Duration.ofMillis(100)).handle((ok, error) -> { slot.tries++; return error == null ? CompletableFuture.<Void>completedFuture(null) : deliver(peer, value, slot); }).thenCompose(next -> next).toCompletableFuture(); } | if (src.startsWith("c")) { Slot one = new Slot(); Slot two = new Slot(); CompletableFuture.allOf(deliver("n1", value, one), deliver("n2", value, two)).thenRun(() -> node.log("" + one.tries + two.tries)); } | return List.of(); |
          a list with locks of its own        | private static final class Safe extends ArrayList<Long> { @Override public synchronized boolean add(Long v) { return super.add(v); } synchronized List<Long> copy() { return new ArrayList<>(this); } } private final Safe values = new Safe(); | values.add(value); | return values.copy(); |
          a counter that nobody reads         | private int count; | count++; | return List.of(); |
          """)
  void nothing_is_said_of_a_right_way_to_share(
      String name, String state, String broadcast, String read, String callback) throws Exception {
    assertThat(new RacingProgram(state, broadcast, read, callback).races(directory)).isEmpty();
  }
}
