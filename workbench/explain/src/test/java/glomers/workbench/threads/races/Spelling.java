package glomers.workbench.threads.races;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * One way to write a correct design: a thread-safe collection publishes objects whose fields are
 * not final. Its twin has a plain collection instead, and no lock.
 */
record Spelling(Kind kind, String type, String add, Reading reading, Home home) {
  /**
   * A collection and its plain twin.
   *
   * @param types the types with which both can be declared
   */
  record Kind(String safe, String plain, String types) {
    boolean isSynchronized() {
      return safe.matches(".*(synchronized|Vector|Stack).*");
    }
  }

  /**
   * Code that fills the list {@code all} from {@code VALUES}.
   *
   * @param iterates whether a synchronized collection must be locked around it
   */
  record Reading(boolean iterates, String code) {}

  /** The declaration of the state, around that of its field, and the expression that reads it. */
  record Home(String declaration, String access) {}

  private static final List<Kind> KINDS =
      List.of(
          new Kind("ConcurrentHashMap.newKeySet()", "new HashSet<>()", "Set"),
          new Kind("new ConcurrentSkipListSet<>()", "new TreeSet<>()", "SortedSet NavigableSet"),
          new Kind("new CopyOnWriteArraySet<>()", "new LinkedHashSet<>()", "Set AbstractSet"),
          new Kind("new CopyOnWriteArrayList<>()", "new ArrayList<>()", "List"),
          new Kind("new ConcurrentLinkedQueue<>()", "new LinkedList<>()", "Queue"),
          new Kind("new ConcurrentLinkedDeque<>()", "new ArrayDeque<>()", "Queue Deque"),
          new Kind("new LinkedBlockingQueue<>()", "new ArrayDeque<>()", "AbstractCollection"),
          new Kind("new PriorityBlockingQueue<>()", "new PriorityQueue<>()", "AbstractQueue"),
          new Kind(
              "Collections.newSetFromMap(new ConcurrentHashMap<>())",
              "Collections.newSetFromMap(new HashMap<>())",
              "Set"),
          new Kind(
              "Collections.checkedSet(ConcurrentHashMap.newKeySet(), Item.class)",
              "Collections.checkedSet(new HashSet<>(), Item.class)",
              "Set"),
          new Kind("Collections.synchronizedList(new ArrayList<>())", "new ArrayList<>()", "List"),
          new Kind("Collections.synchronizedSet(new HashSet<>())", "new HashSet<>()", "Set"),
          new Kind(
              "Collections.synchronizedSortedSet(new TreeSet<>())", "new TreeSet<>()", "SortedSet"),
          new Kind("Collections.synchronizedList(new Vector<>())", "new LinkedList<>()", "List"),
          new Kind("new Vector<>()", "new ArrayList<>()", "List AbstractList"),
          new Kind("new Stack<>() {}", "new ArrayList<>() {}", "List"));

  private static final List<String> ADDS =
      List.of(
          "VALUES.add(item);",
          "List.of(item).forEach(VALUES::add);",
          "Optional.of(item).ifPresent(VALUES::add);",
          "VALUES.addAll(List.of(item));",
          "Collections.addAll(VALUES, item);",
          "new LinkedBlockingQueue<>(List.of(item)).drainTo(VALUES);",
          "java.util.function.BiConsumer<Collection<Item>, Item> add = Collection::add; add.accept(VALUES, item);");

  private static final List<Reading> READINGS =
      List.of(
          loop(true, "VALUES"),
          loop(true, "Collections.unmodifiableCollection(VALUES)"),
          loop(false, "new ArrayList<>(VALUES)"),
          loop(false, "new ArrayDeque<>(VALUES)"),
          loop(true, "new HashSet<>(VALUES)"),
          loop(true, "new TreeSet<>(VALUES)"),
          loop(false, "List.copyOf(VALUES)"),
          loop(true, "Set.copyOf(VALUES)"),
          loop(false, "VALUES.toArray(new Item[0])"),
          loop(false, "VALUES.toArray(Item[]::new)"),
          loop(false, "Optional.of(VALUES).map(ArrayList<Item>::new).get()"),
          loop(true, "Collections.list(Collections.enumeration(VALUES))"),
          loop(true, "List.of(VALUES).stream().flatMap(Collection::stream).toList()"),
          loop(true, "java.util.stream.StreamSupport.stream(VALUES.spliterator(), false).toList()"),
          new Reading(true, "VALUES.stream().map(item -> item.value).forEach(all::add);"),
          new Reading(true, "VALUES.iterator().forEachRemaining(item -> all.add(item.value));"),
          new Reading(false, "VALUES.forEach(item -> all.add(item.value));"),
          new Reading(
              false,
              "Set<Item> copy = new CopyOnWriteArraySet<>(); copy.addAll(VALUES); copy.forEach(item -> all.add(item.value));"),
          new Reading(
              false,
              "List<Item> copy = new ArrayList<>(); copy.addAll(VALUES); copy.forEach(item -> all.add(item.value));"));

  private static final List<Home> HOMES =
      List.of(
          new Home("private final %s", "values"),
          new Home("static class Holder { static %s }", "Holder.values"),
          new Home(
              "static class Store { static final Store ONE = new Store(); %s }",
              "Store.ONE.values"),
          new Home("enum Store { ONE; %s }", "Store.ONE.values"));

  private static final String ITEM =
      "static class Item implements Comparable<Item> { Long value = 0L;"
          + " public int compareTo(Item other) { return value.compareTo(other.value); }"
          + " public boolean equals(Object other) { return compareTo((Item) other) == 0; }"
          + " public int hashCode() { return value.hashCode(); } }";

  private static Reading loop(boolean iterates, String items) {
    return new Reading(iterates, "for (Item item : " + items + ") { all.add(item.value); }");
  }

  /** Draws spellings, in which all choices of one kind are about equally frequent. */
  static List<Spelling> sample(long seed, int count) {
    Random random = new Random(seed);
    List<Kind> kinds = deal(KINDS, count, random);
    List<String> adds = deal(ADDS, count, random);
    List<Reading> readings = deal(READINGS, count, random);
    List<Home> homes = deal(HOMES, count, random);
    return IntStream.range(0, count)
        .mapToObj(i -> {
          String[] types = ("Collection " + kinds.get(i).types).split(" ", -1);
          String type = types[random.nextInt(types.length)];
          return new Spelling(kinds.get(i), type, adds.get(i), readings.get(i), homes.get(i));
        })
        .toList();
  }

  private static <T> List<T> deal(List<T> choices, int count, Random random) {
    List<T> dealt = new ArrayList<>();
    while (dealt.size() < count) {
      List<T> round = new ArrayList<>(choices);
      Collections.shuffle(round, random);
      dealt.addAll(round);
    }
    return dealt;
  }

  RacingProgram correct() {
    boolean locks = reading.iterates && kind.isSynchronized();
    return program(
        kind.safe, locks ? "synchronized (VALUES) { " + reading.code + " }" : reading.code);
  }

  RacingProgram twin() {
    return program(kind.plain, reading.code);
  }

  private RacingProgram program(String collection, String read) {
    return new RacingProgram(
        ITEM + home.declaration.formatted(type + "<Item> values = " + collection + ";"),
        "Item item = new Item(); item.value--; item.value = value; "
            + add.replace("VALUES", home.access),
        "List<Long> all = new ArrayList<>(); "
            + read.replace("VALUES", home.access)
            + " return all;",
        "");
  }
}
