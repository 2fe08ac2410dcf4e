package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import glomers.workbench.guard.StandardStreams;
import glomers.workbench.program.JavaProject;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The climb in a project's own test. */
class ProjectClimbTest {
  /** Shows a value twice if it comes twice. */
  private static final String SHOWS_TWICE =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body.*;
      import java.util.*;
      import java.util.concurrent.*;

      public class Mine implements NodeProgram {
        private final Queue<Long> values = new ConcurrentLinkedQueue<>();

        public String name() {
          return "mine";
        }

        public void start(Node node, List<String> args) {
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
          node.on(Broadcast.class, request -> {
            values.add(request.body().message());
            if (!node.peers().contains(request.src())) {
              node.peers().forEach(peer -> node.send(peer, request.body()));
            }
            node.reply(request, new BroadcastOk());
          });
        }
      }
      """;

  @TempDir private Path directory;

  @Tag("slow")
  @Test
  void a_test_can_skip_a_step_that_asks_for_more_than_the_challenge() throws Exception {
    Files.writeString(directory.resolve("pom.xml"), "<challenge>3b</challenge>");
    Files.writeString(directory.resolve("Mine.java"), SHOWS_TWICE);
    List<String> rows = rows(climb());
    assertThat(rows.subList(0, 6)).containsOnly("passes");
    assertThat(rows.get(6))
        .startsWith("step 7 of 9 for challenge 3b fails: \"shows each value once\"")
        .contains("This step goes beyond challenge 3b")
        .contains("To skip this step, pass \"duplicates\" to ProjectClimb.of.");
    assertThat(rows.subList(7, 9)).containsOnly("step 7 must pass first");
    assertThat(result(climb()::replayLastFailure)).contains("still fails");
    Files.writeString(directory.resolve("pom.xml"), "<challenge>3a</challenge>");
    assertThat(result(climb()::replayLastFailure))
        .as("of a later challenge")
        .contains("still fails");
    Files.writeString(directory.resolve("pom.xml"), "<challenge>3b</challenge>");

    assertThat(rows(climb("duplicates")))
        .containsOnly("passes", "you chose to skip the step \"duplicates\"");
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    assertThat(StandardStreams.capture(printed, printed, () -> result(climb()::replayLastFailure)))
        .isEqualTo("there is no run to replay");
    assertThat(printed.toString(StandardCharsets.UTF_8)).contains("there is no run to replay");
  }

  @Tag("slow")
  @Test
  void skipping_concurrent_skips_only_the_checks_of_threads_in_later_steps() throws Exception {
    Files.writeString(directory.resolve("pom.xml"), "<challenge>3b</challenge>");
    String racy =
        SHOWS_TWICE
            .replace(
                "public String name",
                "Map<String, Object> last = new HashMap<>(); public String name")
            .replace(
                "values.add(",
                "if (node.peers().contains(request.src())) last.put(request.src(), request); values.add(");
    Files.writeString(directory.resolve("Mine.java"), racy);
    assertThat(rows(climb()).get(5))
        .contains("To skip the concurrency checks, pass \"concurrent\" to ProjectClimb.of.");

    List<String> rows = rows(climb("concurrent"));
    assertThat(rows.get(5)).isEqualTo("passes");
    assertThat(rows.get(6)).contains("fails: \"shows each value once\"");
  }

  @Test
  void a_simulation_that_fails_explains_why_and_what_the_code_did() throws Exception {
    Files.writeString(directory.resolve("Mine.java"), SHOWS_TWICE);
    Scenario cut = ScenarioBuilder.of(Challenge.C3C).nodes(2).seconds(2).seed(7).build();
    assertThatThrownBy(() -> ProjectSimulation.requireValid(JavaProject.of(directory), cut))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("partition 1 stopped", "Smallest case", "Inside the program");
  }

  @Test
  void both_kinds_of_test_name_the_command_for_a_program_that_needs_processes() throws Exception {
    Files.writeString(
        directory.resolve("Mine.java"),
        SHOWS_TWICE.replace("values.add(", "values.parallelStream(); values.add("));
    String[] advice = {"can't be simulated", "processes instead: ./glomers learn ", " --real"};
    assertThatThrownBy(climb()::steps)
        .hasMessageContainingAll(advice)
        .hasMessageEndingWith(" --real\n");
    assertThatThrownBy(() -> ProjectSimulation.load(JavaProject.of(directory)))
        .hasMessageContainingAll(advice);
  }

  @Test
  void a_program_that_is_refused_for_another_reason_is_not_sent_to_real_processes()
      throws Exception {
    Files.writeString(directory.resolve("Mine.java"), "class Mine {}");
    assertThatThrownBy(climb()::steps)
        .hasMessageContaining("To continue, run")
        .hasMessageNotContaining("--real");
  }

  private ProjectClimb climb(String... skipped) throws Exception {
    return new ProjectClimb(JavaProject.of(directory), List.of(skipped));
  }

  private static List<String> rows(ProjectClimb climb) throws Exception {
    return climb.steps().stream().map(step -> result(step::check)).toList();
  }

  private interface Row {
    void check(Consumer<String> skip) throws Exception;
  }

  private static String result(Row row) {
    List<String> skips = new ArrayList<>();
    Throwable failure = catchThrowable(() -> row.check(skips::add));
    return failure != null ? failure.getMessage() : skips.isEmpty() ? "passes" : skips.get(0);
  }
}
