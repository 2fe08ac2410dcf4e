package glomers.workbench.cli;

import glomers.workbench.checker.Verdict;
import glomers.workbench.interleaving.Interleaving;
import glomers.workbench.learn.steps.ThreadFindings;
import glomers.workbench.program.Compilation;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.program.Compilation.Failed;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.ProgramProcess;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SourceProblem;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.races.Race;
import glomers.workbench.races.Races;
import glomers.workbench.races.Sharing;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A Java program of the user's own, compiled from its source. */
final class OwnProgram {
  private static final int PROBLEMS_SHOWN = 20;

  private OwnProgram() {}

  /**
   * Compiles and loads a program.
   *
   * @param simulated whether it will be simulated, or else run as processes
   * @throws UserException if it can't be compiled, loaded or, where wanted, simulated
   */
  static SystemUnderTest of(Path directory, List<String> args, boolean simulated)
      throws UserException {
    try {
      return load(compile(directory, simulated), args, simulated);
    } catch (ProgramException e) {
      throw bad(e.getMessage());
    }
  }

  /** Loads an exercise's solution. Its errors name no flag. */
  static SystemUnderTest ofExercise(Path directory, boolean simulated) throws UserException {
    try {
      return load(compile(directory, simulated), List.of(), simulated);
    } catch (ProgramException e) {
      throw UserException.badArgument(e.getMessage());
    }
  }

  /**
   * What threads can break in a program. Immutable.
   *
   * @param interleaving an order of calls that breaks it
   * @param remark why the check may have missed a mistake
   */
  record ThreadReport(
      List<Race> races, Optional<Interleaving> interleaving, Optional<String> remark) {
    Verdict verdict() {
      if (!races.isEmpty() || interleaving.isPresent()) {
        return Verdict.INVALID;
      }
      return remark.isPresent() ? Verdict.UNKNOWN : Verdict.VALID;
    }
  }

  /**
   * Compiles a program, and finds what threads can break in it.
   *
   * @throws UserException if it can't be compiled, loaded or simulated
   */
  static ThreadReport races(Path directory, List<String> args) throws UserException {
    try {
      Compiled compiled = compile(directory, true);
      load(compiled, args, true);
      ThreadFindings threads = new ThreadFindings(compiled, args);
      Races.Report races = threads.races();
      Optional<Interleaving> broken =
          Arrays.stream(Sharing.values())
              .filter(any -> !races.isOverrun()) // each search would wait as long again
              .flatMap(sharing -> threads.interleaving(sharing).stream())
              .findFirst();
      return new ThreadReport(races.races(), broken, threads.remark());
    } catch (ProgramException e) {
      throw bad(e.getMessage());
    }
  }

  private static Compiled compile(Path directory, boolean simulated) throws ProgramException {
    Compilation compilation = ProgramCompiler.ofThisJdk().compile(JavaProject.of(directory));
    if (compilation instanceof Failed failed) {
      throw new ProgramException(directory + " does not compile:\n" + list(failed.errors()));
    }
    Compiled compiled = (Compiled) compilation;
    if (simulated && !compiled.notSimulated().isEmpty()) {
      throw new ProgramException(
          directory
              + " can't be simulated:\n"
              + list(compiled.notSimulated())
              + "\nReal processes may do this: "
              + RepeatCommand.launcher()
              + " test --program "
              + RepeatCommand.quoted(directory.toString()));
    }
    return compiled;
  }

  private static SystemUnderTest load(Compiled compiled, List<String> args, boolean simulated)
      throws UserException, ProgramException {
    LoadedProgram program = LoadedProgram.load(compiled);
    SystemUnderTest.FromSource origin =
        new SystemUnderTest.FromSource(
            compiled.project().directory().toAbsolutePath().normalize(),
            simulated ? List.of() : ProgramProcess.command(compiled, program),
            program);
    SystemUnderTest system = SystemUnderTest.fromSource(compiled.project().name(), origin, args);
    if (simulated) {
      Programs.checkArgs(system);
    }
    return system;
  }

  private static UserException bad(String message) {
    return UserException.badArgument("--program: " + message);
  }

  private static String list(List<SourceProblem> problems) {
    String shown =
        problems.stream()
            .limit(PROBLEMS_SHOWN)
            .map(SourceProblem::text)
            .collect(Collectors.joining("\n"));
    int left = problems.size() - PROBLEMS_SHOWN;
    return left > 0 ? shown + "\nand " + left + " more" : shown;
  }
}
