package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.workbench.console.UsageException;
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
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class ScenarioFlagsTest {
  /** A scenario without a schedule: everything is drawn from the seed. */
  private static final Scenario DRAWN =
      ScenarioBuilder.of(Challenge.C3D).faults(FaultKind.SLOW).seed(4).build();

  private static final Scenario WRITTEN =
      ScenarioBuilder.of(Challenge.NONE)
          .nodes(2)
          .seconds(1)
          .schedule(
              Schedule.of(
                  List.of(ScheduledOperation.read(50_000_000, "n1")),
                  List.of(new ScheduledFault(0, 1, Fault.slow()))))
          .build();

  @Test
  void without_flags_a_file_is_as_it_is() {
    assertThat(flags("").over(DRAWN)).isEqualTo(DRAWN);
    assertThat(flags("").over(WRITTEN)).isEqualTo(WRITTEN);
  }

  @Test
  void kill_means_a_crash_of_some_nodes_or_all() {
    ScenarioFlags killing = flags("--nemesis loss,kill");
    assertThat(killing.over(DRAWN)).isEqualTo(flags("--nemesis loss,crash,blackout").over(DRAWN));
    assertThat(killing.words()).containsExactly("--nemesis", "loss,crash,blackout");
  }

  @Test
  void every_flag_beside_a_file_takes_effect() throws Exception {
    Scenario changed =
        flags(
                "--node-count 3 --time-limit 2 --rate 20 --concurrency 2n --latency 7"
                    + " --latency-dist uniform --topology line --nemesis loss,pause"
                    + " --nemesis-interval 1 --repeat-values --availability total --strict --seed"
                    + " 9 --topology-delay 5")
            .over(DRAWN);
    assertThat(changed)
        .isEqualTo(
            ScenarioBuilder.of(DRAWN)
                .nodes(3)
                .seconds(2)
                .rate(20)
                .concurrency(6)
                .latency(7, Latency.Distribution.UNIFORM)
                .topology(Topology.LINE)
                .faults(FaultKind.LOSS, FaultKind.PAUSE)
                .topologyDelay(Scenario.millis(5))
                .interval(1)
                .repeatValues(Scenario.REPEAT_SHARE)
                .availability(1)
                .strict()
                .seed(9)
                .build());
    for (RecordComponent component : Scenario.class.getRecordComponents()) {
      boolean hasFlag = !List.of("targets", "schedule").contains(component.getName());
      assertThat(
              component.getAccessor().invoke(changed).equals(component.getAccessor().invoke(DRAWN)))
          .as(component.getName())
          .isNotEqualTo(hasFlag);
    }
  }

  @Test
  void a_flag_for_one_setting_of_the_latency_keeps_the_other() {
    Scenario file = ScenarioBuilder.of(DRAWN).latency(30, Latency.Distribution.EXPONENTIAL).build();
    assertThat(flags("--latency 7").over(file).latency())
        .isEqualTo(new Latency(7_000_000, Latency.Distribution.EXPONENTIAL));
    assertThat(flags("--latency-dist uniform").over(file).latency())
        .isEqualTo(new Latency(30_000_000, Latency.Distribution.UNIFORM));
  }

  @Test
  void with_another_number_of_nodes_a_file_keeps_its_clients_unless_each_node_has_one() {
    Scenario busy = ScenarioBuilder.of(DRAWN).concurrency(20).build();
    assertThat(flags("--node-count 3").over(busy).concurrency()).isEqualTo(20);
    assertThat(flags("--node-count 3").over(DRAWN).concurrency()).isEqualTo(3);
    assertThat(flags("--node-count 3 --concurrency 2n").over(busy).concurrency()).isEqualTo(6);
  }

  @Test
  void a_schedule_accepts_flags_that_do_not_change_it() {
    Scenario changed = flags("--seed 3 --latency 5 --node-count 4").over(WRITTEN);
    assertThat(changed.schedule()).isEqualTo(WRITTEN.schedule());
    assertThat(changed.concurrency()).isEqualTo(4);
    assertThat(changed.seed()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --rate 3             | --rate would have no effect: the scenario lists its own operations
          --repeat-values      | --repeat-values would have no effect: the scenario lists its own operations
          --nemesis loss       | --nemesis would have no effect: the scenario lists its own faults
          --nemesis-interval 3 | --nemesis-interval would have no effect: the scenario lists its own faults
          --challenge 3d       | --challenge can't be used with --scenario
          --node-count 1       | there is no node 'n1': the nodes are [n0]
          --concurrency 1      | an operation is scheduled on n1, which has no client because concurrency is only 1
          --time-limit 0.01    | an operation or fault is scheduled at 50 ms, after the time limit of 10 ms
          --workload echo      | --workload must be 'broadcast'
          """)
  void a_flag_without_effect_on_a_schedule_is_refused(String words, String message) {
    assertRefused(words, WRITTEN, message);
  }

  @Test
  void an_interval_for_no_faults_is_refused() {
    Scenario calm = ScenarioBuilder.of(Challenge.NONE).build();
    assertRefused("--nemesis-interval 3", calm, "--nemesis-interval would have no effect");
    assertThat(flags("--nemesis-interval 3 --nemesis slow").over(calm).nemesisIntervalNanos())
        .isEqualTo(3_000_000_000L);
    assertRefused(
        "--nemesis none --nemesis-interval 3", DRAWN, "--nemesis-interval would have no effect");
  }

  @Test
  void a_distribution_of_no_latency_is_refused() {
    Scenario quick = ScenarioBuilder.of(Challenge.NONE).build();
    assertRefused("--latency-dist uniform", quick, "--latency-dist would have no effect");
    assertRefused(
        "--latency 0 --latency-dist uniform", DRAWN, "--latency-dist would have no effect");
    assertThat(flags("--latency 3 --latency-dist uniform").over(quick).latency().distribution())
        .isEqualTo(Latency.Distribution.UNIFORM);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --rate 0                 | --rate must be from 0.001 to 1000000 operations per second
          --rate 1e400             | --rate must be from 0.001 to 1000000 operations per second
          --latency 9223372036854  | --latency must be from 0 to 60000 ms
          --latency -1             | --latency must be from 0 to 60000 ms
          --time-limit 9300000000  | --time-limit must be from 0 to 86400 seconds
          --nemesis-interval 0     | --nemesis-interval must be more than 0
          --nemesis-interval 1e300 | --nemesis-interval must be more than 0 and at most 86400 seconds
          --nemesis slow --nemesis-interval 1e-4 | --nemesis-interval is too short for this --time-limit
          --availability 1.01      | --availability must be 'total' or a fraction from 0 to 1
          --availability -0.1      | --availability must be 'total' or a fraction from 0 to 1
          --node-count 0           | --node-count must be from 1 to 1000
          --concurrency 10001      | --concurrency must be from 1 to 10000
          --latency 60001          | --latency must be from 0 to 60000 ms
          --time-limit 86401       | --time-limit must be from 0 to 86400 seconds
          --time-limit -1          | --time-limit must be from 0 to 86400 seconds
          --rate 1000001           | --rate must be from 0.001 to 1000000 operations per second
          --node-count 2147483647  | --node-count must be from 1 to 1000
          --concurrency 99999n     | --concurrency must be from 1 to 10000
          """)
  void a_number_beyond_its_bounds_is_refused(String words, String message) {
    assertThatThrownBy(() -> flags(words).scenario(Optional.of("3c")))
        .isInstanceOf(UsageException.class)
        .hasMessageStartingWith(message);
    Scenario file = ScenarioBuilder.of(Challenge.C3C).build();
    assertRefused(words, file, message);
  }

  private static void assertRefused(String words, Scenario file, String message) {
    assertThatThrownBy(() -> flags(words).over(file))
        .isInstanceOf(UsageException.class)
        .hasMessageStartingWith(message);
  }

  private static ScenarioFlags flags(String words) {
    Flags flags = new Flags();
    new CommandLine(flags)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .parseArgs(words.isEmpty() ? new String[0] : words.split(" "));
    return flags.mixin;
  }

  @Command(name = "test")
  private static final class Flags {
    @Mixin private ScenarioFlags mixin;
  }
}
