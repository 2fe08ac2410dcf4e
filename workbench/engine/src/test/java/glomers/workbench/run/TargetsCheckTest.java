package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.SetFull;
import glomers.workbench.checker.Verdict;
import glomers.workbench.run.TargetsResult.Status;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Latency;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.Targets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class TargetsCheckTest {
  private static final Targets TARGETS = Challenge.C3D.targets().orElseThrow();

  @Test
  void targets_are_met_if_all_three_values_are_below_them() {
    assertThat(judge(29.9, 399, 599, false))
        .isEqualTo(new TargetsResult(Status.MET, List.of(), List.of(), false));
  }

  @Test
  void a_missed_target_is_reported_with_the_difference() {
    TargetsResult result = judge(31.24, 400, 643, false);
    assertThat(result.status()).isEqualTo(Status.MISSED);
    assertThat(result.reasons())
        .containsExactly(
            "31.2 messages per operation, but the target is under 30 (replies account for 15.5)",
            "the median delay is 400 ms, but the target is under 400 ms",
            "the longest delay is 643 ms, but the target is under 600 ms");
  }

  @Test
  void if_deliveries_were_late_a_miss_is_in_doubt_and_a_hit_is_not() {
    assertThat(judge(10, 100, 643, true).status()).isEqualTo(Status.IN_DOUBT);
    assertThat(judge(10, 100, 200, true).status()).isEqualTo(Status.MET);
  }

  @Test
  void no_late_delivery_explains_ten_times_as_many_messages() {
    assertThat(judge(290, 643, 643, true).status()).isEqualTo(Status.IN_DOUBT);
    assertThat(judge(8000, 100, 200, true).status()).isEqualTo(Status.MISSED);
  }

  @Test
  void without_a_stable_value_targets_are_not_met() {
    TargetsResult result =
        TargetsCheck.check(
            TARGETS, ScenarioBuilder.of(Challenge.C3D).build(), 0, 0, workload(Map.of()), false);
    assertThat(result.status()).isEqualTo(Status.MISSED);
    assertThat(result.reasons())
        .containsExactly("no read showed a value, so no delay was measured");
  }

  @Test
  void with_settings_other_than_the_challenge_s_targets_are_not_checked() {
    assertNotJudged(other -> other.nodes(3), "--node-count is 3, not 25");
    assertNotJudged(other -> other.seconds(4), "--time-limit is 4, not 20");
    assertNotJudged(other -> other.rate(10.5), "--rate is 10.5, not 100");
    assertNotJudged(other -> other.latency(0), "--latency is 0, not 100");
    assertNotJudged(
        other -> other.latency(100, Latency.Distribution.UNIFORM),
        "--latency-dist is uniform, not constant");
    assertNotJudged(other -> other.faults(FaultKind.LOSS), "the network has faults");
    assertNotJudged(
        other -> other.repeatValues(0.5), "clients broadcast some values more than once");
    assertNotJudged(
        other -> other.schedule(new Schedule(Optional.of(List.of()), Optional.empty())),
        "the operations follow a fixed schedule");
  }

  private static void assertNotJudged(UnaryOperator<ScenarioBuilder> change, String reason) {
    Scenario scenario = change.apply(ScenarioBuilder.of(Challenge.C3D)).build();
    TargetsResult result =
        TargetsCheck.check(TARGETS, scenario, 1000, 0, workload(Map.of()), false);
    assertThat(result)
        .isEqualTo(new TargetsResult(Status.NOT_JUDGED, List.of(reason), List.of(), false));
  }

  private static TargetsResult judge(double messages, long half, long all, boolean inDoubt) {
    Scenario scenario = ScenarioBuilder.of(Challenge.C3D).seed(5).build();
    return TargetsCheck.check(
        TARGETS, scenario, messages, 15.5, workload(Map.of("0.5", half, "1", all)), inDoubt);
  }

  private static SetFull.Result workload(Map<String, Long> latencies) {
    return new SetFull.Result(
        Verdict.VALID, 1, 1, List.of(), List.of(), List.of(), List.of(), latencies, Map.of());
  }
}
