package glomers.workbench.checker;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.history.Operation;
import glomers.workbench.history.Operation.Type;
import glomers.workbench.history.ReadRecorder;
import glomers.workbench.history.ReadSnapshot;
import glomers.workbench.network.Crashes;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AnomaliesTest {
  private static final long SECOND = 1_000_000_000;

  private final List<Operation> history = new ArrayList<>();
  private final ReadRecorder readings = new ReadRecorder();
  private final List<String> listener = new ArrayList<>();
  private final List<InjectedFault> crashes = new ArrayList<>();
  private long finalReads = Long.MAX_VALUE;

  @Test
  void a_forgotten_value_is_reported_with_both_reads_and_the_number_of_others() {
    broadcast(1, 2, 3);
    read(1, 2, 3); // begins at 3 s
    read(1, 3);
    read(2);
    read(1, 2, 3);
    assertThat(find())
        .containsExactly(
            "forgotten-value: n0 showed value 2 in the read at 3.000 s, but not in the read at"
                + " 5.000 s",
            "forgotten-value: n0 showed value 1 in the read at 3.000 s, but not in the read at"
                + " 7.000 s. 1 other value also disappeared");
  }

  @Test
  void a_node_may_lack_after_a_crash_what_it_showed_before_and_no_more() {
    broadcast(1, 2);
    read(1); // begins at 2 s
    Fault crash = Fault.stop(CrashKind.CRASH, List.of("n0"), 0);
    crashes.add(new InjectedFault(crash, 1, 3 * SECOND, crash.effect()));
    read(2); // begins at 4 s
    read();
    assertThat(find())
        .containsExactly(
            "forgotten-value: n0 showed value 2 in the read at 4.000 s, but not in the read at"
                + " 6.000 s");
  }

  @Test
  void a_read_with_duplicates_is_reported_once() {
    broadcast(1, 2);
    read(1, 1, 2, 2, 2);
    read(1, 2);
    assertThat(find())
        .containsExactly(
            "duplicate-in-read: in the read at 2.000 s, n0 showed value 1 more than once");
  }

  @Test
  void as_many_zeros_as_values_are_no_duplicates() {
    broadcast(7, 9);
    read(0, 0, 7, 9);
    assertThat(find())
        .hasSize(2)
        .allMatch(text -> text.contains(", n0 showed 2 zeros followed by 2 values. Perhaps"));
  }

  @Test
  void later_reads_tell_whether_the_value_0_is_there_twice_or_follows_a_zero() {
    broadcast(0);
    read(0, 0);
    broadcast(1);
    read(0, 0, 0, 1);
    assertThat(find()).first().asString().contains("length n instead of capacity n");
  }

  @Test
  void a_read_with_another_value_twice_has_ordinary_duplicates() {
    broadcast(0, 1);
    read(0, 0, 1, 1);
    assertThat(find()).singleElement().asString().contains("n0 showed value 0 more than once");
  }

  @Test
  void zeros_are_not_blamed_if_the_longest_read_does_not_begin_with_enough_of_them() {
    broadcast(0, 1, 2, 3);
    read(0, 0, 1, 2);
    read(0, 0, 1, 2, 3);
    assertThat(find()).hasSize(2).allMatch(text -> text.contains("showed value 0 more than once"));
  }

  @Test
  void a_shorter_read_after_the_longest_does_not_decide_whether_zeros_are_blamed() {
    broadcast(0, 1, 2, 3);
    read(0, 0, 1, 2, 3);
    read(0, 0, 1, 2);
    assertThat(find()).isNotEmpty().noneMatch(text -> text.contains("followed by"));
  }

  @Test
  void zeros_are_not_blamed_unless_they_fill_the_first_half() {
    broadcast(7, 8, 9);
    read(0, 7, 8, 9);
    assertThat(find()).singleElement().asString().contains("value 0");
  }

  @Test
  void zeros_do_not_explain_another_unexpected_value() {
    broadcast(0);
    read(0, 7);
    assertThat(find()).singleElement().asString().contains("value 7");
  }

  @Test
  void a_zero_that_is_there_twice_is_a_duplicate() {
    broadcast(0);
    read(0, 0);
    assertThat(find()).singleElement().asString().contains("n0 showed value 0 more than once");
  }

  @Test
  void one_zero_before_one_value_is_as_many_zeros_as_values_if_nobody_broadcast_it() {
    broadcast(7);
    read(0, 7);
    assertThat(find())
        .singleElement()
        .asString()
        .startsWith("unexpected-value: in the read at ")
        .contains(" s, n0 showed 1 zero followed by 1 value. Perhaps");
  }

  @Test
  void values_that_were_never_broadcast_are_reported_at_their_first_read() {
    broadcast(1);
    read((1L << 24) - 1);
    read(1);
    read((1L << 24) - 1);
    assertThat(find())
        .containsExactly(
            "unexpected-value: in the read at 1.000 s, n0 showed value 16777215, which nobody had"
                + " broadcast",
            "forgotten-value: n0 showed value 16777215 in the read at 1.000 s, but not in the read"
                + " at 3.000 s",
            "forgotten-value: n0 showed value 1 in the read at 3.000 s, but not in the read at"
                + " 5.000 s");
  }

  /** As many reads and values as in a long test. It would not end if each value were reported. */
  @Test
  void a_node_whose_reads_alternate_between_two_halves_is_reported_for_each_read() {
    long count = 10_000;
    broadcast(LongStream.range(0, count).toArray());
    long[] even = LongStream.range(0, count).filter(i -> i % 2 == 0).toArray();
    long[] odd = LongStream.range(0, count).filter(i -> i % 2 == 1).toArray();
    for (int i = 0; i < 1_000; i++) {
      read(i % 2 == 0 ? even : odd);
    }
    assertThat(find()).hasSize(999).allMatch(text -> text.startsWith("forgotten-value: n0 "));
    assertThat(listener.get(0)).contains(". 4999 other values also disappeared");
  }

  @Test
  void a_value_that_is_no_whole_number_is_reported() {
    broadcast(1);
    read(0, new ReadRecorder().add(List.of("1")));
    assertThat(find())
        .containsExactly(
            "unexpected-value: in the read at 1.000 s, n0 showed \"1\", which nobody had broadcast"
                + " (values must be whole numbers)");
  }

  @Test
  void nodes_whose_final_reads_differ_are_reported_with_what_they_lack() {
    broadcast(1, 2, 3, 4, 5, 6, 7);
    read(2, new ReadRecorder().add(List.of())); // n2 answers no final read
    finalReads = 9 * SECOND;
    read(0, new ReadRecorder().add(List.of(1L, 2L, 3L, 4L, 5L, 6L)));
    read(1, new ReadRecorder().add(List.of(7L)));
    assertThat(find())
        .containsExactly(
            "not-everywhere: in the read at 9.000 s, n0 lacked values that other nodes had at the"
                + " end: [7]",
            "not-everywhere: in the read at 9.000 s, n1 lacked values that other nodes had at the"
                + " end: [1, 2, 3, 4, 5, 6]");
  }

  private List<String> find() {
    Anomalies.find(
        history,
        process -> "n" + process,
        finalReads,
        new Crashes(crashes),
        finding -> listener.add(finding.what() + ": " + finding.message()));
    return listener;
  }

  private void broadcast(long... values) {
    for (long value : values) {
      add(0, Type.INVOKE, Operation.BROADCAST, Optional.of(value));
    }
  }

  private void read(long... shown) {
    read(0, readings.add(LongStream.of(shown).boxed().toList()));
  }

  private void read(int process, ReadSnapshot shown) {
    add(process, Type.INVOKE, Operation.READ, Optional.empty());
    add(process, Type.OK, Operation.READ, Optional.of(shown));
  }

  private void add(int process, Type type, String function, Optional<Object> value) {
    long index = history.size();
    // The final reads take no time, as in a simulation without latency.
    long time = Math.min(index * SECOND, finalReads);
    history.add(new Operation(index, time, process, type, function, value, Optional.empty()));
  }
}
