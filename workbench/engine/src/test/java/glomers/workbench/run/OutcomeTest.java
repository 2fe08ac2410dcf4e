package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutcomeTest {
  private static final Outcome RIGHT =
      Simulation.run(
          ScenarioBuilder.of(Challenge.C3B).strict().seconds(2).seed(1).build(), RelayNode::new);

  @ParameterizedTest
  @CsvSource({
    "TOO_MANY_OPERATIONS, VALID",
    "BUSY_MACHINE, VALID",
    "ODD_REPLY, VALID",
    "VACUOUS, UNKNOWN",
    "DUPLICATE_IN_READ, INVALID"
  })
  void a_strict_verdict_does_not_hold_the_limits_of_the_workbench_against_a_program(
      FindingKind kind, Verdict verdict) {
    Outcome outcome =
        with(new Finding(FindingKind.ODD_REPLY, "first"), new Finding(kind, "second"));
    assertThat(outcome.verdict()).isEqualTo(verdict);
    assertThat(outcome.reason().map(Finding::message).orElse("none"))
        .isEqualTo(verdict == Verdict.VALID ? "none" : "second");
  }

  @ParameterizedTest
  @CsvSource({"NO_ANSWER, false, INVALID", "NO_ANSWER, true, UNKNOWN", "LATE_ANSWER, false, VALID"})
  void a_missing_reply_makes_a_run_invalid_unless_the_machine_was_busy(
      FindingKind kind, boolean wasStarved, Verdict verdict) {
    Excuse excuse = Excuse.anyTime(wasStarved ? Excuse.STARVED : Excuse.UNSEEN);
    Outcome outcome = with(new Finding(kind, Optional.of("n0"), "silent", excuse)).lenient();

    assertThat(outcome.verdict()).isEqualTo(verdict);
    assertThat(outcome.reason().isPresent()).isEqualTo(verdict != Verdict.VALID);
  }

  private static Outcome with(Finding... findings) {
    return TestRuns.observing(RIGHT, RIGHT.lateness(), List.of(findings), RIGHT.exceptions());
  }
}
