package glomers.workbench.threads.interleaving;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.threads.races.RacingProgram;
import glomers.workbench.threads.races.Sharing;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("golden")
class InterleavingsTest {
  @TempDir private Path directory;

  @Test
  void the_table_has_the_lines_as_they_ran_with_the_values_that_they_read() throws Exception {
    RacingProgram program =
        new RacingProgram(
            "private final AtomicReference<List<Long>> values = new AtomicReference<>(List.of());"
                + " List<Long> with(List<Long> old, long value) { return"
                + " java.util.stream.Stream.concat(old.stream(),"
                + " java.util.stream.Stream.of(value)).toList(); }",
            "List<Long> old = values.get();\nvalues.set(with(old, value));",
            "return values.get();",
            "");
    Interleaving found = find(program).orElseThrow();
    assertThat(found.failure())
        .isEqualTo(new InterleavingFailure(FindingKind.UNLOCKED, found.failure().text()));
    assertGolden("lost-update-sentence", found.failure().text());
    assertGolden("lost-update", found.table());
  }

  /** Each program in a line: its state, then what broadcast, read and a callback do. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          # name                      | what goes wrong | state | broadcast | read | callback
          check, then put             | value 1120 is lost | private final Map<Long, Queue<Long>> buckets = new ConcurrentHashMap<>(); | Queue<Long> bucket = buckets.get(value / 10); if (bucket == null) { bucket = new ConcurrentLinkedQueue<>(); buckets.put(value / 10, bucket); } bucket.add(value); | return buckets.values().stream().flatMap(Queue::stream).toList(); |
          a list that is made late    | is lost         | private Queue<Long> values; private Queue<Long> values() { if (values == null) { values = new ConcurrentLinkedQueue<>(); } return values; } | values().add(value); | return List.copyOf(values()); |
          a volatile list is replaced | value 1120 is lost | private volatile List<Long> values = List.of(); | List<Long> next = new ArrayList<>(values); next.add(value); values = next; | return values; |
          the lock of a list that is replaced | is lost | private volatile List<Long> values = new ArrayList<>(); | synchronized (values) { List<Long> next = new ArrayList<>(values); next.add(value); values = next; } | return values; |
          two locks, in two orders    | the threads are deadlocked: one waits at | private final Object one = new Object(); private final Object two = new Object(); private final List<Long> values = new ArrayList<>(); | synchronized (one) { synchronized (two) { values.add(value); } } | synchronized (two) { synchronized (one) { return List.copyOf(values); } } |
          two ReentrantLocks          | the threads are deadlocked: one waits at | private final Lock one = new ReentrantLock(); private final Lock two = new ReentrantLock(); private final List<Long> values = new ArrayList<>(); | one.lock(); two.lock(); values.add(value); two.unlock(); one.unlock(); | two.lock(); one.lock(); List<Long> copy = List.copyOf(values); one.unlock(); two.unlock(); return copy; |
          a lock that is kept         | without releasing the lock taken at Mine.java:21 | private final Lock lock = new ReentrantLock(); private final Set<Long> values = new HashSet<>(); | lock.lock(); if (!values.add(value)) { node.reply(request, new BroadcastOk()); return; } if (value != 1128) { lock.unlock(); } | lock.lock(); List<Long> copy = List.copyOf(values); lock.unlock(); return copy; |
          a copy, then clear          | is lost         | private final Queue<Long> inbox = new ConcurrentLinkedQueue<>(); private final Queue<Long> values = new ConcurrentLinkedQueue<>(); | inbox.add(value); values.addAll(inbox); inbox.clear(); | return List.copyOf(new TreeSet<>(values)); |
          an object seen half made    | java.lang.NullPointerException | private static final class Store { Queue<Long> queue; Store() { queue = new ConcurrentLinkedQueue<>(); } } private Store store; private Store store() { if (store == null) { synchronized (this) { if (store == null) { store = new Store(); } } } return store; } | store().queue.add(value); | return List.copyOf(store().queue); |
          a plain list                | two threads use one ArrayList at the same time | private final List<Long> values = new ArrayList<>(); | values.add(value); | return List.copyOf(values); |
          a stream of a map of lists  | two threads use one ArrayList at the same time | private final Map<Long, List<Long>> buckets = new ConcurrentHashMap<>(); | buckets.compute(value & 7, (key, old) -> { List<Long> bucket = old == null ? new ArrayList<>() : old; bucket.add(value); return bucket; }); | return buckets.values().stream().flatMap(List::stream).toList(); |
          a list changed in a skip list's compute | two threads use one ArrayList at the same time | private final Map<Long, List<Long>> all = new ConcurrentSkipListMap<>(); | all.compute(0L, (key, old) -> { List<Long> list = old == null ? new ArrayList<>() : old; list.add(value); return list; }); | List<Long> copy = new ArrayList<>(); all.computeIfPresent(0L, (key, list) -> { copy.addAll(list); return list; }); return copy; |
          a value of two peers        | shows value 1128 twice | private final List<Long> values = Collections.synchronizedList(new ArrayList<>()); | if (!values.contains(value)) { values.add(value); } | return values; |
          a call that is left behind  | n0 does not reply to the request `broadcast | private final Queue<Runnable> calls = new ConcurrentLinkedQueue<>(); private final AtomicBoolean runs = new AtomicBoolean(); private final Queue<Long> values = new ConcurrentLinkedQueue<>(); private void runAll() { for (Runnable next = calls.poll(); next != null; next = calls.poll()) { next.run(); } } | calls.add(() -> { values.add(value); node.reply(request, new BroadcastOk()); }); if (runs.compareAndSet(false, true)) { runAll(); runs.set(false); } if (value > 0) { return; } | runAll(); return List.copyOf(values); |
          a monitor that wakes nobody | a thread waits forever at | private boolean busy; private final List<Long> values = new ArrayList<>(); private synchronized void enter() { while (busy) { try { wait(); } catch (InterruptedException e) { } } busy = true; } private synchronized void leave() { busy = false; } | enter(); values.add(value); leave(); | enter(); List<Long> copy = List.copyOf(values); leave(); return copy; |
          a Condition without signal  | a thread waits forever at | private final ReadWriteLock both = new ReentrantReadWriteLock(); private final Lock lock = both.writeLock(); private final Condition free = lock.newCondition(); private boolean busy; private final List<Long> values = new ArrayList<>(); private void enter() { lock.lock(); while (busy) { free.awaitUninterruptibly(); } busy = true; lock.unlock(); } private void leave() { lock.lock(); busy = false; lock.unlock(); } | enter(); values.add(value); leave(); | enter(); List<Long> copy = List.copyOf(values); leave(); return copy; |
          an outbox and a timer       | is lost         | private final Map<String, Queue<Long>> late = new ConcurrentHashMap<>(); private final Set<Long> values = ConcurrentHashMap.newKeySet(); | late.computeIfAbsent("", any -> new ConcurrentLinkedQueue<>()).add(value); node.runLater(Duration.ofMillis(9), () -> { Queue<Long> batch = late.get(""); if (batch != null) { values.addAll(batch); late.remove(""); } }); | return List.copyOf(values); |
          """)
  void an_order_that_breaks_the_program_is_found(
      String name, String wrong, String state, String broadcast, String read, String callback)
      throws Exception {
    Interleaving found = find(new RacingProgram(state, broadcast, read, callback)).orElseThrow();
    assertThat(found.failure().text()).as(String.join("\n", found.table())).contains(wrong);
  }

  @Tag("slow")
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          computeIfAbsent             | private final Map<Long, Queue<Long>> buckets = new ConcurrentHashMap<>(); | buckets.computeIfAbsent(value / 10, any -> new ConcurrentLinkedQueue<>()).add(value); | return buckets.values().stream().flatMap(Queue::stream).toList(); |
          lists replaced in a skip list | private final Map<Long, List<Long>> all = new ConcurrentSkipListMap<>(); | all.merge(0L, List.of(value), (old, more) -> { List<Long> list = new ArrayList<>(old); list.addAll(more); return list; }); | return all.getOrDefault(0L, List.of()); |
          updateAndGet                | private final AtomicReference<List<Long>> values = new AtomicReference<>(List.of()); | values.updateAndGet(old -> { List<Long> next = new ArrayList<>(old); next.add(value); return next; }); | return values.get(); |
          two locks, in one order     | private final Object one = new Object(); private final Object two = new Object(); private final List<Long> values = new ArrayList<>(); | synchronized (one) { synchronized (two) { values.add(value); } } | synchronized (one) { synchronized (two) { return List.copyOf(values); } } |
          a volatile field that is checked twice | private static final class Store { Queue<Long> queue; Store() { queue = new ConcurrentLinkedQueue<>(); } } private volatile Store store; private Store store() { if (store == null) { synchronized (this) { if (store == null) { store = new Store(); } } } return store; } | store().queue.add(value); | return List.copyOf(store().queue); |
          a spin lock                 | private final AtomicBoolean busy = new AtomicBoolean(); private final List<Long> values = new ArrayList<>(); | while (!busy.compareAndSet(false, true)) { Thread.onSpinWait(); } values.add(value); busy.set(false); | while (!busy.compareAndSet(false, true)) { } List<Long> copy = new ArrayList<>(values); busy.set(false); return copy; |
          an optimistic read          | private final StampedLock lock = new StampedLock(); private final List<Long> values = new ArrayList<>(); | long stamp = lock.writeLock(); values.add(value); lock.unlockWrite(stamp); | long stamp = lock.tryOptimisticRead(); int size = values.size(); if (!lock.validate(stamp)) { stamp = lock.readLock(); size = values.size(); lock.unlockRead(stamp); } List<Long> copy = new ArrayList<>(size); stamp = lock.readLock(); copy.addAll(values); lock.unlockRead(stamp); return copy; |
          a queue with one token      | private final BlockingQueue<Object> token = new ArrayBlockingQueue<>(1, true, List.of("")); private final List<Long> values = new ArrayList<>(); | try { Object mine = token.take(); values.add(value); token.put(mine); } catch (InterruptedException e) { } | try { Object mine = token.take(); List<Long> copy = List.copyOf(values); token.put(mine); return copy; } catch (InterruptedException e) { return List.of(); } |
          a monitor whose owner waits | private boolean busy; private final List<Long> values = new ArrayList<>(); private synchronized void enter() { while (busy) { try { wait(); } catch (InterruptedException e) { } } busy = true; } private synchronized void leave() { busy = false; notifyAll(); } | enter(); values.add(value); leave(); | enter(); List<Long> copy = List.copyOf(values); leave(); return copy; |
          a lock with a Condition     | private final ReadWriteLock both = new ReentrantReadWriteLock(); private final Lock lock = both.writeLock(); private final Condition free = lock.newCondition(); private boolean busy; private final List<Long> values = new ArrayList<>(); private void enter() { lock.lock(); while (busy) { free.awaitUninterruptibly(); } busy = true; lock.unlock(); } private void leave() { lock.lock(); busy = false; free.signal(); lock.unlock(); } | enter(); values.add(value); leave(); | enter(); List<Long> copy = List.copyOf(values); leave(); return copy; |
          """)
  void nothing_is_found_in_a_right_program(
      String name, String state, String broadcast, String read, String callback) throws Exception {
    assertThat(find(new RacingProgram(state, broadcast, read, callback))).isEmpty();
  }

  @Tag("slow")
  @Test
  void a_program_with_long_loops_ends_the_search_and_not_the_patience() throws Exception {
    RacingProgram program =
        new RacingProgram(
            "private volatile boolean[] seen = new boolean[1 << 20];",
            "seen[(int) value] = true;",
            "List<Long> all = new ArrayList<>(); for (int i = 0; i < seen.length; i++) { if"
                + " (seen[i]) { all.add((long) i); } } return all;",
            "");
    assertThat(Interleavings.find(program.rewritten(directory), Sharing.CLIENTS).found()).isEmpty();
  }

  private Optional<Interleaving> find(RacingProgram program) throws Exception {
    RewrittenProgram rewritten = program.rewritten(directory);
    return Arrays.stream(Sharing.values())
        .flatMap(sharing -> Interleavings.find(rewritten, sharing).found().stream())
        .findFirst();
  }
}
