package glomers.workbench.learn;

import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.learn.steps.ThreadFindings;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.program.EditedPart;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.ProgramProcess;
import glomers.workbench.program.RefusedSourceException;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SourceFile;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A Java program, compiled from its source at each save: a learner's, or a part of this workbook.
 * Not thread-safe.
 */
public final class ProjectSource implements Source {

  private static final String REPLAY_TEST = "replay_the_last_failure";

  private final JavaProject project;
  private final ProgramCompiler compiler;
  private final List<String> args;
  private final List<String> climbFlags;
  private final Optional<String> part;
  private final Optional<String> remark;
  private final Optional<Path> processLogs;

  /**
   * @param args the program's arguments
   * @param climbFlags the flags of the command that lets it climb
   */
  public ProjectSource(
      JavaProject project, ProgramCompiler compiler, List<String> args, List<String> climbFlags) {
    this(project, compiler, args, climbFlags, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /**
   * A program that may be a part of this workbook.
   *
   * @param part the part's name
   * @param remark what is said beside each verdict
   * @param processLogs the directory for the logs, if the nodes run as processes; empty to simulate
   */
  public ProjectSource(
      JavaProject project,
      ProgramCompiler compiler,
      List<String> args,
      List<String> climbFlags,
      Optional<String> part,
      Optional<String> remark,
      Optional<Path> processLogs) {
    this.project = project;
    this.compiler = compiler;
    this.args = List.copyOf(args);
    this.climbFlags = List.copyOf(climbFlags);
    this.part = part;
    this.remark = remark;
    this.processLogs = processLogs;
  }

  @Override
  public String name() {
    return part.orElseGet(project::name);
  }

  @Override
  public String title() {
    return part.map(name -> name + ", our solution").orElseGet(this::name);
  }

  @Override
  public Optional<Path> tested() {
    return Optional.of(project.directory());
  }

  @Override
  public Attempt attempt() {
    try {
      if (processLogs.isPresent()) {
        SystemUnderTest system = asProcesses(load(Optional.empty()));
        Path logs = processLogs.get();
        return new Attempt.Ready(
            new ProgramSubject(
                system, Optional.empty(), Optional.empty(), logs, Timeouts.MAELSTROM, climbFlags));
      }
      String word = part.orElse(RepeatCommand.word(project.directory()));
      String real = RepeatCommand.ofRealClimb(word, climbFlags, args);
      return new Attempt.Ready(subject(load(Optional.of(real))));
    } catch (RefusedSourceException e) {
      return new Attempt.Broken(
          e.compiles() ? Status.REFUSED : Status.DOES_NOT_COMPILE, e.briefLines(), e.compiles());
    } catch (ProgramException e) {
      return new Attempt.Broken(Status.REFUSED, List.of(e.getMessage()));
    }
  }

  private LoadedProgram load(Optional<String> realCommand) throws ProgramException {
    return compiler.load(project, name(), realCommand);
  }

  /** Writes the classes to where processes find them: for an exercise, a temporary directory. */
  private SystemUnderTest asProcesses(LoadedProgram program) throws ProgramException {
    if (part.flatMap(OurProgram::named).filter(ours -> !ours.isExercise()).isPresent()) {
      EditedPart.of(project.directory());
      return SystemUnderTest.part(name(), part(program), args);
    }
    List<String> command =
        part.isPresent()
            ? ProgramProcess.temporaryCommand(program, false)
            : ProgramProcess.command(program.compiled(), program);
    return SystemUnderTest.fromSource(
        name(), new SystemUnderTest.FromSource(project.directory(), command, program, part), args);
  }

  /** What concerns threads is looked for while the first steps run. */
  private Subject subject(LoadedProgram program) throws ProgramException {
    Optional<ThreadFindings> threads = Optional.of(new ThreadFindings(program, args));
    SystemUnderTest system =
        part.map(name -> SystemUnderTest.part(name, part(program), args))
            .orElseGet(() -> SystemUnderTest.simulated(project, program, args));
    return new ProgramSubject(
        system, system.inProcess(), threads, Path.of(""), Timeouts.MAELSTROM, climbFlags);
  }

  private SystemUnderTest.Part part(LoadedProgram program) {
    return new SystemUnderTest.Part(project.directory().resolve("node"), Optional.of(program));
  }

  /** The file with the program, or else the first. */
  @Override
  public Optional<Path> file() {
    try {
      List<SourceFile> files = project.read();
      return files.stream()
          .filter(file -> file.text().contains("implements NodeProgram"))
          .findFirst()
          .or(() -> files.stream().findFirst())
          .map(SourceFile::path);
    } catch (ProgramException e) {
      return Optional.empty();
    }
  }

  /** A failure names lines that show a mistake, but that does not tell which file has it. */
  @Override
  public Optional<Path> fileToEdit(StepReport report) {
    return part.isEmpty() && watched().size() > 1 ? Optional.of(project.directory()) : file();
  }

  @Override
  public Optional<String> replayTest() {
    return project.testWith(REPLAY_TEST).map(name -> name + "#" + REPLAY_TEST);
  }

  @Override
  public Optional<String> remark() {
    return remark.or(project::problemForMaven);
  }

  /** Writes the classes, so that the project's script {@code node} runs this version. */
  @Override
  public void solved() throws IOException {
    if (part.isPresent()) {
      return; // its build writes them
    }
    try {
      if (compiler.compile(project) instanceof Compiled compiled) {
        compiled.write(project.classes());
      }
    } catch (ProgramException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public List<Path> watched() {
    try {
      return project.files();
    } catch (ProgramException e) {
      return List.of(); // a file comes back with the next save
    }
  }
}
