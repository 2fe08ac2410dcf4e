package glomers.workbench.console;

import glomers.workbench.console.NamedProgram.Ours;
import glomers.workbench.console.NamedProgram.Use;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.ProgramProcess;
import glomers.workbench.program.RefusedSourceException;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.SystemUnderTest.FromSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A Java program that is compiled from its source: the user's own, or an exercise's solution. */
public final class OwnProgram {

  private OwnProgram() {}

  /**
   * Compiles and loads a program.
   *
   * @throws UserException if it can't be compiled, loaded or, where wanted, simulated
   */
  public static LoadedProgram load(NamedProgram named, Use use) throws UserException {
    Optional<String> real = Optional.of(named.testCommand()).filter(any -> use == Use.SIMULATION);
    try {
      return ProgramCompiler.ofThisJdk().load(JavaProject.of(named.path()), named.name(), real);
    } catch (ProgramException e) {
      throw e instanceof RefusedSourceException refused && refused.compiles()
          ? new NotSimulatedException(named, refused)
          : named.refusal(e.getMessage());
    }
  }

  /**
   * Loads a program, and makes it ready to run. Nothing is written beside an exercise's solution.
   */
  static SystemUnderTest of(NamedProgram named, List<String> args, Use use) throws UserException {
    LoadedProgram program = load(named, use);
    JavaProject project = program.compiled().project();
    Optional<String> ours = Optional.of(named.name()).filter(any -> named instanceof Ours);
    List<String> process = List.of();
    try {
      if (use != Use.SIMULATION) {
        process =
            ours.isPresent()
                ? ProgramProcess.temporaryCommand(program, use == Use.MAELSTROM)
                : ProgramProcess.command(program.compiled(), program);
      }
    } catch (ProgramException e) {
      throw named.refusal(e.getMessage());
    }
    Path directory = project.directory().toAbsolutePath().normalize();
    FromSource origin = new FromSource(directory, process, program, ours);
    SystemUnderTest system = SystemUnderTest.fromSource(ours.orElse(project.name()), origin, args);
    if (use == Use.SIMULATION || ours.isPresent()) {
      Programs.checkArgs(system);
    }
    return system;
  }
}
