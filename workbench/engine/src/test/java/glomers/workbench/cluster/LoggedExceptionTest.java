package glomers.workbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LoggedExceptionTest {
  @Test
  void many_exceptions_from_one_line_are_reconciled_in_linear_time() {
    LoggedException thrown =
        new LoggedException(
            "n0",
            OptionalLong.empty(),
            LoggedException.Source.THREAD,
            "",
            "Error",
            Optional.empty(),
            Optional.empty(),
            true,
            "");
    AtomicInteger reads = new AtomicInteger();
    List<LoggedException> all =
        new AbstractList<>() {
          @Override
          public LoggedException get(int index) {
            reads.incrementAndGet();
            return thrown;
          }

          @Override
          public int size() {
            return 1000;
          }
        };
    assertThat(LoggedException.reconciled(all)).hasSize(1000).noneMatch(LoggedException::ended);
    assertThat(reads).hasValueLessThan(10_000);
  }
}
