package glomers.workbench.threads.races;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Programs on both sides of the rules that the two checks share. A row has a program's state, and
 * what its broadcast and its read do.
 */
class MemoryModelTest {
  private static final String SHARED =
      "final Set<Long> values = ConcurrentHashMap.newKeySet();"
          + " class Item { long value; Item(long value) { this.value = value; } } ";

  @TempDir private Path directory;

  @Tag("slow")
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a Hashtable's view | final Map<Long, Item> items = new Hashtable<>(); | items.put(value, new Item(value)); | new ArrayList<>(items.values()).forEach(item -> values.add(item.value));
          a copy of a map | final Map<Long, Item> items = new ConcurrentHashMap<>(); | items.putAll(Map.of(value, new Item(value))); | new HashMap<>(items).values().forEach(item -> values.add(item.value));
          a Vector's enumeration | final Vector<Item> items = new Vector<>(); | items.addElement(new Item(value)); | for (var all = items.elements(); all.hasMoreElements(); ) { values.add(all.nextElement().value); }
          a collector | final Queue<Item> items = new ConcurrentLinkedQueue<>(); | List.of(new Item(value)).stream().collect(java.util.stream.Collectors.toCollection(() -> items)); | items.forEach(item -> values.add(item.value));
          an addition during a traversal | final Queue<Item> items = new ConcurrentLinkedQueue<>(List.of(new Item(-1), new Item(-1))); volatile int flag; | flag = 1; items.add(new Item(value)); | List.of(items).stream().flatMap(Queue::stream).forEach(item -> { if (flag < 2 && item.value >= 0) { values.add(item.value); } });
          a copy waits for the lock | final List<Long> list = new Vector<>(); | synchronized (list) { list.add(-1L); list.set(list.size() - 1, value); } | values.addAll(new ArrayList<>(list));
          a singleton with a lock | static class Store { static final Store ONE = new Store(); Set<Long> all = new HashSet<>(); } | synchronized (this) { Store.ONE.all.add(value); } | Set<Long> all = Store.ONE.all; synchronized (this) { values.addAll(all); }
          printing calls toString | public String toString() { return values.size() + " values"; } | values.add(value); System.err.printf("%s%n", this); | ;
          compute waits for a lock | final Map<Long, Long> map = new ConcurrentHashMap<>(); int count; | synchronized (this) { values.add(value); } map.compute(0L, (key, old) -> { values.size(); synchronized (this) { count++; } return value; }); | ;
          timers that fire once | final Set<Long> recent = ConcurrentHashMap.newKeySet(); | values.add(value); if (!recent.contains(0L)) { recent.add(0L); node.runLater(Duration.ofSeconds(60), recent::clear); } | ;
          timers that end | volatile boolean started; void tick(int left) { if (left > 0) { node.runLater(Duration.ofSeconds(1), () -> tick(left - 1)); } } | values.add(value); if (!started) { started = true; tick(50); } | ;
          a callback of two types | class Both implements Runnable, java.util.function.Consumer<Long> { public void run() {} public void accept(Long value) { values.add(value); } } | CompletableFuture.completedFuture(value).thenAccept(new Both()); | ;
          a key for each client | final Map<String, Long> last = new HashMap<>(); { for (int i = 0; i < 12; i++) { last.put("c" + i, 0L); } } | values.add(value); if (last.containsKey(src)) { last.put(src, value); } | ;
          a view that only asks | final Set<Long> done = Collections.synchronizedSet(new HashSet<>()); | values.add(value); done.add(value); | new HashMap<>(Map.of(1, 1L)).values().removeAll(done);
          a hidden superclass | final ConcurrentHashMap.KeySetView<Long, Boolean> keys = ConcurrentHashMap.newKeySet(); | values.add(value); Optional.of(values).ifPresent(keys::removeAll); Optional.of(0).ifPresent(new StringBuilder()::setLength); | ;
          """)
  void a_correct_program_is_not_accused(String name, String state, String broadcast, String read)
      throws Exception {
    assertThat(program(state, broadcast, read).accusations(directory)).isEmpty();
  }

  @Tag("slow")
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          an id in a constructor | `next`, an int | int next; class Delivery { final int id = next++; } | new Delivery(); | ;
          an id before super() | the static field `next` | static int next; record Delivery(int id) { Delivery() { this(next++); } } | new Delivery(); | ;
          an anonymous map | `seen`, a LinkedHashMap | final Map<Long, Long> seen = new LinkedHashMap<>() {}; | seen.put(value, value); | ;
          an inherited method | `seen`, a TreeSet | final SortedSet<Long> seen = new TreeSet<>(); | List.of(value).forEach(seen::add); | ;
          a copy by its real class | `seen`, a Vector | final List<Long> seen = new Vector<>(); | seen.add(value); | Collection<Long> copy = new HashSet<>(); copy.addAll(seen);
          calls that order nothing | `seen`, a HashSet | final Set<Long> seen = new HashSet<>(); void idle() { System.err.print(""); node.log(""); TimeUnit.DAYS.toHours(1); } | idle(); seen.add(value); idle(); | ;
          an unrelated initializer | a read shows unexpected value 0 | Item first; enum Kind { ONE } | synchronized (this) { if (first == null) { first = new Item(value); } } Kind.ONE.name(); | Item seen = first; if (seen != null) { values.add(seen.value); }
          one key for two threads | two threads use one HashMap | final Map<Long, Long> sums = new HashMap<>(Map.of(0L, 0L)); final AtomicLong count = new AtomicLong(); | count.incrementAndGet(); sums.merge(0L, value, Long::sum); count.incrementAndGet(); | ;
          an endless loop | a thread is stuck in a loop at Mine.java:21 while handling broadcast 1128 | final AtomicLong last = new AtomicLong(); | long old = last.get(); while (!last.compareAndSet(old, value)) {} | ;
          a deadlock in compute | the threads are deadlocked: one waits at Mine.java:21 while handling broadcast 1128, and another at Mine.java:29 while handling read | final Map<Long, Long> map = new ConcurrentHashMap<>(); | map.compute(0L, (key, old) -> { synchronized (this) { return value; } }); | synchronized (this) { map.put(0L, 0L); }
          an error in one order | n0 threw java.lang.InternalError | final AtomicInteger inside = new AtomicInteger(); | if (inside.incrementAndGet() > 1) { throw new InternalError(); } inside.set(0); | ;
          a second endless timer | 2 timers keep repeating, compared with 1 | volatile boolean started; void tick() { node.runLater(Duration.ofSeconds(1), this::tick); } | if (!started) { started = true; tick(); } | ;
          """)
  void a_mistake_is_named(String name, String text, String state, String broadcast, String read)
      throws Exception {
    assertThat(program(state, broadcast, read).accusations(directory).findFirst())
        .get()
        .asString()
        .startsWith(text);
  }

  private static RacingProgram program(String state, String broadcast, String read) {
    return new RacingProgram(SHARED + state, broadcast, read + " return List.copyOf(values);", "");
  }
}
