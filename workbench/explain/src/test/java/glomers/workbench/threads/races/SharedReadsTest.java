package glomers.workbench.threads.races;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls of the JDK that use a collection or an array, other than those of the object itself. */
class SharedReadsTest {
  @TempDir private Path directory;

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "String.join(\",\", names)",
        "String.valueOf(values)",
        "String.format(\"%s\", values)",
        "\"%s\".formatted(values)",
        "\"values: \" + values",
        "new StringBuilder().append(values)",
        "values.toString()",
        "values.hashCode()",
        "((Object) values).toString()",
        "((List<Long>) values).hashCode()",
        "((List<Long>) values).equals(List.of(1L))",
        "List.of(1L).equals(values)",
        "Objects.equals(List.of(1L), values)",
        "Objects.hash(values)",
        "Objects.toString(values)",
        "values.clone()",
        "Collections.max(values)",
        "Collections.min(values, Comparator.reverseOrder())",
        "Collections.frequency(values, 1L)",
        "Collections.disjoint(List.of(1L), values)",
        "Collections.indexOfSubList(List.of(1L), values)",
        "Collections.binarySearch(values, 1L)",
        "Collections.list(Collections.enumeration(values))",
        "new ArrayList<>(List.of(1L)).containsAll(values)",
        "new HashSet<>(List.of(1L)).removeAll(values)",
        "values.containsAll(List.of(1L))",
        "new PriorityQueue<>(values)",
        "new ArrayDeque<>(values)",
        "new ConcurrentLinkedQueue<>(values)",
        "new CopyOnWriteArrayList<>(values)",
        "java.util.stream.Stream.of(1L).anyMatch(values::contains)",
        "Arrays.asList(values.toArray())",
        "array.clone()",
        "Arrays.copyOf(array, 2)",
        "Arrays.copyOfRange(array, 0, 2)",
        "Arrays.toString(array)",
        "Arrays.hashCode(array)",
        "Arrays.equals(new long[2], array)",
        "Arrays.compareUnsigned(new long[2], array)",
        "Arrays.stream(array).sum()",
        "Arrays.binarySearch(array, 1)",
        "java.util.stream.LongStream.of(array).sum()",
        "copyOfArray()",
        "or(bits)",
        "other.intersects(bits)",
        "bits.clone()",
        "bits.cardinality()",
        "bits.stream().sum()",
      })
  void an_unlocked_read_is_seen(String read) throws Exception {
    assertThat(program("synchronized (this) { change(value); }", read).races(directory)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "new LinkedBlockingQueue<>(List.of(value)).drainTo(values)",
        "new LinkedBlockingQueue<>(List.of(value)).drainTo(values, 1)",
        "System.arraycopy(new long[] {value}, 0, array, 0, 1)",
        "Collections.addAll(values, value)",
        "Collections.rotate(values, 1)",
        "Collections.swap(values, 0, 0)",
        "Collections.copy(values, List.of(value))",
        "List.of(value).forEach(values::add)",
        "Arrays.fill(array, value)",
        "Arrays.sort(array)",
        "Arrays.setAll(array, i -> value)",
        "java.nio.LongBuffer.allocate(2).get(array)",
        "values.subList(0, 1).clear()",
      })
  void an_unlocked_change_is_seen(String change) throws Exception {
    assertThat(program(change + ";", "copy()").races(directory)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "System.err.printf(\"%s\", values)",
        "System.err.println(values)",
        "System.err.print(values)",
        "IO.println(values)",
        "IO.print(values)"
      })
  void printing_a_collection_reads_it(String call) throws Exception {
    String change = "synchronized (this) { change(value); } " + call + ";";
    assertThat(program(change, "copy()").races(directory)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"compare", "compareUnsigned"})
  void comparing_arrays_writes_nothing(String method) throws Exception {
    assertThat(program("Arrays." + method + "(array, array);", "copy()").races(directory))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"printf(\"%s\", array)", "println(array)"})
  void printing_an_array_reads_only_its_identity(String call) throws Exception {
    String change = "synchronized (this) { change(value); } System.err." + call + ";";
    assertThat(program(change, "copy()").races(directory)).isEmpty();
  }

  @Test
  void a_null_list_in_a_record_is_not_accessed() throws Exception {
    RacingProgram program =
        new RacingProgram(
            "record Gossip(List<Long> values) implements glomers.common.protocol.Body {}",
            "node.send(node.id(), new Gossip(null));",
            "return List.of();",
            "");
    assertThat(Races.find(program.rewritten(directory)).problem()).isEmpty();
  }

  private static RacingProgram program(String change, String read) {
    return new RacingProgram(
        """
        private final ArrayList<Long> values = new ArrayList<>(List.of(0L)); \
        private final List<String> names = new ArrayList<>(List.of("")); \
        private final long[] array = new long[2]; \
        private final BitSet bits = new BitSet(); private final BitSet other = new BitSet(); \
        private void change(long value) { values.add(value); names.add(""); array[0] = value; bits.set(1); } \
        private synchronized Object copy() { return List.copyOf(values) + "" + array[0] + array[1]; } \
        private Object or(BitSet bits) { BitSet all = new BitSet(); all.or(bits); return all; } \
        private long[] copyOfArray() { long[] copy = new long[2]; System.arraycopy(array, 0, copy, 0, 2); return copy; }\
        """,
        change,
        "Object all = " + read + "; return all == null ? List.of() : List.of(1L);",
        "");
  }
}
