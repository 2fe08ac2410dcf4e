package glomers.workbench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ShortLogTest {
  @Test
  void a_longer_log_takes_no_more_looks_at_lines() {
    assertThat(looks(100_000)).isEqualTo(looks(1000));
  }

  private static int looks(int lines) {
    AtomicInteger looks = new AtomicInteger();
    List<String> log =
        new AbstractList<>() {
          @Override
          public String get(int index) {
            looks.incrementAndGet();
            return "stored " + index;
          }

          @Override
          public int size() {
            return lines;
          }
        };
    assertThat(ShortLog.of(log).lines()).endsWith("stored " + (lines - 1));
    return looks.get();
  }
}
