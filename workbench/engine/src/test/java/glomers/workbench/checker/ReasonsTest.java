package glomers.workbench.checker;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.history.Failures;
import glomers.workbench.history.History;
import glomers.workbench.history.Operation;
import glomers.workbench.history.Operation.Type;
import glomers.workbench.history.ReadRecorder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

/** Reasons name the node, what was expected, and what happened. */
class ReasonsTest {
  private long now;
  private final History history = new History(() -> ++now, operation -> {});

  @Test
  void a_history_with_a_stable_value_has_no_reasons() {
    broadcast(0, 7).ok();
    read(1, 7L);
    assertThat(reasons()).isEmpty();
  }

  @Test
  void an_error_may_lack_its_text() {
    broadcast(0, 7).fails(List.of("crash"));
    assertThat(reasons()).anyMatch(reason -> reason.message().contains("crash"));
  }

  @Test
  void an_operation_that_never_succeeded_is_reported_with_the_failures_of_each_node() {
    broadcast(1, 7).fails("net-timeout");
    broadcast(0, 8).fails(List.of("temporarily-unavailable", "busy"));
    broadcast(0, 12).fails(List.of("error 1001", "mine"));
    broadcast(1, 9).fails("malformed-answer");
    broadcast(1, 10).fails("net-timeout");
    broadcast(2, 11).fails("net-timeout");
    read(0);
    history.add(3, Type.INVOKE, Operation.READ, Optional.empty());
    history.add(3, Type.INFO, Operation.READ, Optional.empty(), "net-timeout");
    assertThat(reasons().get(0))
        .isEqualTo(
            new Finding(
                FindingKind.NEVER_OK_BROADCAST,
                "no broadcast succeeded (6 tried): n0 replied with error 1001 (once) and replied"
                    + " with the error \"temporarily-unavailable\" (once); n1 did not reply in time"
                    + " (2 times) and sent a reply that is not a valid broadcast_ok (once); n2 did"
                    + " not reply in time (once). The first error message was \"busy\""));
  }

  @Test
  void without_broadcasts_there_is_nothing_to_judge() {
    read(0);
    assertThat(reasons())
        .containsExactly(
            new Finding(
                FindingKind.NOTHING_STABLE,
                "no client broadcast a value, so there is nothing to check. Run the test for"
                    + " longer, or at a higher rate"));
  }

  @Test
  void a_lost_value_is_no_reason_since_it_has_an_explanation() {
    broadcast(0, 7).ok();
    read(1);
    assertThat(CheckResult.of(history.operations()).verdict()).isEqualTo(Verdict.INVALID);
    assertThat(reasons()).isEmpty();
  }

  @Test
  void an_unacknowledged_value_and_one_without_later_reads_have_different_reasons() {
    history.add(1, Type.INVOKE, Operation.READ, Optional.empty());
    broadcast(0, 7).ok();
    broadcast(2, 8).fails("net-timeout");
    broadcast(3, 9).fails("net-timeout");
    broadcast(4, 10).fails("net-timeout");
    history.add(1, Type.OK, Operation.READ, Optional.of(new ReadRecorder().add(List.of())));
    assertThat(reasons())
        .containsExactly(
            new Finding(
                FindingKind.NOTHING_STABLE,
                "the test can't tell whether a value is missing. No node acknowledged or showed"
                    + " values 8, 9, 10. No successful read began late enough to check value 7"));
  }

  @Test
  void a_missed_availability_is_reported_with_the_request_and_the_failures() {
    broadcast(0, 7).ok();
    broadcast(1, 8).fails("net-timeout");
    broadcast(1, 9); // did not end
    List<Operation> operations = history.operations();
    assertThat(
            Reasons.unavailable(
                operations,
                Stats.of(operations),
                OptionalDouble.of(1),
                Failures.withoutCrashes(node -> "n" + node)))
        .isEqualTo(
            new Finding(
                FindingKind.UNAVAILABLE,
                "1 of 3 operations succeeded, while --availability requires all to succeed. Failures:"
                    + " n1 did not reply in time (once)"));
    assertThat(
            Reasons.unavailable(
                operations,
                Stats.of(operations),
                OptionalDouble.of(0.9),
                Failures.withoutCrashes(node -> "n" + node)))
        .extracting(Finding::message)
        .asString()
        .contains("requires 90% to succeed");
  }

  private List<Finding> reasons() {
    List<Operation> operations = history.operations();
    return Reasons.of(
        operations, CheckResult.of(operations), Failures.withoutCrashes(process -> "n" + process));
  }

  private Pending broadcast(int process, long value) {
    history.add(process, Type.INVOKE, Operation.BROADCAST, Optional.of(value));
    return new Pending(process, value);
  }

  private void read(int process, Long... shown) {
    history.add(process, Type.INVOKE, Operation.READ, Optional.empty());
    history.add(
        process, Type.OK, Operation.READ, Optional.of(new ReadRecorder().add(List.of(shown))));
  }

  private final class Pending {
    private final int process;
    private final long value;

    private Pending(int process, long value) {
      this.process = process;
      this.value = value;
    }

    void ok() {
      history.add(process, Type.OK, Operation.BROADCAST, Optional.of(value));
    }

    void fails(Object error) {
      history.add(process, Type.INFO, Operation.BROADCAST, Optional.of(value), error);
    }
  }
}
