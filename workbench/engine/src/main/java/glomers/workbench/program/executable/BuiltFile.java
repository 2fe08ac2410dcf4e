package glomers.workbench.program.executable;

import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Languages;
import glomers.workbench.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The output of a program's build: either the executable itself, or the file that its launcher
 * script starts. Immutable.
 *
 * @param classes the program's jars and class files; empty unless a JVM was observed running it
 * @param project the sources from which the file is built
 */
public record BuiltFile(Path file, List<Path> classes, ProgramSources project) {
  private static final String ZIP_MAGIC = "PK\003\004";
  private static final int MAX_FILES = 500;

  public BuiltFile {
    classes = List.copyOf(classes);
  }

  /**
   * Finds a program's build output by inspecting files, without running the program. Returns empty
   * if none is found, as for a hand-written script.
   */
  public static Optional<BuiltFile> of(Path program) {
    return Stream.concat(
            Stream.of(program.toAbsolutePath().normalize()), ShellScript.files(program).stream())
        .filter(BuiltFile::isBuilt)
        .findFirst()
        .map(file -> new BuiltFile(file, List.of(), new ProgramSources(file)));
  }

  private static boolean isBuilt(Path file) {
    try {
      return ProgramFile.isCompiled(file)
          || TextFile.firstLine(file).startsWith(ZIP_MAGIC)
          || (JavaScript.isJavaScript(file) && !new ProgramSources(file).files().contains(file));
    } catch (IOException e) {
      return false; // the file's project can't be read, so assume that the file was not built
    }
  }

  /**
   * Returns the build's output files. For JavaScript, these are the scripts in the output
   * directory, because the compiler writes one per source file.
   */
  public List<Path> files() {
    if (!JavaScript.isJavaScript(file)) {
      return classes.isEmpty() ? List.of(file) : classes;
    }
    try (Stream<Path> all = Files.list(file.getParent())) {
      return all.filter(JavaScript::isJavaScript).sorted().limit(MAX_FILES).toList();
    } catch (IOException e) {
      return List.of(file); // a build may be replacing the directory, so use the one known file
    }
  }

  /**
   * A snapshot of a file's attributes, for detecting changes. The modification time alone is not
   * enough, because a build may restore an old timestamp.
   */
  record Version(Path file, Map<String, Object> attributes) {}

  /** Returns a snapshot of each output file that exists. */
  List<Version> versions() {
    List<Version> versions = new ArrayList<>();
    for (Path output : files()) {
      try {
        versions.add(
            new Version(output, Files.readAttributes(output, "lastModifiedTime,size,fileKey")));
      } catch (IOException e) {
        // Skip a file that has been deleted in the meantime.
      }
    }
    return versions;
  }

  /**
   * Whether a build changed any output file. A file without an earlier snapshot is not necessarily
   * new, so it counts as changed only if its timestamp is at or after the start of the build.
   *
   * @param before the snapshots taken before the build
   * @param timeAttribute the file attribute to use as the timestamp, such as {@code unix:ctime}
   */
  boolean hasChanged(List<Version> before, FileTime began, String timeAttribute)
      throws IOException {
    for (Version now : versions()) {
      if (before.stream().anyMatch(old -> old.file.equals(now.file))
          ? !before.contains(now)
          : began.compareTo((FileTime) Files.getAttribute(now.file, timeAttribute)) <= 0) {
        return true;
      }
    }
    return false;
  }

  private FileTime lastModified() {
    return files().stream()
        .map(ProgramSources::modified)
        .max(Comparator.naturalOrder())
        .orElse(ProgramSources.modified(file));
  }

  /**
   * Returns the most recently modified source file, if the build output exists and is older. If the
   * build recorded its sources, the project's other programs don't count.
   */
  Optional<Path> newerSource() throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    FileTime built = lastModified();
    List<Path> recorded = recordedSources();
    List<Path> others = recorded.isEmpty() ? code() : ProgramSources.withProjects(recorded);
    return Stream.concat(recorded.stream(), others.stream())
        .filter(source -> ProgramSources.modified(source).compareTo(built) > 0)
        .filter(source -> recorded.isEmpty() || BinarySources.mayUse(recorded, source))
        .max(Comparator.comparing(ProgramSources::modified));
  }

  /** Returns the source files that may need compiling, which excludes Python files, for example. */
  private List<Path> code() throws IOException {
    List<Language> interpreted =
        Languages.ALL.stream().filter(Language::isOnlyInterpreted).toList();
    return project.code().stream()
        .filter(source -> classes.isEmpty() || LoadedClasses.isSource(source))
        .filter(source -> interpreted.stream().noneMatch(language -> language.isSource(source)))
        .toList();
  }

  /**
   * Returns a warning if the program is older than a source file in its project, and so may lack
   * the latest edits. Timestamps do not prove this, so the warning does not affect the verdict.
   */
  public static Optional<String> remark(Path program) {
    try {
      return of(program.toRealPath()).flatMap(built -> built.remark());
    } catch (IOException e) {
      return Optional.empty(); // the program's age is unknown, so don't warn
    }
  }

  Optional<String> remark() {
    try {
      return newerSource()
          .map(source -> olderThanMessage(source) + ", so you may need to rebuild it");
    } catch (IOException e) {
      return Optional.empty(); // the age of the sources is unknown, so don't warn
    }
  }

  String olderThanMessage(Path source) {
    Path directory = project.directory();
    Path shown = source.startsWith(directory) ? directory.relativize(source) : source;
    return "%s is older than %s".formatted(file.getFileName(), shown);
  }

  /**
   * Returns the source files that a binary's build recorded. Returns none if they all lie outside
   * the binary's project, because the project was then probably copied along with its binary.
   */
  public List<Path> recordedSources() {
    List<Path> files =
        ProgramFile.isCompiled(file) ? BinarySources.of(UserProject.realPath(file)) : List.of();
    boolean isCopy =
        !Files.isSymbolicLink(file)
            && ProgramSources.isProject(project.directory())
            && inProject(files).isEmpty();
    return isCopy ? List.of() : files;
  }

  /** Picks the file to edit from {@link #recordedSources}; empty if the choice is unclear. */
  public Optional<Path> mainAmong(List<Path> recorded) {
    List<Path> own = inProject(recorded);
    List<Path> candidates = new ArrayList<>(own.isEmpty() ? recorded : own);
    candidates.sort(Comparator.comparingInt(Path::getNameCount));
    return ProgramSources.mainFile(candidates, stem());
  }

  private List<Path> inProject(List<Path> files) {
    Path directory = UserProject.realPath(project.directory());
    return files.stream()
        .filter(source -> UserProject.realPath(source).startsWith(directory))
        .toList();
  }

  private String stem() {
    return file.getFileName().toString().replaceFirst("\\.[^.]+$", "");
  }

  /** Returns the main source file of this build output; empty if it can't be identified. */
  Optional<Path> source() throws IOException {
    String stem = stem();
    List<Path> mapped = JavaScript.sources(file);
    List<Path> code = code();
    List<Path> typeScript = code.stream().filter(JavaScript::isTypeScript).toList();
    return ProgramSources.mainFile(mapped, stem)
        .or(() -> mapped.stream().findFirst())
        .or(
            () ->
                ProgramSources.mainFile(
                    JavaScript.isJavaScript(file) && !typeScript.isEmpty() ? typeScript : code,
                    stem));
  }
}
