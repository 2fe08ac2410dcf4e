package glomers.workbench.learn;

import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.BuildAdvice;
import glomers.workbench.program.executable.BuildCommand;
import glomers.workbench.program.executable.BuiltFile;
import glomers.workbench.program.executable.ProgramFile;
import glomers.workbench.program.executable.ProgramSources;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Trait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An executable file, or a part of this workbook, which does not change. A save of one of its
 * source files is a save of the program; if somebody else builds it, only what they build is.
 * Thread-safe.
 *
 * @param build builds the program at each save; empty if somebody else does, or if it needs none
 */
public record FixedSource(Subject subject, Optional<BuildCommand> build) implements Source {
  /** A program that is not built here. */
  public FixedSource(Subject subject) {
    this(subject, Optional.empty());
  }

  @Override
  public String name() {
    return subject.program().name();
  }

  @Override
  public Optional<Path> tested() {
    return executable();
  }

  @Override
  public Optional<Path> file() {
    try {
      return executable().isPresent()
          ? ProgramSources.toEdit(executable().get())
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // a file is being replaced
    }
  }

  /** An editor may have changed the first line of a script, or whether it is executable. */
  @Override
  public Attempt attempt() throws IOException {
    Optional<BuildCommand.Failure> failure =
        build.isPresent() ? build.get().run(executable().orElseThrow()) : Optional.empty();
    if (failure.isPresent()) {
      Status status = failure.get().built() ? Status.REFUSED : Status.DOES_NOT_COMPILE;
      return new Attempt.Broken(status, failure.get().lines());
    }
    return executable()
        .flatMap(ProgramFile::problem)
        .<Attempt>map(problem -> new Attempt.Broken(Status.REFUSED, explained(problem)))
        .orElseGet(() -> new Attempt.Ready(subject));
  }

  /** A build that makes the file anew makes one that is not executable again. */
  private List<String> explained(String problem) {
    Path file = executable().orElseThrow();
    return build.isPresent() && Files.isRegularFile(file) && !Files.isExecutable(file)
        ? List.of(problem, "Let --build do it, too: it may end with && chmod +x FILE")
        : List.of(problem);
  }

  @Override
  public Optional<String> remark() {
    Optional<String> old = executable().flatMap(BuiltFile::remark);
    Optional<String> how =
        executable()
            .filter(file -> build.isEmpty())
            .flatMap(file -> new BuildAdvice(file, Path.of("")).build())
            .map(line -> "To build it at each save, add --build " + RepeatCommand.quoted(line));
    return old.map(stale -> stale + how.map(line -> ".\n" + line).orElse("")).or(() -> how);
  }

  @Override
  public Optional<String> raceAdvice() {
    return executable()
        .flatMap(BuiltFile::of)
        .map(BuiltFile::file)
        .filter(file -> ProgramFile.isCompiled(file) && !ProgramFile.reportsRaces(file))
        .flatMap(
            file ->
                new BuildAdvice(file, Path.of(""))
                    .races()
                    .map(
                        line -> "with --build " + RepeatCommand.quoted(line) + ", learn shows them")
                    .or(() -> Language.of(file).flatMap(known -> known.advice(Trait.Topic.RACES))))
        .map(advice -> "These steps can miss races between threads: " + advice + ".");
  }

  /** What a build writes is watched only if somebody else builds. */
  @Override
  public List<Path> watched() throws IOException {
    Optional<BuiltFile> built = executable().flatMap(BuiltFile::of);
    List<Path> written =
        built.filter(file -> build.isEmpty()).map(BuiltFile::files).orElse(List.of());
    return executable().filter(written::contains).isPresent()
        ? written
        : Stream.concat(written.stream(), sources(built).stream()).toList();
  }

  @Override
  public List<Path> sources() throws IOException {
    return sources(executable().flatMap(BuiltFile::of));
  }

  /** The program's project, and the script that starts what is built, if there is one. */
  private List<Path> sources(Optional<BuiltFile> built) throws IOException {
    if (executable().isEmpty()) {
      return List.of();
    }
    Path own = executable().get();
    Path program = built.map(BuiltFile::file).orElse(own);
    List<Path> files = new ProgramSources(program).files();
    boolean isWritten = Files.exists(own) && (built.isEmpty() || !own.equals(program));
    return isWritten && !files.contains(own)
        ? Stream.concat(Stream.of(own), files.stream()).toList()
        : files;
  }

  private Optional<Path> executable() {
    return subject.program().origin() instanceof SystemUnderTest.Executable file
        ? Optional.of(file.executable().toAbsolutePath().normalize())
        : Optional.empty();
  }
}
