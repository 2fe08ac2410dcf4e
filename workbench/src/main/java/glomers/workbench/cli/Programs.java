package glomers.workbench.cli;

import glomers.common.node.NodeProgram;
import glomers.workbench.guard.TrialStart;
import glomers.workbench.program.EditedPart;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.ProgramFile;
import glomers.workbench.scenario.Challenge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.ParameterException;

/** Finds the program that the command line names. */
final class Programs {
  /** The directory of the workbook; the launcher sets it. */
  static final Path HOME = Path.of(System.getProperty("glomers.home", "."));

  /** The source of our solution to the challenge with crashes. */
  private static final String DISK = "docs/src/test/java/glomers/exercises/disk";

  private Programs() {}

  /** The executable of the flag {@code --bin}, or else the part. */
  static SystemUnderTest of(Optional<String> part, Optional<Path> bin, List<String> args)
      throws UserException {
    if (bin.isPresent()) {
      Path file = bin.get().toAbsolutePath().normalize();
      Optional<String> problem = ProgramFile.problem(file);
      if (problem.isPresent()) {
        throw UserException.badArgument("--bin: " + problem.get());
      }
      String name = part.orElseGet(() -> nameOf(file));
      return SystemUnderTest.executable(name, file, args);
    }
    SystemUnderTest system = part(part.orElseThrow(), args);
    if (!Files.exists(system.executable())) {
      throw new UserException(
          system.executable() + " does not exist: is this run by the launcher, glomers?");
    }
    checkArgs(system);
    return system;
  }

  /** An executable file that a build makes, perhaps only later. */
  static SystemUnderTest built(Path bin, List<String> args) {
    Path file = bin.toAbsolutePath().normalize();
    return SystemUnderTest.executable(nameOf(file), file, args);
  }

  /**
   * A part of this workbook, as its source is now.
   *
   * @throws UserException if that does not compile
   */
  static SystemUnderTest part(String part, List<String> args) throws UserException {
    Path directory = directory(part);
    try {
      return SystemUnderTest.part(
          part,
          new SystemUnderTest.Part(directory.resolve("node"), EditedPart.of(directory)),
          args);
    } catch (ProgramException e) {
      throw UserException.badArgument(e.getMessage());
    }
  }

  /** The directory of a part. */
  static Path directory(String part) {
    return HOME.resolve("part-" + part).toAbsolutePath().normalize();
  }

  /** The source of our solution to a challenge: a part, or an exercise's solution. */
  static Optional<Path> solution(Challenge challenge) {
    String id = challenge.solved().id();
    String sources =
        challenge.isOwn() ? DISK : "part-%1$s/src/main/java/glomers/part%1$s".formatted(id);
    try (Stream<Path> files = Files.list(HOME.resolve(sources))) {
      return files
          .filter(file -> Files.isRegularFile(file) && !file.endsWith("Main.java"))
          .sorted()
          .findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** The parts of this workbook, each with all its variants. */
  static List<SystemUnderTest> parts() throws UserException {
    List<SystemUnderTest> parts = new ArrayList<>();
    for (Challenge challenge : Challenge.parts()) {
      for (List<String> args : challenge.variants()) {
        String variant = args.isEmpty() ? "" : " " + args.get(args.size() - 1);
        parts.add(part(challenge.id(), args).withLabel(challenge.id() + variant));
      }
    }
    return parts;
  }

  /** Our program that survives crashes; none if it needs class files that can't be written. */
  static List<SystemUnderTest> withDisk(boolean simulated) throws UserException {
    Path directory = HOME.resolve(DISK).toAbsolutePath().normalize();
    return simulated || Files.isWritable(directory)
        ? List.of(OwnProgram.ofExercise(directory, simulated))
        : List.of();
  }

  /**
   * Makes instances of a program that can run in this process.
   *
   * @throws ParameterException if it is not on the class path
   */
  static Supplier<NodeProgram> inProcess(SystemUnderTest system, ScenarioFlags flags) {
    return system.inProcess().orElseThrow(() -> flags.bad(notOnClassPath(system.name())));
  }

  /** Checks that a program that can run in this process accepts its arguments and starts. */
  static void checkArgs(SystemUnderTest system) throws UserException {
    Optional<Supplier<NodeProgram>> program = system.inProcess();
    if (program.isPresent()) {
      Optional<TrialStart.Problem> problem = TrialStart.of(program.get(), system.args());
      if (problem.isPresent()) {
        throw UserException.badArgument(
            problem.get().isOfArguments()
                ? "the words after -- are wrong: " + problem.get().text()
                : problem.get().text());
      }
    }
  }

  private static String notOnClassPath(String name) {
    List<String> names = SystemUnderTest.namesOnClassPath();
    return PartNames.NAMES.contains(name) || names.isEmpty()
        ? "there is no program '" + name + "' on the class path: start this with the launcher"
        : PartNames.unknown(name, names);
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
