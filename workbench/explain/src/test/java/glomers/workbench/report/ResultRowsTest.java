package glomers.workbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.network.Lateness;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultRowsTest {
  @ParameterizedTest
  @CsvSource({"9999, by 9999 ms", "10000, by at least 10000 ms", "25000, by at least 10000 ms"})
  void the_greatest_lateness_is_a_lower_bound_once_counting_has_stopped(long millis, String words) {
    Lateness lateness = new Lateness();
    lateness.add(0, TimeUnit.MILLISECONDS.toNanos(millis));
    assertThat(ResultRows.lateness(lateness)).contains(" ms late (the worst " + words + "). ");
  }
}
