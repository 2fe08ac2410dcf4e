package glomers.workbench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.LogEntry;
import glomers.common.protocol.Body;
import glomers.workbench.cluster.LoggedException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The last {@code Caused by:} of a Java trace belongs to its exception. */
class JavaCausesTest {
  private static final String THREAD = "Exception in thread \"resend\" ";

  private static final String WRAPPER =
      """
      java.lang.RuntimeException
      \tat Node.resend(Node.java:10)
      """;

  private static final String CAUSE =
      """
      Caused by: java.lang.NullPointerException: no peer
      \tat java.base/java.util.Objects.requireNonNull(Objects.java:209)
      \tat Node.send(Node.java:30)
      \t... 1 more
      """;

  private static final String WORDS =
      "n0's thread threw RuntimeException at Node.java:10, caused by NullPointerException at"
          + " Node.java:30, and never ran again";

  @Test
  void the_search_for_a_cause_does_not_read_the_rest_of_the_log() {
    List<String> log = new ArrayList<>(WRAPPER.repeat(50).lines().toList());
    log.add(null); // reading this far throws

    assertThat(JavaTrace.read(log)).hasSize(1);
  }

  @Test
  void the_last_cause_is_named_with_its_line() {
    String middle = "Caused by: java.io.IOException\n\tat Node.write(Node.java:20)\n";
    assertThat(words(THREAD + WRAPPER + middle + CAUSE)).containsExactly(WORDS);
  }

  @Test
  void the_message_of_a_cause_may_have_several_lines() {
    assertThat(words(THREAD + WRAPPER + CAUSE.replace("no peer", "no peer\nerror code 11")))
        .containsExactly(WORDS);
  }

  @Test
  void the_programs_line_is_kept_if_only_a_cause_in_the_middle_has_one() {
    String library = "\tat java.base/java.util.concurrent.FutureTask.get(FutureTask.java:204)\n";
    String last = "Caused by: java.util.concurrent.TimeoutException\n" + library;
    assertThat(words(THREAD + "java.lang.RuntimeException\n" + library + CAUSE + last))
        .containsExactly(
            "n0's thread threw RuntimeException at Node.java:30, caused by TimeoutException, and"
                + " never ran again");
  }

  @Test
  void a_handler_that_our_library_logged_has_its_cause_too() {
    String entry = new LogEntry.HandlerFailed(new Body.Read(), "c1", null).heading() + "\n";
    assertThat(words(entry + WRAPPER + CAUSE))
        .singleElement()
        .asString()
        .endsWith(
            "RuntimeException at Node.java:10, caused by NullPointerException at Node.java:30");
  }

  @Test
  void a_callback_has_its_cause_unless_that_is_the_failure_of_its_rpc() {
    String callback = new LogEntry.CallbackFailed(null).heading() + "\n" + WRAPPER;
    String words = "n0's RPC callback threw RuntimeException at Node.java:10";
    assertThat(words(callback + "Caused by: glomers.common.node.RpcException: timeout\n"))
        .containsExactly(words);
    assertThat(words(callback + CAUSE))
        .containsExactly(words + ", caused by NullPointerException at Node.java:30");
  }

  @Test
  void the_cause_of_a_later_or_a_suppressed_exception_is_not_named() {
    String suppressed = "\tSuppressed: java.io.IOException\n" + CAUSE.replaceAll("(?m)^", "\t");
    for (String rest : List.of("I try again\n" + WRAPPER + CAUSE, WRAPPER + CAUSE, suppressed)) {
      assertThat(words(THREAD + WRAPPER + rest))
          .containsExactly(
              "n0's thread threw RuntimeException at Node.java:10, and never ran again");
    }
  }

  @Test
  void exceptions_are_alike_only_if_their_causes_are() {
    assertThat(likeness(CAUSE))
        .isEqualTo(likeness(CAUSE))
        .isNotEqualTo(likeness(CAUSE.replace("NullPointer", "Arithmetic")))
        .isNotEqualTo(likeness(CAUSE.replace("java:30", "java:31")))
        .isNotEqualTo(likeness(""));
  }

  @Test
  void the_line_is_found_below_a_message_of_several_lines() {
    String entry = new LogEntry.TimerFailed(false, null).heading() + "\n";
    assertThat(words(entry + WRAPPER.replace("Exception", "Exception: unclosed\n[\n\n ^")))
        .containsExactly("n0's timer task threw RuntimeException at Node.java:10");
  }

  @Test
  void an_exception_without_frames_does_not_get_the_line_of_another() {
    String entry = new LogEntry.TimerFailed(false, null).heading() + "\n";
    for (String rest : List.of(WRAPPER, CAUSE, entry + WRAPPER.replace("java.lang.", ""))) {
      assertThat(exceptions(entry + "java.lang.ArithmeticException\n" + rest).get(0).place())
          .isEmpty();
    }
  }

  @Test
  void names_may_have_letters_beyond_ascii() {
    String trace = "übung.Überlauf\n\tat übung.Lösung.zähle(Lösung.java:7)\n";
    for (String head : List.of(THREAD, new LogEntry.TimerFailed(false, null).heading() + "\n")) {
      assertThat(exceptions(head + trace + "Caused by: " + trace).get(0).words().locations())
          .hasToString("[Lösung.java:7, Lösung.java:7]");
    }
  }

  private static String likeness(String cause) {
    return exceptions(THREAD + WRAPPER + cause).get(0).likeness();
  }

  private static List<String> words(String log) {
    return exceptions(log).stream().map(it -> it.words().text()).toList();
  }

  private static List<LoggedException> exceptions(String log) {
    return DeadThreads.in(new Stderr(log.lines().toList()), "n0");
  }
}
