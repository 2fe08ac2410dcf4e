package glomers.workbench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.LogEntry;
import glomers.common.protocol.Body;
import glomers.workbench.cluster.LoggedException;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.exc.InvalidDefinitionException;

/** What the library reports in a simulation is what we read from the log of a process. */
class LibraryLogTest {
  static Stream<LogEntry.Failure> failures() {
    Throwable plain = at(7, new IllegalStateException("from n1: a\n  at home (b)\nc"));
    Throwable wrapped =
        at(8, new CompletionException(at(9, new Error(at(10, new ArithmeticException())))));
    return Stream.of(
        new LogEntry.HandlerFailed(new Body.Error(12, "a from b"), "c1", plain),
        new LogEntry.TimerFailed(true, plain),
        new LogEntry.TimerFailed(false, wrapped),
        new LogEntry.CallbackFailed(wrapped),
        new LogEntry.CallbackFailed(at(7, new OwnCompletion())),
        new LogEntry.CallbackFailed(at(7, new Error(at(7, new ArithmeticException())))),
        new LogEntry.ReplyUnreadable("n1", rejection()));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void a_process_and_a_simulation_report_the_same_exception(LogEntry.Failure failure) {
    LoggedException simulated = LoggedException.of("n0", failure);
    assertThat(LibraryLog.exceptions(failure.text().lines().toList(), "n0"))
        .singleElement()
        .usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes(".*reason")
        .isEqualTo(simulated);
    assertThat(LibraryLog.exceptions(("not " + failure.text()).lines().toList(), "n0")).isEmpty();
  }

  @Test
  void the_reason_is_quoted_only_if_no_line_of_the_program_shows_it() {
    assertThat(words(rejection())).endsWith("threw IllegalArgumentException (Gossip: no BitSet)");
    assertThat(words(at(7, rejection()))).endsWith("threw IllegalArgumentException at Node.java:7");
  }

  @Test
  void the_reason_for_a_rejected_record_is_quoted_beside_a_line_too() {
    Throwable cause = InvalidDefinitionException.from((JsonParser) null, "", (JavaType) null);
    assertThat(words(at(7, rejection().initCause(cause))))
        .contains("(Gossip: no BitSet) at Node.java:7");
  }

  @Test
  void causes_may_form_a_cycle() {
    Throwable outer = at(7, new IllegalStateException());
    outer.initCause(at(8, new Error(outer)));
    assertThat(words(outer)).endsWith("at Node.java:7, caused by Error at Node.java:8");
  }

  private static final class OwnCompletion extends CompletionException {
    private static final long serialVersionUID = 1L;
  }

  private static String words(Throwable thrown) {
    return LoggedException.of("n0", new LogEntry.CallbackFailed(thrown)).words().text();
  }

  private static Throwable rejection() {
    Throwable thrown = new IllegalArgumentException("Gossip: no BitSet");
    thrown.setStackTrace(new StackTraceElement[0]);
    return thrown;
  }

  private static Throwable at(int line, Throwable thrown) {
    thrown.setStackTrace(
        new StackTraceElement[] {
          new StackTraceElement("java.util.Objects", "requireNonNull", "Objects.java", 1),
          new StackTraceElement("Node", "handle", "Node.java", line)
        });
    return thrown;
  }
}
