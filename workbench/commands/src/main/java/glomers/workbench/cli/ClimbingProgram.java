package glomers.workbench.cli;

import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.NamedProgram.Executable;
import glomers.workbench.console.NamedProgram.Ours;
import glomers.workbench.console.NamedProgram.Project;
import glomers.workbench.console.NamedProgram.Use;
import glomers.workbench.console.Programs;
import glomers.workbench.console.StoreDirectory;
import glomers.workbench.console.UserException;
import glomers.workbench.learn.FixedSource;
import glomers.workbench.learn.ProgramSubject;
import glomers.workbench.learn.ProjectSource;
import glomers.workbench.learn.Source;
import glomers.workbench.program.EditedPart;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.NoSourceException;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.BuildCommand;
import glomers.workbench.run.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The program that the {@code learn} command tests. Immutable.
 *
 * @param here the directory in which relative paths begin
 * @param real whether to run a Java program as real processes instead of simulating it
 * @param store the base directory for results; not used for a user's Java project
 */
public record ClimbingProgram(
    NamedProgram named, List<String> nodeArgs, Path here, boolean real, StoreDirectory store) {
  /** Returns the command-line arguments that specify the program and its build command. */
  public List<String> words(Optional<String> build) {
    List<String> arguments = new ArrayList<>();
    arguments.add(named instanceof Ours ? named.name() : RepeatCommand.word(named.path()));
    build.ifPresent(line -> arguments.addAll(List.of("--build", line)));
    return arguments;
  }

  /** Returns the program's directory if it is a user's Java project. */
  public Optional<Path> project() {
    return named instanceof Project ? Optional.of(named.path()) : Optional.empty();
  }

  /** Returns the directory that stores counterexamples and the learner's progress. */
  public Path directory() {
    String name = named instanceof Ours ? named.name() : uniqueExecutableName();
    return project()
        .map(root -> root.resolve("target").resolve("learn"))
        .orElseGet(() -> store.path().resolve("learn-" + name));
  }

  /**
   * Returns the executable's file name. If the file is not in the current directory, a hash of its
   * path is appended to distinguish it from other files with the same name.
   */
  private String uniqueExecutableName() {
    Path file = named.path().toAbsolutePath().normalize();
    Path current = here.toAbsolutePath().normalize();
    String suffix =
        current.equals(file.getParent())
            ? ""
            : "-" + Integer.toHexString(file.toString().hashCode());
    return file.getFileName() + suffix;
  }

  /**
   * Creates the {@link Source} that supplies each new version of the program.
   *
   * @param challenge the value of {@code --challenge}, if given
   * @param build the command that rebuilds the executable whenever the learner saves a file
   * @param extraFlags further flags to include when showing the learner how to repeat a run
   */
  public Source source(Optional<String> challenge, Optional<String> build, List<String> extraFlags)
      throws UserException, IOException {
    List<String> flags = new ArrayList<>();
    challenge.ifPresent(id -> flags.addAll(List.of("--challenge", id)));
    build.ifPresent(line -> flags.addAll(List.of("--build", line)));
    flags.addAll(extraFlags);
    if (!(named instanceof Executable)) {
      return javaSource(flags);
    }
    Optional<BuildCommand> buildCommand =
        build.map(line -> new BuildCommand(line, here.toAbsolutePath().normalize()));
    SystemUnderTest system =
        buildCommand.isPresent() // the build creates the executable, so it need not exist yet
            ? Programs.built(named.path(), nodeArgs)
            : named.load(nodeArgs, Use.PROCESSES);
    return new FixedSource(
        new ProgramSubject(system, logs(), Timeouts.MAELSTROM, flags), buildCommand);
  }

  private Path logs() throws IOException {
    return Files.createDirectories(directory().resolve("node-logs"));
  }

  private Source javaSource(List<String> flags) throws UserException, IOException {
    List<String> args = named.args(nodeArgs);
    Optional<String> ours =
        named instanceof Ours it ? Optional.of(it.program().baseName()) : Optional.empty();
    Optional<String> remark =
        ours.filter(any -> Files.isDirectory(here.resolve(named.name())))
            .map(
                "This tests our %1$s program. To test your directory instead, use ./%1$s"
                    ::formatted);
    try {
      JavaProject project = JavaProject.of(named.path());
      // An edited part may accept other arguments than its jar, so the first step asks it.
      if (ours.isPresent() && !EditedPart.isEdited(named.path())) {
        Programs.checkArgs(SystemUnderTest.part(ours.get(), Path.of(""), args));
      }
      Optional<Path> logs = real ? Optional.of(logs()) : Optional.empty();
      return new ProjectSource(
          project, ProgramCompiler.ofThisJdk(), args, flags, ours, remark, logs);
    } catch (ProgramException e) {
      String advice =
          ". For a program in another language, name its executable file with --bin FILE, and its build command with --build COMMAND";
      boolean isForeign = e instanceof NoSourceException;
      throw UserException.badArgument(e.getMessage() + (isForeign ? advice : ""));
    }
  }
}
