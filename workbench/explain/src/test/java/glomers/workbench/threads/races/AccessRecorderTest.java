package glomers.workbench.threads.races;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AccessRecorderTest {
  @Test
  void the_scan_of_a_long_array_is_progress_but_not_if_a_task_repeats_it() {
    AtomicInteger steps = new AtomicInteger();
    AccessRecorder recorder = new AccessRecorder(List.of(), steps::incrementAndGet, false);
    boolean[] array = new boolean[5000];
    Runnable scan = () -> IntStream.range(4000, 5000).forEach(i -> recorder.element(array, i, 0));
    scan.run();
    scan.run();
    assertThat(steps).hasValue(1000);
    recorder.beginTask();
    scan.run();
    assertThat(steps).hasValue(2000);
  }
}
