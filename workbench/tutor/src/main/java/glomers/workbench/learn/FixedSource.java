package glomers.workbench.learn;

import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.BuildCommand;
import glomers.workbench.program.executable.Language;
import glomers.workbench.program.executable.ProgramCode;
import glomers.workbench.program.executable.ProgramFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An executable file, or a part of this workbook, which does not change. The executable is watched,
 * with a script's siblings, and with the sources of its build command if it has one. Thread-safe.
 */
public final class FixedSource implements Source {
  private static final String NOT_REBUILT =
      "Nothing was tested, because the build command did not update that file: ";

  private final Subject subject;
  private final Optional<WatchedBuild> build;
  private final boolean isScript; // false if the first build has yet to create the executable
  private volatile Optional<ProgramCode> code;

  /**
   * @param build builds the program at each save; empty if somebody else does, or if it needs none
   */
  public FixedSource(Subject subject, Optional<BuildCommand> build) {
    this.subject = subject;
    this.build = build.map(command -> new WatchedBuild(command, executable().orElseThrow()));
    isScript =
        executable().filter(Files::exists).filter(it -> !ProgramFile.isCompiled(it)).isPresent();
    code = executable().map(ProgramCode::of);
  }

  @Override
  public String name() {
    return subject.program().name();
  }

  @Override
  public Optional<Path> tested() {
    return executable();
  }

  /** A build may write a script, so then a source file with the script's name is preferred. */
  @Override
  public Optional<Path> file() {
    if (build.isEmpty() || (isBinary() && !runningSources().isEmpty())) {
      return code.flatMap(ProgramCode::main);
    }
    Comparator<Path> order =
        Comparator.comparingInt(Path::getNameCount)
            .thenComparing(executable().orElseThrow()::equals);
    List<Path> sources =
        watched().stream().filter(it -> Language.of(it).isPresent()).sorted(order).toList();
    return code.flatMap(known -> known.mainAmong(sources));
  }

  @Override
  public List<Path> runningSources() {
    return code.map(ProgramCode::files).orElse(List.of()).stream().filter(Files::exists).toList();
  }

  /** An editor may have changed the first line of a script, or whether it is executable. */
  @Override
  public Attempt attempt() throws IOException {
    Optional<Long> before = executable().map(WatchedBuild::modified);
    Optional<List<String>> failure =
        build.isPresent() ? build.get().run(this::watched) : Optional.empty();
    if (failure.isPresent()) {
      return new Attempt.Broken(Status.DOES_NOT_COMPILE, failure.get());
    }
    code = executable().map(ProgramCode::of);
    Optional<String> stale = code.flatMap(ProgramCode::staleness);
    if (build.isPresent()
        && stale.isPresent()
        && before.equals(executable().map(WatchedBuild::modified))) {
      return new Attempt.Broken(
          Status.REFUSED, List.of(stale.get() + ".", NOT_REBUILT + build.get().line()));
    }
    return executable()
        .flatMap(ProgramFile::problem)
        .<Attempt>map(problem -> new Attempt.Broken(Status.REFUSED, explained(problem)))
        .orElseGet(() -> new Attempt.Ready(subject));
  }

  @Override
  public boolean isChangedByBuild(Path file) {
    return build.filter(it -> it.hasWritten(file)).isPresent();
  }

  /** A build that makes the file anew makes one that is not executable again. */
  private List<String> explained(String problem) {
    Path file = executable().orElseThrow();
    return build.isPresent() && Files.isRegularFile(file) && !Files.isExecutable(file)
        ? List.of(problem, "Append '&& chmod +x FILE' to your --build command.")
        : List.of(problem);
  }

  @Override
  public Optional<String> remark() {
    return code.filter(any -> build.isEmpty())
        .flatMap(ProgramCode::staleness)
        .map(stale -> stale + ".\nTo rebuild on every save, add --build with your build command.");
  }

  @Override
  public Optional<String> raceAdvice() {
    return executable()
        .filter(file -> ProgramFile.isCompiled(file) && !ProgramFile.reportsRaces(file))
        .map(any ->
            "These steps can miss races between threads. To detect them, build with go build -race, or in C and C++ with -fsanitize=thread.");
  }

  @Override
  public List<Path> watched() {
    Optional<Path> own = executable().filter(any -> isScript || build.isEmpty());
    return Stream.concat(
            own.stream()
                .flatMap(file -> isScript ? WatchedFiles.beside(file).stream() : Stream.of(file)),
            build.stream().flatMap(it -> it.sources().stream()))
        .distinct()
        .toList();
  }

  @Override
  public List<Path> sources() {
    return build.isEmpty() && !isScript ? runningSources() : watched();
  }

  @Override
  public String howToRerun() {
    Optional<Path> unbuilt = executable().filter(any -> build.isEmpty());
    if (unbuilt.filter(ProgramFile::isShellScript).isPresent()) {
      return "Save your script or press r to run the steps again. To watch other files, add --build true.";
    }
    return unbuilt.isPresent() && isBinary()
        ? "Edit and rebuild your program to run the steps again."
        : Source.super.howToRerun();
  }

  private boolean isBinary() {
    return executable().filter(ProgramFile::isCompiled).isPresent();
  }

  private Optional<Path> executable() {
    return subject.program().origin() instanceof SystemUnderTest.Executable file
        ? Optional.of(file.executable().toAbsolutePath().normalize())
        : Optional.empty();
  }
}
