package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.StepFailure;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Help.Ansi;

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
    StepFailure failure = ((StepResult.Failed) report.result()).failure();
    assertThat(new LadderText(ladder("peers"), Ansi.OFF).explanation(report))
        .anyMatch(line -> line.endsWith("n0 shows [100], n1 shows []"))
        .anyMatch(line -> line.contains("Mine.java:7 creates a hash table"))
        .noneMatch(line -> line.contains("lacked values"));
    assertThat(failure.counterexample())
        .anyMatch(line -> line.contains("not-everywhere in the read at 10.000 s, n1"));
  }

  @Test
  void a_warning_is_not_among_the_lines_that_the_page_marks() throws Exception {
    StepReport report = climb("duplicates", PROGRAM, "tells");
    StepFailure failure = ((StepResult.Failed) report.result()).failure();
    assertThat(SourceExcerpt.of(failure, List.of(directory.resolve("Mine.java"))))
        .flatMap(SourceExcerpt::lines)
        .filteredOn(SourceExcerpt.Line::isNamed)
        .extracting(SourceExcerpt.Line::number)
        .containsExactly(18);
  }

  @Test
  void an_exception_at_a_copy_is_what_the_step_about_copies_is_about() throws Exception {
    StepReport report = climb("duplicates", PROGRAM, "tells");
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
    StepFailure failure = ((StepResult.Failed) report.result()).failure();
    assertThat(failure.kind()).hasToString("no-answer");
    assertThat(report.guide().task().equals(report.step().guide().task())).isEqualTo(isOffered);
    assertThat(report.stepToSkip()).isEqualTo(Optional.of(id).filter(any -> isOffered));
    assertThat(report.step().whyOptional(failure)).isEmpty();
  }

  private static Ladder ladder(String step) {
    return new Ladder(
        Challenge.C3B, Ladder.all().stream().filter(each -> each.id().equals(step)).toList());
  }

  private StepReport climb(String step, String source, String... args) throws Exception {
    Files.writeString(directory.resolve("Mine.java"), source);
    Compiled compiled = (Compiled) ProgramCompiler.ofThisJdk().compile(JavaProject.of(directory));
    return new Climb(ladder(step), new CounterexampleFiles(directory.resolve("target")))
        .run(Subjects.simulated("mine", LoadedProgram.load(compiled), args), Climb.Listener.NONE)
        .get(0);
  }
}
