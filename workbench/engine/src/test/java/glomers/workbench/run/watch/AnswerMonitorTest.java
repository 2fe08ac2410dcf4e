package glomers.workbench.run.watch;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.cluster.Silence;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Findings;
import glomers.workbench.finding.Located;
import glomers.workbench.history.Operation;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Lateness;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerMonitorTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long BEGAN = 3 * SECOND;

  private final Findings findings = new Findings();
  private final Lateness lateness = new Lateness();
  private long now;
  private boolean disrupted;
  private final AnswerMonitor watch =
      new AnswerMonitor(
          () -> now,
          time -> disrupted,
          findings,
          packet -> {},
          lateness,
          new SilencedNodes(5 * SECOND, findings));

  @Test
  void a_silent_node_is_reported_with_its_first_unanswered_request_and_its_last_output() {
    watch.missing(read(1), BEGAN + SECOND);
    watch.missing(read(2), BEGAN + 2 * SECOND);
    assertThat(watch.silent()).containsExactly("n0");
    watch.report(BEGAN, node -> silence("Its last words."), List.of());
    assertThat(texts())
        .containsExactly(
            "no-answer: n0 answered 0 of 2 requests within 5 s. The first unanswered request was"
                + " {\"type\":\"read\",\"msg_id\":1}, at 1.000 s. Its last words.");
  }

  @Test
  void a_run_that_ends_at_the_first_missing_reply_has_no_count() {
    watch.whenMissing(() -> {});
    watch.inTime(read(2), BEGAN);
    watch.missing(read(1), BEGAN);
    watch.report(BEGAN, node -> silence(""), List.of());
    assertThat(texts().get(0)).startsWith("no-answer: n0 did not answer every request within 5 s.");
  }

  @Test
  void a_node_whose_request_may_still_be_in_flight_is_not_said_to_ignore_it() {
    watch.missing(read(1), BEGAN);
    lateness.add(BEGAN, BEGAN + 9 * SECOND);
    watch.report(BEGAN, node -> silence("It reads, and does not answer."), List.of());
    assertThat(texts())
        .singleElement()
        .asString()
        .endsWith(
            "0.000 s. The workbench delivered messages up to 9000 ms late, so the node may not have"
                + " received the request.");
  }

  @Test
  void a_node_that_answers_a_later_request_is_not_silent_but_its_log_may_say_why_it_failed() {
    watch.missing(read(1), BEGAN);
    watch.inTime(read(2), BEGAN);
    assertThat(watch.silent()).isEmpty();
    watch.report(BEGAN, node -> silence("Its last words."), List.of());
    assertThat(texts()).hasSize(1);
    assertThat(texts().get(0))
        .startsWith("no-answer: n0 answered 1 of 2 requests within 5 s")
        .endsWith(" Its last words.");
  }

  @Test
  void an_answer_that_is_missing_when_the_nodes_are_examined_does_not_count() {
    watch.missing(read(1), BEGAN + SECOND);
    watch.end();
    watch.missing(read(2), BEGAN + 2 * SECOND);
    watch.report(BEGAN, node -> silence(""), List.of());
    assertThat(texts()).singleElement().asString().startsWith("no-answer: n0 answered 0 of 1 ");
  }

  @Test
  void a_late_reply_is_reported_with_its_time_and_is_not_missing() {
    watch.missing(read(1), BEGAN);
    now = BEGAN + 6 * SECOND;
    watch.late(read(1), answer(1), BEGAN, false);
    assertThat(watch.silent()).isEmpty();
    watch.report(BEGAN, node -> silence(""), List.of());
    assertThat(texts())
        .containsExactly(
            "late-answer: n0 took 6.0 s to answer {\"type\":\"read\",\"msg_id\":1} (clients time"
                + " out after 5 s)");
  }

  @Test
  void replies_to_requests_during_a_fault_count_neither_as_missing_nor_as_late() {
    disrupted = true;
    watch.missing(read(1), BEGAN);
    now = BEGAN + 6 * SECOND;
    watch.late(read(1), answer(1), BEGAN, false);
    watch.missing(read(2), BEGAN);
    watch.again(answer(1), false);
    watch.report(BEGAN, node -> silence(""), List.of());
    assertThat(watch.silent()).isEmpty();
    assertThat(texts()).isEmpty();
  }

  @Test
  void a_node_that_was_started_again_owes_no_reply_to_earlier_requests() {
    disrupted = true;
    watch.missing(read(1), BEGAN);
    watch.restarted("n0", BEGAN + 6 * SECOND);
    watch.missing(read(2), BEGAN + 2 * SECOND);
    assertThat(watch.excused()).isEmpty();
    watch.missing(read(3), BEGAN + 7 * SECOND);
    assertThat(watch.excused()).containsKey("n0");
  }

  @Test
  void a_machine_that_was_never_late_is_not_blamed_for_a_reply_at_the_timeout() {
    watch.missing(read(1), BEGAN);
    now = BEGAN + 5 * SECOND;
    watch.late(read(1), answer(1), BEGAN, false);

    assertThat(texts()).singleElement().asString().startsWith("late-answer: ");
  }

  @Test
  void a_late_reply_that_the_machine_may_have_delayed_is_not_held_against_the_node() {
    lateness.add(BEGAN, BEGAN + 11 * SECOND / 10);
    watch.missing(read(1), BEGAN);
    now = BEGAN + 6 * SECOND;
    watch.late(read(1), answer(1), BEGAN, true);
    assertThat(texts())
        .containsExactly(
            "busy-machine: n0 took 6.0 s to answer {\"type\":\"read\",\"msg_id\":1} (clients time"
                + " out after 5 s). However, the workbench delivered messages up to 1100 ms late,"
                + " so the node may not be to blame");
    watch.missing(read(2), BEGAN);
    now += SECOND;
    watch.late(read(2), answer(2), BEGAN, true);
    assertThat(texts())
        .extracting(text -> text.split(":", 2)[0])
        .endsWith("late-answer", "silenced");
  }

  @Test
  void one_stall_does_not_excuse_the_rest_of_a_run() {
    lateness.add(0, 9 * SECOND);
    watch.missing(read(1), 10 * SECOND);
    watch.missing(read(2), 10 * SECOND);
    now = 16 * SECOND;
    watch.late(read(1), answer(1), 10 * SECOND, false);
    watch.report(BEGAN, node -> silence("Its last words."), List.of());
    assertThat(findings.list())
        .extracting(Finding::what)
        .containsExactly(FindingKind.LATE_ANSWER, FindingKind.NO_ANSWER);
    assertThat(findings.list()).noneMatch(one -> lateness.deliveries().explain(one.excuse()));
  }

  @Test
  void nothing_is_guessed_if_only_a_repeated_value_got_no_reply() {
    assertThat(afterBroadcasts(7, 7))
        .endsWith("0.000 s. Only broadcasts of duplicate values went unanswered. Its last words.");
  }

  @ParameterizedTest
  @CsvSource({"7, ONLY_LOCATION, false", "8, ONLY_LOCATION, true", "7, PLAIN, true"})
  void no_idle_thread_is_blamed_if_only_a_repeated_value_got_no_reply(
      long second, Silence.Form form, boolean namesLine) {
    Silence silence =
        new Silence(
            Located.of("See main.go:31."),
            form,
            "",
            Located.EMPTY,
            Excuse.NEVER,
            Optional.empty(),
            Optional.of(Located.of("is at main.go:31")));
    assertThat(afterBroadcasts(7, second, silence).contains("main.go:31")).isEqualTo(namesLine);
  }

  @Test
  void the_guess_stays_if_a_new_value_got_no_reply() {
    assertThat(afterBroadcasts(7, 8)).endsWith("0.000 s. Perhaps it waits. Its last words.");
  }

  @Test
  void the_numbers_say_that_they_leave_out_requests_during_a_fault() {
    watch.missing(read(1), BEGAN);
    disrupted = true;
    watch.inTime(read(2), BEGAN);
    watch.report(BEGAN, node -> silence(""), List.of());
    assertThat(texts())
        .singleElement()
        .asString()
        .contains("0 of 1 requests within 5 s (not counting requests that overlapped a fault");
  }

  /** The finding about a node that replied only to the first of two broadcasts. */
  private String afterBroadcasts(long first, long second) {
    return afterBroadcasts(
        first,
        second,
        new Silence("Perhaps it waits.", Located.of("Its last words."), Excuse.NOTICEABLE));
  }

  private String afterBroadcasts(long first, long second, Silence silence) {
    List<Operation> history =
        List.of(
            broadcast(Operation.Type.INVOKE, first, Optional.empty()),
            broadcast(Operation.Type.OK, first, Optional.empty()),
            broadcast(Operation.Type.INVOKE, second, Optional.empty()),
            broadcast(Operation.Type.INFO, second, Optional.of(Operation.NO_ANSWER)));
    watch.missing(Packet.of(Message.request("c1", "n0", 2, new Body.Broadcast(second))), BEGAN);
    watch.report(BEGAN, node -> silence, history);
    return String.join("\n", texts());
  }

  private static Operation broadcast(Operation.Type type, long value, Optional<Object> error) {
    return new Operation(0, 0, 0, type, Operation.BROADCAST, Optional.of(value), error);
  }

  private List<String> texts() {
    return findings.list().stream().map(one -> one.kind() + ": " + one.message()).toList();
  }

  private static Silence silence(String lastWords) {
    return new Silence("", Located.of(lastWords), Excuse.NOTICEABLE);
  }

  private static Packet read(long msgId) {
    return Packet.of(Message.request("c1", "n0", msgId, new Body.Read()));
  }

  private static Packet answer(long msgId) {
    return Packet.of(Message.reply("n0", "c1", msgId, new Body.ReadOk(List.of())));
  }
}
