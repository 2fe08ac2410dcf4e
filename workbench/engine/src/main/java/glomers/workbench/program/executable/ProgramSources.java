package glomers.workbench.program.executable;

import glomers.workbench.program.language.Languages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the source files and build files of a program in any language. Immutable.
 *
 * @param program the file that is executed
 */
public record ProgramSources(Path program) {
  private static final int MAX_FILES = 500;

  /** The maximum number of directory entries to scan. A script may be in a huge home directory. */
  static final int MAX_ENTRIES = 3000;

  /**
   * How many enclosing directories are searched for a build file. Three are enough to reach the
   * project root from {@code target/release/node}.
   */
  private static final int MAX_LEVELS = 3;

  /** Matches source files in languages that {@link Languages} does not list. */
  private static final Pattern OTHER_SOURCE_FILE =
      Pattern.compile(
          "(?i).*\\.(ad[bs]|asm|clj[cs]?|cr|cu|d|dart|el|erl|f(90|95|03|08)?|fs[ix]?|gleam|groovy|h|hrl"
              + "|l?hs|jl|kts?|lisp|lua|mli?|mm?|nims?|pas|php|proto|rkt|s|sbt|sc|scala|scm|swift|v|vb"
              + "|zig)");

  /**
   * Matches the names of common build files. The {@link Languages} may recognise additional ones.
   */
  private static final Pattern BUILD_FILE =
      Pattern.compile(
          "(GNU)?[Mm]akefile|CMakeLists\\.txt|meson\\.build|build\\.(zig|gradle|gradle\\.kts|sbt)"
              + "|Package\\.swift|dune-project|[Jj]ustfile|tsconfig\\..*json|deno\\.jsonc?"
              + "|(pyproject|gleam)\\.toml|Cargo\\.lock|go\\.(sum|work)|deps\\.edn|rebar\\.config"
              + "|.*\\.(cabal|cmake|csproj|fsproj|mk|nimble)");

  private static final Pattern TEST =
      Pattern.compile("test_.*|(.*[._-])?(tests?|spec)\\..*|.*Tests?\\..*");

  /** The names of directories that hold generated files or third-party code. */
  private static final Set<String> EXCLUDED_DIRECTORIES =
      Set.of(
          "_build",
          "build",
          "dist",
          "node_modules",
          "obj",
          "out",
          "store",
          "target",
          "vendor",
          "venv",
          "__pycache__");

  /** Matches a path, relative to a project, in a directory that builds write to. */
  private static final String BUILD_OUTPUT = "(_?build|dist|obj|out|target)/.*";

  /** A regular expression for the conventional names of a program's main source file. */
  private static final String MAIN_FILE_NAMES = "main|index|__main__";

  /**
   * Returns the project root: the nearest enclosing directory with a build file, or else the
   * program's own directory. Only a few levels are searched, unless the program is inside a {@code
   * build} or {@code target} directory.
   */
  public Path directory() {
    Path programDirectory = program.toAbsolutePath().normalize().getParent();
    List<Path> ancestors =
        Stream.iterate(programDirectory, ancestor -> ancestor != null, Path::getParent).toList();
    return Stream.concat(
            ancestors.stream().limit(MAX_LEVELS),
            ancestors.stream()
                .filter(ancestor -> ancestor.endsWith("build") || ancestor.endsWith("target"))
                .map(Path::getParent))
        .filter(directory -> isProject(directory))
        .findFirst()
        .orElse(programDirectory);
  }

  static boolean isProject(Path directory) {
    return !manifests(directory).isEmpty();
  }

  static List<Path> manifests(Path directory) {
    return entries(directory, MAX_ENTRIES).stream().filter(ProgramSources::isManifest).toList();
  }

  static FileTime modified(Path file) {
    try {
      return Files.getLastModifiedTime(file);
    } catch (IOException e) {
      return FileTime.fromMillis(0); // the file has probably been deleted, so treat it as very old
    }
  }

  /** Returns the source and build files, shallowest first, excluding build output. */
  public List<Path> files() throws IOException {
    Path root = directory();
    boolean isCached = !isProject(root) && (isCache(root) || isCache(root.resolve("..")));
    List<Path> files = isCached ? List.of() : walk(root, ProgramSources::mayHaveSource);
    Path programDirectory = program.toAbsolutePath().normalize().getParent();
    boolean isOutput =
        !programDirectory.equals(root) && JavaScript.isOutput(programDirectory, files);
    return files.stream()
        .filter(file -> !(isOutput && file.startsWith(programDirectory)))
        .sorted(Comparator.comparingInt(Path::getNameCount).thenComparing(file -> file))
        .toList();
  }

  /**
   * Returns a binary's recorded sources, and the other files of their projects. Build output is
   * excluded, because each build would look like a save.
   */
  public static List<Path> withProjects(List<Path> recorded) {
    Set<Path> roots = new LinkedHashSet<>();
    Set<Path> files = new LinkedHashSet<>();
    for (Path source : recorded.stream().map(UserProject::realPath).toList()) {
      Path root = new ProgramSources(source).directory();
      if (!root.relativize(source).toString().matches(BUILD_OUTPUT)) {
        if (roots.add(root)) {
          files.addAll(walk(root, ProgramSources::mayHaveSource));
        }
        files.add(source);
      }
    }
    return List.copyOf(files);
  }

  /**
   * Returns a directory's source and build files. Returns none if it has no build file, or if it is
   * the home directory or the workbook.
   */
  public static List<Path> ofProject(Path directory) {
    return isProject(directory)
            && UserProject.of(UserProject.realPath(directory).resolve("node")).isPresent()
        ? walk(directory, ProgramSources::mayHaveSource)
        : List.of();
  }

  /**
   * Collects source and build files breadth-first, so that the deepest files are the ones omitted
   * if a limit is reached.
   */
  static List<Path> walk(Path root, Predicate<Path> shouldEnter) {
    List<Path> files = new ArrayList<>();
    Deque<Path> directories = new ArrayDeque<>(List.of(root));
    int entriesLeft = MAX_ENTRIES;
    while (!directories.isEmpty() && entriesLeft > 0 && files.size() < MAX_FILES) {
      for (Path entry : entries(directories.remove(), entriesLeft)) {
        entriesLeft--;
        if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
          if (shouldEnter.test(entry)) {
            directories.add(entry);
          }
        } else if (files.size() < MAX_FILES && isSource(entry) && !JavaScript.isGenerated(entry)) {
          files.add(entry);
        }
      }
    }
    return files;
  }

  static boolean mayHaveSource(Path directory) {
    String name = directory.getFileName().toString();
    return !name.startsWith(".") && !EXCLUDED_DIRECTORIES.contains(name) && !isCache(directory);
  }

  /** Whether a directory has a cache tag. Cargo tags its output directory, whatever its name. */
  private static boolean isCache(Path directory) {
    return Files.exists(directory.resolve("CACHEDIR.TAG"));
  }

  private static List<Path> entries(Path directory, int limit) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.limit(limit).sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of(); // the directory is deleted or unreadable, so treat it as empty
    }
  }

  /** Returns the non-test source files, including build scripts such as {@code build.sbt}. */
  public List<Path> code() throws IOException {
    return files().stream().filter(file -> isCode(file) && !isTest(file)).toList();
  }

  static boolean isTest(Path file) {
    return TEST.matcher(file.getFileName().toString()).matches();
  }

  private static boolean isSource(Path file) {
    String name = file.getFileName().toString();
    return !name.startsWith(".") && (isCode(file) || isManifest(file));
  }

  static boolean isManifest(Path file) {
    return BUILD_FILE.matcher(file.getFileName().toString()).matches()
        || Languages.ALL.stream().anyMatch(language -> language.builds(file));
  }

  static boolean isCode(Path file) {
    return Languages.ALL.stream().anyMatch(language -> language.isSource(file))
        || OTHER_SOURCE_FILE.matcher(file.getFileName().toString()).matches();
  }

  /**
   * Returns the file that the user edits to change a program: its main source file, or the program
   * itself if it is a stand-alone script. Returns empty if that file can't be identified.
   */
  public static Optional<Path> toEdit(Path program) throws IOException {
    Optional<BuiltFile> built = BuiltFile.of(program);
    if (built.isPresent()) {
      return built.get().source();
    }
    Optional<Path> named =
        ShellScript.files(program).stream().filter(ProgramSources::isCode).findFirst();
    if (named.isPresent()) {
      return named;
    }
    List<Path> code =
        ShellScript.usesExec(program) ? new ProgramSources(program).code() : List.of();
    return code.isEmpty() ? Optional.of(program) : mainFile(code, program.getFileName().toString());
  }

  /**
   * Picks the main source file. A single file is always chosen. Otherwise, the file must be named
   * after the program or, failing that, have a conventional name such as "main".
   */
  static Optional<Path> mainFile(List<Path> files, String program) {
    return files.size() == 1
        ? Optional.of(files.get(0))
        : Stream.of(Pattern.quote(program), MAIN_FILE_NAMES)
            .flatMap(
                name ->
                    files.stream()
                        .filter(
                            file ->
                                file.getFileName().toString().matches("(?i)(" + name + ")\\..*")))
            .findFirst();
  }
}
