package glomers.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.docs.Shell;
import glomers.exercises.service.ValuesInStore;
import glomers.workbench.checker.Verdict;
import glomers.workbench.lines.LineProcess;
import glomers.workbench.program.Source;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledOperation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that uses a service, as processes. No timeout or rate decides the verdict. */
class ValuesInStoreIT {
  private static final Path SOURCE =
      Path.of("../../docs/exercises/src/main/java/glomers/exercises/service/ValuesInStore.java");
  private static final long PATIENCE = Scenario.seconds(120);

  @TempDir Path directory;

  @Tag("slow")
  @Test
  void as_processes_its_nodes_share_a_store() throws Exception {
    List<ScheduledOperation> onePerNode =
        IntStream.range(0, 3).mapToObj(i -> ScheduledOperation.broadcast(0, "n" + i, i)).toList();
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3B)
            .nodes(3)
            .seconds(1)
            .schedule(Schedule.of(onePerNode, List.of()))
            .build();
    Timeouts timeouts = new Timeouts(PATIENCE, PATIENCE, Scenario.seconds(1));

    Outcome outcome = LineProcess.test(patientNode(), scenario, timeouts, directory).run();

    assertThat(outcome.verdict()).as("%s", outcome.findings()).isEqualTo(Verdict.VALID);
    assertThat(outcome.workload().attempts()).isEqualTo(3);
  }

  /** Returns the command of a copy that waits for the store as long as its clients wait. */
  private List<String> patientNode() throws Exception {
    String timeout = "Duration.ofSeconds(4)";
    assertThat(SOURCE).content().containsOnlyOnce(timeout);
    String text = Files.readString(SOURCE).replace(timeout, "Duration.ofSeconds(120)");
    Path classes = directory.resolve("classes");
    Source.compiled(Source.project(directory, text.replace("public final class", "final class")))
        .write(classes);
    List<String> command = LineProcess.command(ValuesInStore.class);
    command.set(command.indexOf("-cp") + 1, Shell.classPath(Optional.of(classes)));
    return command;
  }
}
