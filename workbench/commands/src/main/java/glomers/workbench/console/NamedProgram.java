package glomers.workbench.console;

import glomers.workbench.program.JavaProject;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.ProgramCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A program that was specified on the command line, but has not been loaded yet. Immutable. */
public sealed interface NamedProgram {
  /** How a program will run. */
  enum Use {
    SIMULATION,
    PROCESSES,
    /** Maelstrom runs the program. Its files are kept, so the user can rerun the command. */
    MAELSTROM
  }

  /** Returns the program's directory or executable file. */
  Path path();

  /** Returns the challenge that provides the default settings for testing this program. */
  Optional<String> challenge();

  /** Returns the flag that specified the program; empty for a positional argument. */
  Optional<String> flag();

  /**
   * Prepares the program to run, compiling it if necessary.
   *
   * @param args the arguments that the user passes to the program
   * @throws UserException if the program does not compile, or does not support {@code use}
   */
  SystemUnderTest load(List<String> args, Use use) throws UserException;

  /** Returns the program's name as it appears in messages and commands. */
  default String name() {
    return flag().isPresent() ? path().toString() : RepeatCommand.word(path());
  }

  /** Returns the program's built-in arguments, if any, followed by the given ones. */
  default List<String> args(List<String> given) {
    return given;
  }

  /** Returns the command-line arguments that specify this program. */
  default List<String> words() {
    return flag().map(flag -> List.of(flag, name())).orElse(List.of(name()));
  }

  /** Returns the command that tests this program with real processes. */
  default String testCommand() {
    return RepeatCommand.of(Stream.concat(Stream.of("test"), words().stream()).toList(), List.of());
  }

  /** Returns a warning if the built program is older than its source. */
  default Optional<String> staleness() {
    return Optional.empty();
  }

  /** Creates a usage error, prefixed with the flag that specified this program, if any. */
  default UserException refusal(String problem) {
    return UserException.badArgument(flag().map(flag -> flag + ": ").orElse("") + problem);
  }

  /** One of this workbook's programs. */
  record Ours(OurProgram program) implements NamedProgram {
    @Override
    public Path path() {
      return Programs.HOME.resolve(program.source()).toAbsolutePath().normalize();
    }

    @Override
    public Optional<String> challenge() {
      return Optional.of(program.challenge().id());
    }

    @Override
    public Optional<String> flag() {
      return Optional.empty();
    }

    @Override
    public String name() {
      return program.name();
    }

    @Override
    public List<String> args(List<String> given) {
      return Stream.concat(program.args().stream(), given.stream()).toList();
    }

    @Override
    public SystemUnderTest load(List<String> args, Use use) throws UserException {
      return program.isExercise()
          ? OwnProgram.of(this, args, use)
          : Programs.checkedPart(program.baseName(), args(args), use).withLabel(program.label());
    }
  }

  /** A directory with the user's Java source. */
  record Project(Path path, Optional<String> flag) implements NamedProgram {
    public static Project ofFlag(Path directory) {
      return new Project(directory, Optional.of("--program"));
    }

    @Override
    public Optional<String> challenge() {
      return new JavaProject(path).challenge();
    }

    @Override
    public SystemUnderTest load(List<String> args, Use use) throws UserException {
      return OwnProgram.of(this, args, use);
    }
  }

  /** An executable file, in any language. */
  record Executable(Path path, Optional<String> challenge, Optional<String> flag)
      implements NamedProgram {
    public static Executable ofFlag(Path file, Optional<String> challenge) {
      return new Executable(file, challenge, Optional.of("--bin"));
    }

    @Override
    public SystemUnderTest load(List<String> args, Use use) throws UserException {
      refuseJavaSource();
      return Programs.executable(this, args);
    }

    /**
     * Rejects a {@code .java} file, and asks for its project directory instead. Otherwise the user
     * would get unhelpful advice on making the file executable.
     */
    public void refuseJavaSource() throws UserException {
      if (flag.isEmpty() && name().endsWith(".java") && !Files.isExecutable(path)) {
        throw refusal(name() + " is a source file: pass its project directory instead");
      }
    }

    @Override
    public Optional<String> staleness() {
      return ProgramCode.of(path).staleness();
    }
  }
}
