package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.RepeatCommand;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Latency;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.scenario.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The flags of "to repeat it" give the same scenario. */
class RepeatedScenarioTest {
  static Stream<Scenario> scenarios() {
    ScenarioBuilder builder = ScenarioBuilder.of(Challenge.C3D).seed(7);
    Schedule operations =
        new Schedule(
            Optional.of(List.of(ScheduledOperation.broadcast(37_000_000, "n1", 4))),
            Optional.empty());
    return Stream.of(
        builder.build(),
        builder
            .nodes(List.of("a", "b"))
            .seconds(2.5)
            .rate(0.5)
            .concurrency(6)
            .latency(7, Latency.Distribution.UNIFORM)
            .topology(Topology.TREE3)
            .faults(FaultKind.values())
            .interval(1.5)
            .repeatValues(Scenario.REPEAT_SHARE)
            .availability(0.9)
            .strict()
            .build(),
        builder.repeatValues(0.5).build(),
        builder
            .repeatValues(0)
            .latency(new Latency(500_000, Latency.Distribution.CONSTANT))
            .build(),
        ScenarioBuilder.of(Challenge.NONE).schedule(operations).build(),
        ScenarioBuilder.of(Challenge.NONE)
            .schedule(
                Schedule.of(List.of(), List.of(new ScheduledFault(0, 1_000_000, Fault.slow()))))
            .build());
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void a_command_repeats_the_whole_scenario(Scenario scenario) throws Exception {
    List<String> words = new ArrayList<>(RepeatCommand.flags(scenario));
    Flags flags = new Flags();
    CommandLine commandLine = new CommandLine(flags);
    Values.register(commandLine, Path.of("elsewhere"));
    commandLine.setCaseInsensitiveEnumValuesAllowed(true);
    commandLine.parseArgs(words.toArray(String[]::new));
    assertThat(
            flags
                .file
                .read()
                .map(file -> flags.scenario.over(file.scenario()))
                .orElseGet(() -> flags.scenario.scenario(Optional.empty())))
        .as(String.join(" ", words))
        .isEqualTo(scenario);
  }

  @Command(name = "test")
  private static final class Flags {
    @Mixin private ScenarioFileFlag file;
    @Mixin private ScenarioFlags scenario;
  }
}
