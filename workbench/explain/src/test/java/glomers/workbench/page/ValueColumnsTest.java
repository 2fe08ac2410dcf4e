package glomers.workbench.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.SetFull;
import glomers.workbench.history.History;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ValueColumnsTest {
  /** So many nodes that there is room for two columns of values. */
  private static final List<String> NODES = Collections.nCopies(125_000, "n0");

  @Test
  void the_worst_stale_value_is_among_those_that_a_page_of_many_values_shows() throws Exception {
    AtomicLong now = new AtomicLong();
    History history = new History(() -> now.getAndAdd(2_000_000), operation -> {});
    List<Long> values = LongStream.range(0, 9).boxed().toList();
    for (long value : values) {
      history.invoked(0, "broadcast", Optional.of(value));
      history.acknowledged(0, value);
    }
    List<Long> allButOne = values.stream().filter(value -> value != 7).toList();
    for (List<Long> shown : List.of(allButOne, values)) {
      history.invoked(0, "read", Optional.empty());
      history.read(0, "n0", shown);
    }
    assertThat(SetFull.check(history.operations()).stale()).containsExactly(7L);
    assertThat(ValueColumns.of(history.operations(), Optional.empty(), NODES))
        .extractingByKey("value")
        .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.LIST)
        .contains(0L, 7L)
        .hasSizeLessThan(5);
  }
}
