package glomers.workbench.learn;

import glomers.common.node.NodeProgram;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.scenario.Challenge;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Help.Ansi;

/**
 * The climb of a learner's project in the project's own test, for Maven and IDEs. It compiles and
 * tries the same source in the same way as {@code ./glomers learn --once}.
 */
public final class ProjectClimb {
  private ProjectClimb() {}

  /**
   * Lets a program climb to the challenge in its {@code pom.xml}.
   *
   * @param program a class of the project
   * @throws AssertionError if a step fails; it says which one, what was due, and what came
   */
  public static void requireAllSteps(Class<? extends NodeProgram> program)
      throws IOException, InterruptedException, ProgramException {
    requireAllSteps(program, new String[0]);
  }

  /**
   * Lets a program climb without some steps.
   *
   * @param program a class of the project
   * @param skipped the names of steps that ask for more than the challenge, such as {@code faults}
   * @throws AssertionError if a step fails; it says which one, what was due, and what came
   */
  public static void requireAllSteps(Class<? extends NodeProgram> program, String... skipped)
      throws IOException, InterruptedException, ProgramException {
    JavaProject project = JavaProject.of(directory(program));
    Source source = new ProjectSource(project, ProgramCompiler.ofThisJdk(), List.of(), List.of());
    List<String> failure = failure(source, project, List.of(skipped));
    if (!failure.isEmpty()) {
      throw new AssertionError(
          String.join("\n", failure)
              + (System.getProperty("glomers.name") == null
                  ? "\nTo go on, in the directory of the workbench: "
                  : "\nTo go on: ")
              + RepeatCommand.of(List.of("learn", project.directory().toString()), List.of())
              + "\n");
    }
  }

  /** What fails; empty if nothing does. Then it prints habits that only cost messages. */
  static List<String> failure(Source source, JavaProject project, List<String> skipped)
      throws IOException, InterruptedException {
    Attempt attempt = source.attempt();
    if (attempt instanceof Attempt.Broken broken) {
      return broken.lines();
    }
    Ladder ladder =
        Ladder.to(project.challenge().flatMap(Challenge::of).orElseGet(Challenge::last))
            .skipping(skipped);
    Path files = project.directory().resolve("target").resolve("learn");
    List<StepReport> reports =
        new Climb(ladder, new CounterexampleFiles(files))
            .run(((Attempt.Ready) attempt).subject(), Climb.Listener.NONE);
    StepReport last = reports.get(reports.size() - 1);
    if (!last.stops()) {
      reports.stream()
          .flatMap(report -> report.remarks().stream())
          .forEach(remark -> System.out.println("remark: " + remark.message()));
      return List.of();
    }
    Step step = last.step();
    List<String> lines = new ArrayList<>();
    lines.add(
        "step %d of %d to challenge %s fails: %s"
            .formatted(
                reports.size(), ladder.steps().size(), ladder.challenge().id(), step.sentence()));
    new LadderText(ladder, Ansi.OFF)
        .explanation(last).stream()
            .map(line -> line.isEmpty() ? line : line.substring(8))
            .forEach(lines::add);
    step.extra()
        .ifPresent(
            more -> lines.add("To skip it, add \"%s\" to requireAllSteps.".formatted(step.id())));
    return lines;
  }

  /** The directory of the project that a class was compiled in: the nearest with a pom.xml. */
  private static Path directory(Class<?> program) {
    try {
      Path classes = Path.of(program.getProtectionDomain().getCodeSource().getLocation().toURI());
      return Stream.iterate(classes, path -> path != null, Path::getParent)
          .filter(path -> Files.isRegularFile(path.resolve("pom.xml")))
          .findFirst()
          .orElseThrow(
              () -> new IllegalStateException("no directory above " + classes + " has a pom.xml"));
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the location of " + program + " is no path", e);
    }
  }
}
