package glomers.workbench.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.history.Operation;
import glomers.workbench.history.Operation.Type;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.run.GossipNode;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.RelayNode;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** When faults begin and end, in virtual time. */
class NemesisTest {
  @ParameterizedTest
  @EnumSource
  void the_first_fault_begins_with_the_operations(FaultKind fault) {
    for (long seed = 0; seed < 10; seed++) {
      Outcome outcome = Simulation.run(weather(fault, seed).build(), RelayNode::new);
      Operation first = outcome.history().get(0);
      assertThat(first.function()).isEqualTo("start-" + fault);
      assertThat(firstInvocation(outcome).time()).isEqualTo(first.time());
      assertThat(outcome.injectedFaults().get(0).begin()).isEqualTo(first.time());
    }
  }

  /** Few links of a program that talks to its neighbours only are in a fault's way. */
  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void later_starts_and_stops_come_after_up_to_two_intervals_and_on_average_one(FaultKind fault) {
    List<Long> delays = new ArrayList<>();
    for (long seed = 0; seed < 20; seed++) {
      delays(
          Simulation.run(
              weather(fault, seed).seconds(60).rate(1).build(), GossipNode::toNeighbours),
          delays);
    }
    long interval = TimeUnit.SECONDS.toNanos(4);
    assertThat(delays).hasSizeGreaterThan(200).allMatch(delay -> delay <= 2 * interval);
    assertThat(delays).anyMatch(delay -> delay < interval / 2);
    assertThat(delays).anyMatch(delay -> delay > interval * 3 / 2);
    assertThat(delays.stream().mapToLong(Long::longValue).average().orElseThrow())
        .isBetween(interval * 0.9, interval * 1.1);
  }

  @ParameterizedTest
  @EnumSource
  void a_fault_does_not_miss_a_short_test(FaultKind fault) {
    assertThat(LongStream.range(0, 30).mapToObj(seed -> weather(fault, seed).seconds(2)))
        .allSatisfy(weather ->
            assertThat(Simulation.run(weather.build(), RelayNode::new).affected(fault))
                .isPositive());
  }

  /** The program sends something every 300 ms, so it often misses a fault of 100 ms on average. */
  @ParameterizedTest
  @EnumSource
  void a_fault_that_has_affected_nothing_does_not_end_before_the_interval_has_passed(
      FaultKind fault) {
    long interval = TimeUnit.MILLISECONDS.toNanos(100);
    List<InjectedFault> ineffective = new ArrayList<>();
    for (long seed = 0; seed < 10; seed++) {
      List<InjectedFault> injectedFaults =
          Simulation.run(
                  weather(fault, seed).interval(0.1).rate(1).build(), GossipNode::toNeighbours)
              .injectedFaults();
      // The last fault ends with the test.
      injectedFaults.subList(0, injectedFaults.size() - 1).stream()
          .filter(injected -> injected.affected() == 0)
          .forEach(ineffective::add);
    }
    assertThat(ineffective).allMatch(injected -> length(injected) >= interval);
    assertThat(ineffective).allMatch(injected -> length(injected) <= 2 * interval);
    assertThat(ineffective.isEmpty()).isEqualTo(fault == FaultKind.PAUSE);
  }

  private static ScenarioBuilder weather(FaultKind fault, long seed) {
    return ScenarioBuilder.of(Challenge.C3B).faults(fault).interval(4).seed(seed);
  }

  private static Operation firstInvocation(Outcome outcome) {
    return outcome.history().stream()
        .filter(operation -> operation.type() == Type.INVOKE)
        .findFirst()
        .orElseThrow();
  }

  /**
   * The times from each start to its stop, and from there to the next start. The last stop is left
   * out: it is the end of the test.
   */
  private static void delays(Outcome outcome, List<Long> delays) {
    List<InjectedFault> injectedFaults = outcome.injectedFaults();
    for (int i = 1; i < injectedFaults.size(); i++) {
      InjectedFault before = injectedFaults.get(i - 1);
      delays.add(length(before));
      delays.add(injectedFaults.get(i).begin() - before.end().orElseThrow());
    }
  }

  private static long length(InjectedFault injected) {
    return injected.end().orElseThrow() - injected.begin();
  }
}
