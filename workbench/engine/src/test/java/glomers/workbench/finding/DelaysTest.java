package glomers.workbench.finding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DelaysTest {
  /** The one delay lasts from second 10 to second 12. */
  @ParameterizedTest
  @CsvSource({
    "2, 9, 14, true",
    "3, 9, 14, false",
    "1, 5, 11, true",
    "1, 11, 16, true",
    "1, 4, 9, false",
    "1, 13, 18, false",
    "0, 13, 18, true"
  })
  void a_delay_explains_a_finding_if_it_was_long_enough_and_at_that_time(
      long seconds, long from, long to, boolean explains) {
    Delays delays = new Delays();
    delays.add(nanos(10), nanos(12));
    assertThat(delays.explain(new Excuse(nanos(seconds), nanos(from), nanos(to))))
        .isEqualTo(explains);
  }

  private static long nanos(long seconds) {
    return TimeUnit.SECONDS.toNanos(seconds);
  }
}
