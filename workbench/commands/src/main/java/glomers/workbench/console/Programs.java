package glomers.workbench.console;

import glomers.common.node.NodeProgram;
import glomers.workbench.cluster.TrialStart;
import glomers.workbench.console.NamedProgram.Use;
import glomers.workbench.program.EditedPart;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.ProgramFile;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes parts and executable files ready to run. */
public final class Programs {
  /** The directory of the workbook; the launcher sets it. */
  public static final Path HOME = Path.of(System.getProperty("glomers.home", "."));

  private Programs() {}

  /** An executable file that can start. A challenge that is named beside it gives it its name. */
  static SystemUnderTest executable(NamedProgram named, List<String> args) throws UserException {
    SystemUnderTest system = built(named.path(), args);
    Optional<String> problem = ProgramFile.problem(system.executable());
    if (problem.isPresent()) {
      throw named.refusal(problem.get());
    }
    return named.challenge().map(system::withName).orElse(system);
  }

  /** A part that can start with these arguments. */
  public static SystemUnderTest checkedPart(String part, List<String> args, Use use)
      throws UserException {
    SystemUnderTest system = part(part, args, use);
    if (use != Use.SIMULATION && !Files.exists(system.executable())) {
      throw new UserException(
          system.executable() + " does not exist. Start the workbench with the glomers script.");
    }
    checkArgs(system);
    return system;
  }

  /** An executable file that a build makes, perhaps only later. */
  public static SystemUnderTest built(Path bin, List<String> args) {
    Path file = bin.toAbsolutePath().normalize();
    return SystemUnderTest.executable(nameOf(file), file, args);
  }

  /**
   * A part of this workbook, as its source is now.
   *
   * @throws UserException if that does not compile, or does not support {@code use}
   */
  static SystemUnderTest part(String part, List<String> args, Use use) throws UserException {
    Path directory = HOME.resolve("part-" + part).toAbsolutePath().normalize();
    try {
      SystemUnderTest system =
          SystemUnderTest.part(
              part,
              new SystemUnderTest.Part(directory.resolve("node"), EditedPart.of(directory)),
              args);
      if (system.compiled().filter(it -> !it.notSimulated().isEmpty()).isPresent()) {
        // Load it like a user's program, so that a simulation is refused in the same words.
        OwnProgram.load(new NamedProgram.Ours(OurProgram.named(part).orElseThrow()), use);
      }
      return system;
    } catch (ProgramException e) {
      throw UserException.badArgument(e.getMessage());
    }
  }

  /** The source of our solution to a challenge: a part, or an exercise's solution. */
  public static Optional<Path> solution(Challenge challenge) {
    try {
      JavaProject project = new JavaProject(HOME.resolve(OurProgram.solving(challenge).source()));
      return project.files().stream().filter(file -> !file.endsWith("Main.java")).findFirst();
    } catch (ProgramException e) {
      return Optional.empty();
    }
  }

  /** A part or its variant, which is not tried first: a comparison shows how a broken one fails. */
  public static SystemUnderTest part(OurProgram part, Use use) throws UserException {
    return part(part.baseName(), part.args(), use).withLabel(part.label());
  }

  /**
   * Makes instances of a program that can run in this process.
   *
   * @throws UsageException if it is not on the class path
   */
  public static Supplier<NodeProgram> inProcess(SystemUnderTest system) {
    return system.inProcess().orElseThrow(() -> new UsageException(notOnClassPath(system.name())));
  }

  /** Checks that a program that can run in this process accepts its arguments and starts. */
  public static void checkArgs(SystemUnderTest system) throws UserException {
    Optional<Supplier<NodeProgram>> program = system.inProcess();
    if (program.isPresent()) {
      Optional<TrialStart.Problem> problem =
          TrialStart.of(system.label(), program.get(), system.args());
      if (problem.isPresent()) {
        throw UserException.badArgument(
            problem.get().isOfArguments()
                ? "invalid node arguments: " + problem.get().text()
                : problem.get().text());
      }
    }
  }

  private static String notOnClassPath(String name) {
    return PartNames.NAMES.contains(name)
        ? "there is no program '"
            + name
            + "' on the class path: start the workbench with the glomers script"
        : ProgramWord.unknownInSimulation(name);
  }

  /**
   * The name of a program in the store: {@code part-3b} for {@code …/part-3b/node}, because all
   * parts have a file {@code node}.
   */
  private static String nameOf(Path file) {
    String name = String.valueOf(file.getFileName());
    Path parent = file.getParent();
    boolean useParent = name.equals("node") && parent != null && parent.getFileName() != null;
    return useParent ? parent.getFileName().toString() : name;
  }
}
