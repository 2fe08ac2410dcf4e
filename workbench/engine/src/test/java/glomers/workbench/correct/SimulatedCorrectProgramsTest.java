package glomers.workbench.correct;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.Topology;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A correct program gets no finding, whatever its design: in virtual time. */
class SimulatedCorrectProgramsTest {
  private static final int SEEDS = 3;

  static List<CorrectProgram> programs() {
    return CorrectProgram.all();
  }

  @ParameterizedTest
  @MethodSource("programs")
  void nothing_is_found_on_a_whole_network(CorrectProgram program) {
    for (int latency : List.of(0, 200)) {
      assertThat(assertNothingFound(program, small().latency(latency)))
          .allMatch(outcome -> outcome.quiescence().orElseThrow().quiet() == program.rests());
    }
  }

  @Test
  void hurried_retries_on_a_slow_network_are_no_message_storm() {
    assertNothingFound(
        new CorrectProgram(Variants.CountsItsHeartbeats::new, false, List.of("50")),
        small().latency(200));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("programs")
  void nothing_is_found_in_partitions(CorrectProgram program) {
    assertNothingFound(program, ScenarioBuilder.of(Challenge.C3C));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("programs")
  void nothing_is_found_in_faults_of_every_kind(CorrectProgram program) {
    assertNothingFound(
        program,
        ScenarioBuilder.of(Challenge.C3B)
            .faults(FaultKind.values())
            .interval(5)
            .concurrency(10)
            .repeatValues(0.25));
  }

  /** The pause is longer than the clients' timeout. */
  @Tag("slow")
  @ParameterizedTest
  @MethodSource("programs")
  void nothing_is_found_when_a_node_is_paused(CorrectProgram program) {
    Fault pause = Fault.pause(List.of("n1"));
    ScheduledFault fault = new ScheduledFault(Scenario.seconds(1), Scenario.seconds(7.5), pause);
    Schedule schedule = new Schedule(Optional.empty(), Optional.of(List.of(fault)));
    assertThat(assertNothingFound(program, small().schedule(schedule)))
        .allMatch(outcome -> outcome.stats().all().ok() < outcome.stats().all().total());
  }

  @ParameterizedTest
  @EnumSource
  void nothing_is_found_along_any_topology(Topology topology) {
    assertNothingFound(
        new CorrectProgram(Variants.RelaysAlongTopology::new, true, List.of()),
        ScenarioBuilder.of(Challenge.C3C).topology(topology));
  }

  private static ScenarioBuilder small() {
    return ScenarioBuilder.of(Challenge.C3B).nodes(3).seconds(12).concurrency(10);
  }

  private static List<Outcome> assertNothingFound(CorrectProgram program, ScenarioBuilder builder) {
    Scenario scenario = builder.strict().build();
    List<Outcome> outcomes =
        LongStream.range(0, SEEDS)
            .mapToObj(scenario::withSeed)
            .map(seeded -> Simulation.run(seeded, program.program(), program.args()))
            .toList();
    assertThat(outcomes).flatMap(Accusations::of).isEmpty();
    return outcomes;
  }
}
