package glomers.workbench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What each language writes when a thread ends. */
class DeadThreadsTest {
  private static final String PYTHON =
      """
      Exception in thread Thread-1 (resend):
      Traceback (most recent call last):
        File "/home/me/node.py", line 7, in resend
          send(value)
      KeyError: 'n0'
      """;

  static Stream<Arguments> reports() {
    String thread = "n0's thread threw an exception";
    return Stream.of(
        Arguments.of(thread, PYTHON),
        Arguments.of(
            thread,
            PYTHON
                + """
                During handling of the above exception, another exception occurred:
                Traceback (most recent call last):
                  File "/home/me/node.py", line 9, in resend
                ValueError: no reply
                """),
        Arguments.of(
            "n0's task threw an exception",
            """
            future: <Task finished name='Task-2' coro=<spread() done> exception=KeyError('n0')>
            Traceback (most recent call last):
              File "/home/me/node.py", line 7, in spread
            KeyError: 'n0'
            """),
        Arguments.of(
            "n0's thread threw a panic",
            "thread 'resend' (4711) panicked at src/main.rs:10:5:\nindex out of bounds\n"));
  }

  @ParameterizedTest
  @MethodSource("reports")
  void a_report_is_quoted_without_the_rest_of_the_log(String what, String report) {
    assertThat(words("ready\n" + report + "stored 7\n    values: 1\n"))
        .containsExactly(
            what + ", and never ran again. From its STDERR:\n" + report.indent(2).stripTrailing());
  }

  @Test
  void code_that_throws_again_is_not_said_to_have_never_run_again() {
    assertThat(words(PYTHON + PYTHON))
        .hasSize(2)
        .allSatisfy(text -> assertThat(text).containsOnlyOnce("KeyError").doesNotContain("never"));
  }

  @Test
  void ten_times_as_many_exceptions_take_about_ten_times_as_many_looks_at_lines() {
    assertThat(looks(3000)).isLessThan(12 * looks(300));
  }

  private static long looks(int exceptions) {
    List<String> one = List.of("Exception in thread \"t\" java.lang.Error", "\tat A.b(A.java:1)");
    AtomicLong looks = new AtomicLong();
    List<String> log =
        new AbstractList<>() {
          @Override
          public String get(int index) {
            looks.incrementAndGet();
            return one.get(index % one.size());
          }

          @Override
          public int size() {
            return exceptions * one.size();
          }
        };
    assertThat(DeadThreads.in(new Stderr(log), "n0")).hasSize(exceptions);
    return looks.get();
  }

  @Test
  void in_java_it_needs_no_runtime_of_ours() {
    assertThat(
            words(
                """
                Exception in thread "resend" java.util.ConcurrentModificationException
                \tat java.base/java.util.HashMap$HashIterator.nextNode(HashMap.java:1597)
                \tat Main.resend(Main.java:30)
                """))
        .containsExactly(
            "n0's thread threw ConcurrentModificationException at Main.java:30, and never ran"
                + " again");
  }

  @Test
  void an_exception_that_the_program_caught_and_logged_ended_nothing() {
    assertThat(
            words(
                """
                ERROR:root:no reply from n1, I try again
                Traceback (most recent call last):
                  File "node.py", line 4, in resend
                TimeoutError: n1
                """))
        .isEmpty();
  }

  private static List<String> words(String log) {
    return DeadThreads.in(new Stderr(log.lines().toList()), "n0").stream()
        .map(it -> it.withQuote(it.words(), "").text())
        .toList();
  }
}
