package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Finding;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.journal.Journal;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that writes to a client that is gone is not heard any more, as in Maelstrom. */
class SilencedNodesTest {
  private static final Duration TOO_LATE = Duration.ofSeconds(6);

  /** It is broadcast to n0 first, and acknowledged too late. */
  private static final Broadcast SLOW = new Broadcast(0);

  private final List<String> unread = new ArrayList<>();
  private boolean again; // whether nodes send values again until they are acknowledged

  @Test
  void a_late_answer_to_a_broadcast_silences_the_node_towards_clients_and_nodes() {
    Outcome outcome =
        run(
            SLOW,
            broadcast(0, 0),
            broadcast(5.5, 1),
            broadcast(7, 2),
            ScheduledOperation.read(Scenario.seconds(13), "n1"));
    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(outcome.findings())
        .extracting(Finding::kind)
        .startsWith("late-answer", "silenced")
        .doesNotContain("no-answer");
    assertThat(outcome.reason().orElseThrow().message())
        .startsWith("n0 answered the request {\"type\":\"broadcast\",")
        .contains("\"message\":0,\"msg_id\":1} after 6.0 s, but client c")
        .endsWith(
            "had already timed out and disconnected. Like Maelstrom, the workbench then ignores all"
                + " further messages from n0. Answer each request right away, and only once");
    assertThat(outcome.stats().byFunction().get("broadcast").ok()).isEqualTo(1);
    assertThat(unread).contains("n0 -> n1 {\"type\":\"broadcast\",\"message\":2}");
  }

  @Test
  void a_late_answer_is_harmless_until_the_worker_begins_its_next_operation() {
    Outcome outcome = run(SLOW, broadcast(0, 0), broadcast(6.5, 1), broadcast(7, 2));
    assertThat(outcome.findings()).extracting(Finding::kind).containsExactly("late-answer");
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
  }

  @Test
  void a_late_answer_to_a_read_is_harmless_because_its_client_stays() {
    Outcome outcome =
        run(new Read(), ScheduledOperation.read(0, "n0"), broadcast(5.5, 1), broadcast(7, 2));
    assertThat(outcome.findings()).extracting(Finding::kind).contains("late-answer");
    assertThat(outcome.findings()).extracting(Finding::kind).doesNotContain("silenced");
    assertThat(outcome.stats().byFunction().get("broadcast").ok()).isEqualTo(2);
  }

  @Test
  void a_node_is_not_to_blame_if_it_got_the_request_too_late() {
    // The request to n1 waits behind the value from n0, which takes 6 s.
    List<ScheduledOperation> operations =
        List.of(
            broadcast(0, 1),
            ScheduledOperation.broadcast(Scenario.seconds(0.1), "n1", 2),
            ScheduledOperation.broadcast(Scenario.seconds(5.5), "n1", 3));
    ScheduledFault slow = new ScheduledFault(0, Scenario.seconds(8), Fault.slow());
    Outcome outcome = run(SLOW, Schedule.of(operations, List.of(slow)));
    assertThat(outcome.stats().byFunction().get("broadcast").info()).isEqualTo(1);
    assertThat(outcome.findings()).isEmpty();
  }

  @Test
  void who_sends_again_to_a_silenced_node_is_not_accused() {
    again = true;
    Outcome outcome =
        run(
            SLOW,
            broadcast(0, 0),
            broadcast(5.5, 1),
            ScheduledOperation.broadcast(Scenario.seconds(8), "n1", 2),
            ScheduledOperation.broadcast(Scenario.seconds(9), "n1", 3));
    assertThat(outcome.quiescence().orElseThrow().repeated()).isPresent();
    assertThat(outcome.findings())
        .extracting(Finding::kind)
        .contains("silenced")
        .doesNotContain("not-quiet");
  }

  private static ScheduledOperation broadcast(double seconds, long value) {
    return ScheduledOperation.broadcast(Scenario.seconds(seconds), "n0", value);
  }

  private Outcome run(Body slow, ScheduledOperation... operations) {
    return run(slow, Schedule.of(Arrays.asList(operations), List.of()));
  }

  private Outcome run(Body slow, Schedule schedule) {
    Journal journal =
        entry ->
            entry
                .lostBy()
                .filter(Journal.UNREAD_OUTPUT::equals)
                .ifPresent(by -> unread.add(entry.packet().text()));
    Scenario scenario =
        ScenarioBuilder.of(Challenge.NONE)
            .nodes(2)
            .seconds(14)
            .latency(schedule.scheduledFaults().isEmpty() ? 0 : 600)
            .schedule(schedule)
            .build();
    return Simulation.run(
        scenario, () -> new Slow(slow, again), List.of(), operation -> {}, journal);
  }

  /** Sends each value to its peers, and answers the first request with some body too late. */
  private static final class Slow extends SendsOnce {
    private final Body slow;
    private final boolean again;
    private boolean wasSlow;

    Slow(Body slow, boolean again) {
      this.slow = slow;
      this.again = again;
    }

    @Override
    protected void send(String peer, Broadcast value) {
      if (again) {
        node.rpc(peer, value, BroadcastOk.class, Duration.ofMillis(500))
            .whenComplete((ok, timeout) -> {
              if (timeout != null) {
                send(peer, value);
              }
            });
      } else {
        node.send(peer, value);
      }
    }

    @Override
    protected void reply(Request<?> request, Body answer) {
      boolean isSlow = !isFromPeer(request) && request.body().equals(slow) && !wasSlow;
      wasSlow |= isSlow;
      node.runLater(isSlow ? TOO_LATE : Duration.ZERO, () -> node.reply(request, answer));
    }
  }
}
