package glomers.workbench.program.executable;

import glomers.workbench.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The project in which a user builds a program. Its files may be shown to other people, so this
 * class excludes unrelated files. It is stricter than {@link ProgramSources}, which selects the
 * files to watch for changes. Immutable.
 */
record UserProject(Path directory) {
  /** Where a project keeps its executables and start scripts. */
  private static final Set<String> EXECUTABLE_DIRECTORIES =
      Set.of("target", "build", "dist", "bin", "scripts");

  /** Directories that usually hold third-party code, including an unpacked copy of Maelstrom. */
  private static final List<String> THIRD_PARTY_DIRECTORIES =
      List.of("deps", "third_party", "maelstrom/demo");

  private static final Pattern TESTS =
      Pattern.compile("(?i:(.*[._-])?tests?_*)|.*Tests?|test(data|Fixtures)|spec|benches");

  /**
   * Returns the project that contains {@code program}, which must be a real path. The program must
   * be in the project's root or under one of its {@link #EXECUTABLE_DIRECTORIES}. The home
   * directory and the workbook don't count as projects.
   */
  static Optional<UserProject> of(Path program) {
    return of(
        program,
        Stream.of(System.getProperty("user.home"), System.getenv("HOME"))
            .filter(Objects::nonNull)
            .map(Path::of)
            .toList());
  }

  static Optional<UserProject> of(Path program, List<Path> homes) {
    Path programDirectory = program.getParent();
    return selfAndAncestors(programDirectory)
        .filter(ProgramSources::isProject)
        .findFirst()
        .filter(
            root ->
                root.equals(programDirectory)
                    || EXECUTABLE_DIRECTORIES.stream()
                        .map(root::resolve)
                        .anyMatch(programDirectory::startsWith))
        .filter(root -> homes.stream().noneMatch(home -> realPath(home).startsWith(root)))
        .filter(root -> !isWorkbookOrModule(root))
        .map(UserProject::new);
  }

  /** Whether a project is a copy of the workbook, or a module listed in the workbook's POM. */
  private static boolean isWorkbookOrModule(Path project) {
    return selfAndAncestors(project)
        .filter(ancestor -> Files.exists(ancestor.resolve("common/node.sh")))
        .anyMatch(workbook -> workbook.equals(project) || hasModule(workbook, project));
  }

  /** Whether a build file in {@code root} appears to list the given directory as a module. */
  private static boolean hasModule(Path root, Path module) {
    Pattern listed =
        Pattern.compile(
            "(\"|<module>)" + Pattern.quote(root.relativize(module).toString()) + "[\"<]");
    try {
      for (Path manifest : ProgramSources.manifests(root)) {
        if (listed.matcher(TextFile.read(manifest)).find()) {
          return true;
        }
      }
    } catch (IOException e) {
      // Treat an unreadable build file as listing no modules.
    }
    return false;
  }

  /** Returns the source files of the project and its modules, except tests and symbolic links. */
  List<Path> code() {
    return ProgramSources.walk(directory, this::owns).stream()
        .filter(file -> !ProgramSources.isManifest(file) && !ProgramSources.isTest(file))
        .filter(file -> !file.endsWith("module-info.java"))
        .filter(UserProject::isPlainFile)
        .sorted()
        .toList();
  }

  /**
   * Whether a path is a readable regular file. Symbolic links are rejected, because they could
   * point to private files.
   */
  static boolean isPlainFile(Path file) {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(file);
  }

  /** Whether a directory or program, given by its real path, is in another user project. */
  boolean belongsToAnotherProject(Path path) {
    return of(Files.isDirectory(path) ? path.resolve("node") : path)
        .filter(other -> !other.equals(this) && !hasModule(directory, other.directory))
        .isPresent();
  }

  private boolean owns(Path inner) {
    if (directory
        .relativize(inner)
        .toString()
        .matches("(.*/)?src/main/(java|kotlin|scala)/[^.]+")) {
      return true; // the directory is a package, so include it even if it is named "build"
    }
    // A directory named "store" may be a source package, so search it too. It usually holds stored
    // runs instead, but those contain no source files.
    return (ProgramSources.mayHaveSource(inner) || inner.endsWith("store"))
        && !TESTS.matcher(inner.getFileName().toString()).matches()
        && THIRD_PARTY_DIRECTORIES.stream().noneMatch(inner::endsWith)
        && (!ProgramSources.isProject(inner) || hasModule(directory, inner));
  }

  private static Stream<Path> selfAndAncestors(Path directory) {
    return Stream.iterate(directory, Objects::nonNull, Path::getParent);
  }

  static Path realPath(Path file) {
    try {
      return file.toRealPath();
    } catch (IOException e) {
      // The file may be missing, so leave links unresolved.
      return file.toAbsolutePath().normalize();
    }
  }
}
