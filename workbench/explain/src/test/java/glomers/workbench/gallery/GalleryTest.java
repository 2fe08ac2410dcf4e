package glomers.workbench.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.workbench.checker.Verdict;
import glomers.workbench.correct.FanOut;
import glomers.workbench.gallery.Catalogue.Row;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.shrink.Budget;
import glomers.workbench.shrink.Failure;
import glomers.workbench.shrink.Shrinker;
import glomers.workbench.shrink.Shrinker.Shrunk;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each wrong program is caught in virtual time, by the check for its mistake. */
class GalleryTest {
  static Stream<Row> failures() {
    return Catalogue.GALLERY_RUNS.rows();
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("failures")
  void a_wrong_program_fails_in_its_own_way_and_shrinks_to_the_smallest_scenario(Row row) {
    Supplier<NodeProgram> program = Gallery.named(row.mistake());
    Set<String> kinds = Set.of(row.finding().split(" "));
    Outcome outcome = Simulation.run(row.scenario(), program);
    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(Failure.of(outcome).kinds()).isEqualTo(kinds);
    Shrunk shrunk =
        Shrinker.shrink(
                outcome,
                Budget.ample((scenario, _, _) -> Simulation.run(scenario, program)),
                Shrinker.Progress.NONE)
            .orElseThrow();
    // If the final reads differ, only their order decides whether a value counts as lost.
    boolean readsDiffer = kinds.equals(Set.of("lost", "not-everywhere"));
    assertThat(shrunk.failure().kinds()).isEqualTo(readsDiffer ? Set.of("not-everywhere") : kinds);
    assertThat(inWords(shrunk.scenario())).isEqualTo(row.smallest());
  }

  @ParameterizedTest
  @MethodSource("failures")
  void the_right_program_passes_in_the_same_scenario(Row row) {
    Outcome outcome = Simulation.run(row.scenario(), FanOut::new);
    assertThat(outcome.findings()).isEmpty();
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
  }

  /** Such as "2 nodes: 0 s n0 0, 0.1 s n1 read; partition n0 -> n1 0-0.1 s". */
  private static String inWords(Scenario scenario) {
    String invocations =
        scenario.schedule().invocations().stream()
            .map(GalleryTest::ask)
            .collect(Collectors.joining(", "));
    String faults =
        scenario.schedule().scheduledFaults().stream()
            .map(GalleryTest::fault)
            .collect(Collectors.joining(", "));
    long latency = TimeUnit.NANOSECONDS.toMillis(scenario.latency().meanNanos());
    return scenario.nodeCount()
        + (scenario.nodeCount() == 1 ? " node: " : " nodes: ")
        + invocations
        + (faults.isEmpty() ? "" : "; " + faults)
        + (latency == 0 ? "" : "; latency " + latency + " ms");
  }

  private static String ask(ScheduledOperation ask) {
    return seconds(ask.atNanos())
        + " "
        + ask.node()
        + " "
        + ask.broadcast().map(String::valueOf).orElse("read");
  }

  private static String fault(ScheduledFault timed) {
    return timed.fault().kind()
        + " "
        + timed.fault().detail()
        + " "
        + seconds(timed.fromNanos())
        + " to "
        + seconds(timed.toNanos());
  }

  private static String seconds(long nanos) {
    return nanos == 0 ? "0 s" : String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
  }
}
