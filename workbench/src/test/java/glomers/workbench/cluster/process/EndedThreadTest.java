package glomers.workbench.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.cluster.LoggedException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A thread's end stands in the log in the words of each language. */
class EndedThreadTest {
  @Test
  void in_python_the_innermost_line_of_the_program_is_named() {
    assertThat(
            words(
                """
                ready
                Exception in thread Thread-1 (resend):
                Traceback (most recent call last):
                  File "/usr/lib/python3.11/threading.py", line 1045, in _bootstrap_inner
                    self.run()
                  File "/home/me/my node.py", line 40, in resend
                    send(value)
                  File "/home/me/my node.py", line 12, in send
                    json.dumps(body)
                  File "/usr/lib/python3.11/json/__init__.py", line 231, in dumps
                    return _default_encoder.encode(obj)
                TypeError: Object of type set is not JSON serializable
                """))
        .containsExactly(
            "n0's thread threw TypeError (Object of type set is not JSON serializable) at my"
                + " node.py:12, and never ran again");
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
  void in_ruby_and_rust_too() {
    assertThat(
            words(
                """
                #<Thread:0x00007f1c node.rb:20 run> terminated with exception (report_on_exception is true):
                node.rb:22:in `block in resend': can't add a new key into hash during iteration (RuntimeError)
                \tfrom node.rb:21:in `each'
                thread 'resend' (4711) panicked at src/main.rs:10:5:
                index out of bounds
                thread '<unnamed>' panicked at 'no peer', src/main.rs:11:5
                """))
        .containsExactly(
            "n0's thread threw RuntimeError (can't add a new key into hash during iteration) at"
                + " node.rb:22, and never ran again",
            "n0's thread threw a panic (index out of bounds) at main.rs:10, and never ran again",
            "n0's thread threw a panic (no peer) at main.rs:11, and never ran again");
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
                Exception in thread Thread-1 (resend):
                """))
        .isEmpty();
  }

  private static List<String> words(String log) {
    return EndedThread.in(log.lines().toList(), "n0").stream().map(LoggedException::words).toList();
  }
}
