package glomers.workbench.cli;

import glomers.workbench.program.OurProgram;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.BuiltFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A program that a word or a flag names, and that is not loaded yet. Immutable. */
sealed interface NamedProgram {
  /** How a program will run. */
  enum Use {
    SIMULATION,
    PROCESSES,
    /** As processes, from a printed command that must still work when the workbench has ended. */
    MAELSTROM
  }

  /** Its directory, or its executable file. */
  Path path();

  /** The challenge whose settings it gets, unless flags change them. */
  Optional<String> challenge();

  /** The flag that names it; empty if a word does. */
  Optional<String> flag();

  /**
   * Makes it ready to run.
   *
   * @param args the arguments that the user gives it
   * @throws UserException if it does not compile, or can't run this way
   */
  SystemUnderTest load(List<String> args, Use use) throws UserException;

  /** Its name in messages and commands. */
  default String name() {
    return flag().isPresent() ? path().toString() : RepeatCommand.word(path());
  }

  /** All of its arguments, given the user's. */
  default List<String> args(List<String> given) {
    return given;
  }

  /** The words that name it on a command line. */
  default List<String> words() {
    return flag().map(flag -> List.of(flag, name())).orElse(List.of(name()));
  }

  /** The command that tests it as real processes. */
  default String testCommand() {
    return RepeatCommand.of(Stream.concat(Stream.of("test"), words().stream()).toList(), List.of());
  }

  /** A remark if what runs is older than its source. */
  default Optional<String> staleness() {
    return Optional.empty();
  }

  /** The error about a problem of this program. */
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
          ? OwnProgram.ofExercise(this, args, use)
          : Programs.checkedPart(program.baseName(), args(args), use).withLabel(program.label());
    }
  }

  /** A directory with the user's Java source. */
  record Project(Path path, Optional<String> challenge, Optional<String> flag)
      implements NamedProgram {
    static Project ofFlag(Path directory, Optional<String> challenge) {
      return new Project(directory, challenge, Optional.of("--program"));
    }

    @Override
    public SystemUnderTest load(List<String> args, Use use) throws UserException {
      return OwnProgram.of(this, args, use);
    }
  }

  /** An executable file, in any language. */
  record Executable(Path path, Optional<String> challenge, Optional<String> flag)
      implements NamedProgram {
    static Executable ofFlag(Path file, Optional<String> challenge) {
      return new Executable(file, challenge, Optional.of("--bin"));
    }

    @Override
    public SystemUnderTest load(List<String> args, Use use) throws UserException {
      refuseJavaSource();
      return Programs.executable(this, args);
    }

    /** A user who names a Java file means its project, and needs no advice on executables. */
    void refuseJavaSource() throws UserException {
      if (flag.isEmpty() && name().endsWith(".java") && !Files.isExecutable(path)) {
        throw refusal(name() + " is a source file: name the directory of its program");
      }
    }

    @Override
    public Optional<String> staleness() {
      return BuiltFile.remark(path);
    }
  }
}
