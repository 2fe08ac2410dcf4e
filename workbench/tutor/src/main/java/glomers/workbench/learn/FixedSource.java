package glomers.workbench.learn;

import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.BuildAdvice;
import glomers.workbench.program.executable.BuildCommand;
import glomers.workbench.program.executable.BuiltFile;
import glomers.workbench.program.executable.Launch;
import glomers.workbench.program.executable.ProgramFile;
import glomers.workbench.program.executable.ProgramSources;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Trait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An executable file, or a part of this workbook, which does not change. A save of one of its
 * source files is a save of the program; if somebody else builds it, only what they build is.
 * Thread-safe.
 */
public final class FixedSource implements Source {
  private final Subject subject;
  private final Optional<BuildCommand> build;
  private volatile Optional<Launch> launch = Optional.empty(); // at the last attempt
  private volatile List<Path> recorded; // null until it is first needed

  /**
   * @param build builds the program at each save; empty if somebody else does, or if it needs none
   */
  public FixedSource(Subject subject, Optional<BuildCommand> build) {
    this.subject = subject;
    this.build = build;
  }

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
    if (!recorded().isEmpty()) {
      return built().flatMap(binary -> binary.mainAmong(recorded()));
    }
    try {
      return executable().isPresent()
          ? ProgramSources.toEdit(executable().get())
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // a file is being replaced
    }
  }

  @Override
  public List<Path> runningSources() throws IOException {
    List<Path> files = recorded().stream().filter(Files::exists).toList();
    return files.isEmpty() ? sources() : files;
  }

  /** The source files that a binary's build recorded. They are cached, because a scan is slow. */
  private List<Path> recorded() {
    if (recorded == null) {
      readRecords();
    }
    return recorded;
  }

  private void readRecords() {
    recorded = built().map(BuiltFile::recordedSources).orElse(List.of());
  }

  /** An editor may have changed the first line of a script, or whether it is executable. */
  @Override
  public Attempt attempt() throws IOException {
    Optional<BuildCommand.Failure> failure =
        build.isPresent()
            ? build.get().run(executable().orElseThrow(), this::launch)
            : Optional.empty();
    // A failed build may have deleted the binary, so its earlier records are kept.
    if (failure.map(BuildCommand.Failure::built).orElse(true)) {
      readRecords();
    }
    if (failure.isPresent()) {
      Status status = failure.get().built() ? Status.REFUSED : Status.DOES_NOT_COMPILE;
      return new Attempt.Broken(status, failure.get().lines());
    }
    if (build.isEmpty()) {
      launch();
    }
    return executable()
        .flatMap(ProgramFile::problem)
        .<Attempt>map(problem -> new Attempt.Broken(Status.REFUSED, explained(problem)))
        .orElseGet(() -> new Attempt.Ready(subject));
  }

  /** Finds out anew what the program starts. */
  private Optional<BuiltFile> launch() {
    Optional<Launch> found = executable().map(file -> Launch.of(file, subject.program().args()));
    if (!Thread.currentThread().isInterrupted()) {
      launch = found;
    }
    return found.flatMap(Launch::built);
  }

  /** The classes that the program was seen to start, or else what its files show today. */
  private Optional<BuiltFile> built() {
    return launch
        .flatMap(Launch::built)
        .filter(seen -> !seen.classes().isEmpty())
        .or(() -> executable().flatMap(BuiltFile::of));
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
    Optional<String> old =
        executable()
            .flatMap(
                file ->
                    launch
                        .map(known -> known.remark(file))
                        .orElseGet(() -> BuiltFile.remark(file)));
    Optional<String> how =
        executable()
            .filter(file -> build.isEmpty())
            .flatMap(file -> new BuildAdvice(file, Path.of("")).build())
            .map(line -> "To rebuild on every save, add --build " + RepeatCommand.quoted(line));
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
                    .map(line -> "to detect them, use --build " + RepeatCommand.quoted(line))
                    .or(() -> Language.of(file).flatMap(known -> known.advice(Trait.Topic.RACES))))
        .map(advice -> "These steps can miss races between threads; " + advice + ".");
  }

  /** What a build writes is watched only if somebody else builds. */
  @Override
  public List<Path> watched() throws IOException {
    if (launch.isEmpty() && build.isEmpty()) {
      launch(); // files that were added later would count as a save
    }
    Optional<BuiltFile> built = built();
    List<Path> written =
        built.filter(file -> build.isEmpty()).map(BuiltFile::files).orElse(List.of());
    return executable().filter(written::contains).isPresent()
        ? written
        : Stream.concat(written.stream(), sources(built).stream()).toList();
  }

  @Override
  public List<Path> sources() throws IOException {
    return sources(built());
  }

  /**
   * The program's project, the script that starts what is built, and the recorded sources with
   * their projects. Also the project in which the build runs, if there are no such files, or if the
   * binary was built elsewhere.
   */
  private List<Path> sources(Optional<BuiltFile> built) throws IOException {
    if (executable().isEmpty()) {
      return List.of();
    }
    Path own = executable().get();
    Path program = built.map(BuiltFile::file).orElse(own);
    List<Path> files = built.map(BuiltFile::project).orElse(new ProgramSources(own)).files();
    boolean isWritten = Files.exists(own) && (built.isEmpty() || !own.equals(program));
    Set<Path> all =
        new LinkedHashSet<>(isWritten && !files.contains(own) ? List.of(own) : List.of());
    all.addAll(files);
    all.addAll(ProgramSources.withProjects(recorded()));
    if (build.isPresent() && (all.isEmpty() || wasBuiltElsewhere())) {
      all.addAll(ProgramSources.ofProject(build.get().directory()));
    }
    return List.copyOf(all);
  }

  /** Whether the binary has recorded sources, but none in the directory where the build runs. */
  private boolean wasBuiltElsewhere() {
    Path directory = build.orElseThrow().directory().toAbsolutePath();
    return !recorded().isEmpty()
        && recorded().stream().noneMatch(file -> file.startsWith(directory));
  }

  private Optional<Path> executable() {
    return subject.program().origin() instanceof SystemUnderTest.Executable file
        ? Optional.of(file.executable().toAbsolutePath().normalize())
        : Optional.empty();
  }
}
