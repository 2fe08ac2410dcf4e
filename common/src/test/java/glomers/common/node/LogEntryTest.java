package glomers.common.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LogEntryTest {
  static Stream<LogEntry> entries() {
    return Stream.of(
        new LogEntry.HandlerFailed("{\"type\":\"a from b\"}", "c1"),
        new LogEntry.TimerFailed(true),
        new LogEntry.TimerFailed(false),
        new LogEntry.CallbackFailed(),
        new LogEntry.ReplyUnreadable("n1"));
  }

  @ParameterizedTest
  @MethodSource("entries")
  void an_entry_is_read_as_it_was_written(LogEntry entry) {
    assertThat(LogEntry.parse(entry.text())).contains(entry);
    assertThat(LogEntry.parse("not " + entry.text())).isEmpty();
  }
}
