package glomers.workbench.loop;

import static org.assertj.core.api.Assertions.assertThat;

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
  void time_without_a_collection_raises_no_alarm() {
    assertThat(IntStream.range(0, 1000).filter(poll -> watch.isAlarming(1, 0.99))).isEmpty();
  }
}
