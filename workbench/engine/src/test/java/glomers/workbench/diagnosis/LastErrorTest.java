package glomers.workbench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Whether a log ends with an error. In the logs, ~ ends a line, TRACE is a trace of Python, and
 * WRAPPER is a Java exception with its trace.
 */
class LastErrorTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "TRACE~KeyboardInterrupt",
        "TRACE~asyncio.exceptions.CancelledError~~During handling of the above exception, another exception occurred:~~TRACE~KeyboardInterrupt",
        "TRACE~KeyboardInterrupt~Exception ignored in: <transport>~TRACE~RuntimeError: Event loop is closed",
        "Exception ignored in: <module 'threading'>~TRACE~KeyboardInterrupt: ",
        "Exception in thread Thread-1 (send):~TRACE~BrokenPipeError: [Errno 32] Broken pipe",
        "ERROR:root:could not read~TRACE~EOFError: EOF when reading a line",
        "TRACE~json.decoder.JSONDecodeError: Expecting value: line 1 column 1 (char 0)",
        "TRACE~asyncio.exceptions.IncompleteReadError: 0 bytes read on a total of undefined",
        "java.lang.InterruptedException: sleep interrupted~\tat A.b(A.java:3)",
        "TRACE~ValueError: I/O operation on closed file.",
        "java.lang.IllegalStateException: no input~\tat A.b(A.java:3)~Caused by: java.io.IOException: Stream closed",
        "Exception in thread \"main\" java.util.NoSuchElementException: No line found~\tat A.b(A.java:3)",
        "thread 'main' panicked at src/main.rs:9:5:~failed printing to stdout: Broken pipe (os error 32)",
        "panic: EOF~~goroutine 1 [running]:~main.main()~\t/src/main.go:9 +0x1",
        "Error: write EPIPE~    at send (/src/node.js:4:2)"
      })
  void what_ctrl_c_causes_is_no_error_and_hides_none(String log) {
    assertThat(error("ready~" + log)).isEmpty();
    assertThat(error("TRACE~KeyError: 7~" + log).orElseThrow().quote()).endsWith("KeyError: 7");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "TRACE~_queue.Empty",
        "TRACE~EOFError: Ran out of input",
        "    |   File \"node.py\", line 3, in add~    | KeyError: 7~    +---------",
        "2026/01/02 10:00:00 No handler for {\"body\":{}}",
        "panic: send on closed channel",
        "connection closed~panic: unexpected EOF"
      })
  void these_are_errors(String log) {
    assertThat(error(log)).isPresent();
  }

  @Test
  void nothing_after_an_interrupt_is_an_error_however_much_follows() {
    String stop = "TRACE~KeyboardInterrupt" + "~RuntimeError: stopped".repeat(25);
    assertThat(error(stop)).isEmpty();
    assertThat(error("TRACE~KeyError: 7~" + stop).orElseThrow().quote()).endsWith("KeyError: 7");
  }

  @Test
  void a_long_chain_that_ends_in_an_interrupt_hides_no_error() {
    String link =
        "~TRACE~asyncio.exceptions.CancelledError~During handling of the above exception, another exception occurred:";
    String log = "TRACE~KeyError: 7" + link.repeat(60) + "~TRACE~KeyboardInterrupt";
    assertThat(error(log).orElseThrow().quote()).endsWith("KeyError: 7");
  }

  @Test
  void a_panic_is_found_above_a_long_dump_of_goroutines() {
    String goroutine = "~~goroutine 7 [select]:~main.resend()~\t/src/main.go:9 +0x1";
    assertThat(error("panic: no peer" + goroutine.repeat(20_000)).orElseThrow().quote())
        .isEqualTo("panic: no peer\n  /src/main.go:9 +0x1");
  }

  @Test
  void a_last_cause_without_a_place_is_not_quoted_with_the_place_of_another() {
    String log =
        "WRAPPER" + "~Caused by: a.Late~ at A.c(A.java:8)".repeat(2) + "~Caused by: a.Lost";
    assertThat(error(log).orElseThrow().quote()).endsWith("A.java:3)\n  ...\n  Caused by: a.Lost");
  }

  @Test
  void an_error_in_a_group_is_quoted_with_the_programs_line_instead_of_a_librarys() {
    String log =
        """
            |   File "/src/node.py", line 3, in send
            |     json.dumps(seen)
            |   File "/usr/lib/python3.11/json/encoder.py", line 180, in default
            |     raise TypeError(text)
            | TypeError: a set is not JSON serializable
            +---------
        """;
    LastError error = error(log).orElseThrow();
    assertThat(error.quote()).contains("line 3", "not JSON serializable").doesNotContain("encoder");
    assertThat(error(log.replace("line 3", "line 4")).orElseThrow().fingerprint())
        .isNotEqualTo(error.fingerprint());
  }

  @Test
  void a_closed_stream_long_before_the_end_hides_no_error() {
    assertThat(error("stream closed" + "~works".repeat(20) + "~TRACE~KeyError: 7")).isPresent();
  }

  @Test
  void a_handled_error_without_a_usual_name_does_not_displace_the_last_words_of_a_dead_node() {
    assertThat(
            LastWords.of(
                stderr("TRACE~_queue.Empty" + "~works".repeat(6) + "~giving up"), Optional.empty()))
        .endsWith("giving up");
  }

  @Test
  void an_error_is_not_the_end_if_the_node_went_on_sending() {
    assertThat(error("TRACE~KeyError: 7" + "~Sent {}".repeat(20))).isEmpty();
    assertThat(error("TRACE~KeyError: 7" + "~Received {}".repeat(20))).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          true  | a~TRACE~KeyError: 'n1' | b~TRACE~KeyError: 'n20'
          false | TRACE~KeyError: 1      | TRACE~IndexError: 1
          false | TRACE~KeyError: 1      | TRACE~  File "node.py", line 8, in add~KeyError: 1
          true  | java.lang.Error: 1~ at A.b(A.java:3) | java.lang.Error: 2~ at A.b(A.java:3)~bye
          false | java.lang.Error: 1~ at A.b(A.java:3) | java.lang.Error: 1~ at A.b(A.java:4)
          true  | WRAPPER~Caused by: java.lang.Error: 1~ at A.c(A.java:8) | WRAPPER~Caused by: java.lang.Error: 2~ at A.c(A.java:8)
          false | WRAPPER~Caused by: java.lang.Error: 1~ at A.c(A.java:8) | WRAPPER~Caused by: java.lang.Error: 1~ at A.c(A.java:9)
          false | WRAPPER~Caused by: a.Late~ at A.c(A.java:8) | WRAPPER~Caused by: a.Lost~ at A.c(A.java:8)
          false | WRAPPER~Caused by: a.Late~ at A.c(A.java:8) | WRAPPER
          true  | WRAPPER~Caused by: a.Late: 538c3591-8c3a-48c7-877b-b443d11b091a | WRAPPER~Caused by: a.Late: f0e1d2c3-0000-4aaa-9bbb-0123456789ab
          false | WRAPPER~Caused by: a.Late: bad | WRAPPER~Caused by: a.Late: dead
          false | WRAPPER~Caused by: WRAPPER~Caused by: a.Late | WRAPPER~Caused by: WRAPPER~Caused by: a.Lost
          true  | WRAPPER~[retry] handled: a.Late~ at A.d(A.java:5)~Caused by: a.Lost | WRAPPER
          true  | panic: index 3~main.f()~ main.go:7 +0x1a | panic: index 12~main.f()~ main.go:7 +0x2b
          false | TypeError: a~    at b (/src/node:3:2) | TypeError: a~    at b (/src/node:4:2)
          false | thread 'a' panicked at a.rs:9:5:~no peer | thread 'a' panicked at a.rs:9:5:~no value
          """)
  void errors_are_alike_if_they_differ_only_in_numbers_and_names(
      boolean isAlike, String one, String other) {
    assertThat(
            error(one).orElseThrow().fingerprint().equals(error(other).orElseThrow().fingerprint()))
        .isEqualTo(isAlike);
  }

  private static Optional<LastError> error(String log) {
    return LastError.of(stderr(log));
  }

  private static Stderr stderr(String log) {
    String trace =
        "Traceback (most recent call last):~  File \"node.py\", line 7, in main~    run()";
    String wrapper = "java.lang.RuntimeException: failed~ at A.b(A.java:3)";
    String text = log.replace("TRACE", trace).replace("WRAPPER", wrapper);
    return Stderr.of(text.replace('~', '\n').lines().toList());
  }
}
