package glomers.workbench.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.MemoryUsage;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapWatchTest {
  private final HeapWatch watch = new HeapWatch();

  @Test
  void the_third_collection_in_a_row_that_leaves_the_heap_full_raises_an_alarm() {
    double[] surviving = {0.99, 0.99, 0.9, 0.96, 0.96, 0.96, 0.96};
    assertThat(
            IntStream.range(0, surviving.length).filter(i -> watch.isAlarming(i + 1, surviving[i])))
        .containsExactly(5);
  }

  @Test
  void the_heap_can_be_full_while_the_survivor_space_is_empty() {
    Map<String, MemoryUsage> pools =
        Map.of(
            "Eden Space",
            new MemoryUsage(0, 204, 204, 204),
            "Survivor Space",
            new MemoryUsage(0, 0, 26, 26),
            "Tenured Gen",
            new MemoryUsage(0, 344, 344, 344));
    assertThat(HeapWatch.survivingShare(pools, 574)).isEqualTo(1.0);
  }

  @Test
  void time_without_a_collection_raises_no_alarm() {
    assertThat(IntStream.range(0, 1000).filter(poll -> watch.isAlarming(1, 0.99))).isEmpty();
  }
}
