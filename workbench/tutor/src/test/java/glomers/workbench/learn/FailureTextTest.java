package glomers.workbench.learn;

import static glomers.workbench.learn.Climbs.failure;
import static glomers.workbench.learn.Climbs.text;
import static glomers.workbench.scenario.ScheduledOperation.broadcast;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.gallery.BatchingNode;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Scenarios;
import glomers.workbench.learn.steps.StepFailure;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.Source;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.ScheduledFault;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a step says about a failure, and what it leaves out. */
class FailureTextTest {
  private static final String PROGRAM =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body.*;
      import java.util.*;

      public class Mine implements NodeProgram {
        enum Lane { A }
        private final Set<Lane> lanes = new HashSet<>();
        private final Set<Long> values = new TreeSet<>();

        public String name() { return "mine"; }

        public void start(Node node, List<String> args) {
          lanes.forEach(lane -> {});
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
          node.on(Broadcast.class, request -> {
            if (!values.add(request.body().message())) {
              throw new IllegalStateException("twice");
            }
            if (args.contains("tells") && !node.peers().contains(request.src())) {
              node.peers().forEach(peer -> node.send(peer, request.body()));
            }
            node.reply(request, new BroadcastOk());
          });
        }
      }
      """;

  @TempDir private Path directory;

  @Test
  void only_json_repeats_what_the_last_reads_show() throws Exception {
    StepReport report = climb("peers", PROGRAM);
    StepFailure failure = failure(report);
    assertThat(text(report).lines())
        .anyMatch(line -> line.endsWith("n0 shows [100], n1 shows []"))
        .anyMatch(line -> line.contains("Mine.java:7 creates a hash table"))
        .noneMatch(line -> line.contains("lacked values"));
    assertThat(failure.counterexample())
        .anyMatch(line -> line.contains("not-everywhere in the read at 10.000 s, n1"));
  }

  @Test
  void an_exception_at_a_copy_is_what_its_step_is_about_and_the_page_marks_no_warning()
      throws Exception {
    StepReport report = climb("duplicates", PROGRAM, "tells");
    StepFailure failure = failure(report);
    assertThat(SourceExcerpt.of(failure, List.of(directory.resolve("Mine.java"))))
        .flatMap(SourceExcerpt::lines)
        .filteredOn(SourceExcerpt.Line::isNamed)
        .extracting(SourceExcerpt.Line::number)
        .containsExactly(18);
    assertThat(report.guide()).isEqualTo(report.step().guide());
    assertThat(report.stepToSkip()).isPresent();
  }

  @Test
  void an_exception_that_needs_no_copy_is_about_something_else() throws Exception {
    StepReport report = climb("duplicates", PROGRAM.replace("!values.add", "values.add"), "tells");
    assertThat(report.result()).isInstanceOf(StepResult.Failed.class);
    assertThat(report.stepToSkip()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "duplicates, !isNew, true",
    "faults, !isNew, true",
    "duplicates, isNew, false",
    "faults, isNew, false"
  })
  void a_node_that_stops_answering_after_a_repeat_gets_the_task_and_the_skip(
      String id, String stopsIf, boolean isOffered) throws Exception {
    String source =
        """
        import glomers.common.node.*;
        import glomers.common.protocol.Body.*;
        import java.util.*;

        public class Mine implements NodeProgram {
          record All(Set<Long> values, long round) implements glomers.common.protocol.Body {}
          final Set<Long> values = new TreeSet<>();
          final Set<String> handled = new TreeSet<>();
          boolean stuck;
          public String name() { return "mine"; }
          void check(boolean isNew) { stuck |= %s; }
          public void start(Node node, List<String> args) {
            node.on(Topology.class, r -> node.reply(r, new TopologyOk()));
            node.on(Read.class, r -> { if (!stuck) node.reply(r, new ReadOk(List.copyOf(values))); });
            node.on(Broadcast.class, r -> {
              check(values.add(r.body().message()));
              if (!stuck) node.reply(r, new BroadcastOk());
            });
            node.on(All.class, r -> { values.addAll(r.body().values()); check(handled.add(r.src() + r.body())); });
            node.every(java.time.Duration.ofMillis(300), () ->
                node.peers().forEach(peer -> node.send(peer, new All(values, node.nanoTime()))));
          }
        }
        """;
    StepReport report = climb(id, source.formatted(stopsIf));
    StepFailure failure = failure(report);
    assertThat(failure.kind()).hasToString("no-answer");
    assertThat(report.guide().task().equals(report.step().guide().task())).isEqualTo(isOffered);
    assertThat(report.stepToSkip()).isEqualTo(Optional.of(id).filter(any -> isOffered));
    assertThat(report.step().whyOptional(failure)).isEmpty();
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"duplicates", "faults"})
  void a_process_that_ends_at_a_copied_reply_may_skip_the_step_about_copies(String id)
      throws Exception {
    StepReport report = climbAsProcess(id, "expects one reply");
    assertThat(report.stepToSkip()).contains(id);
    assertThat(text(report)).contains("died").doesNotContain("would still pass");
  }

  @Tag("slow")
  @Test
  void a_process_that_answers_init_twice_is_told_only_that() throws Exception {
    StepReport report = climbAsProcess("topology", "answers init twice");
    assertThat(text(report)).contains("n0 answered init twice", "(disconnected client)");
    assertThat(report.guide().task()).contains("init").doesNotContain("topology");
  }

  /** The read that began last lacks it, and began before the other one had shown it. */
  @Test
  void a_value_that_counts_as_never_read_is_not_called_stable() {
    var crash = new ScheduledFault(1, 1, Fault.stop(CrashKind.CRASH, List.of("n0"), 0));
    var operations = List.of(broadcast(0, "n0", 0), broadcast(0, "n1", 1));
    Outcome outcome =
        Simulation.run(
            Scenarios.written(2, operations, List.of(crash)).build(),
            () -> new BatchingNode("passes a value on 100 ms before its sync"));
    assertThat(outcome.workload().neverRead()).containsExactly(0L);
    assertThat(VerdictText.block(outcome, List.of()))
        .contains("not-everywhere")
        .doesNotContain("the stable values");
  }

  private StepReport climbAsProcess(String step, String mistake) throws Exception {
    Subject subject = Subjects.python("mistaken.py", mistake, Timeouts.MAELSTROM, directory);
    return Climbs.last(Climbs.only(Ladder.to(Challenge.C3C), step), subject, directory);
  }

  private StepReport climb(String step, String source, String... args) throws Exception {
    Subject subject = Subjects.simulated("mine", Source.load(directory, source), args);
    return Climbs.last(Climbs.bare(Challenge.C3B, step), subject, directory);
  }
}
