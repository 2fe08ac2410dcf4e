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
 * The project in which a user builds a program. It is narrower than {@link ProgramSources}:
 * watching an unrelated file does no harm, but showing it to others does. Immutable.
 */
record UserProject(Path directory) {
  /** Where a project keeps its executables and start scripts. */
  private static final Set<String> PLACES = Set.of("target", "build", "dist", "bin", "scripts");

  /** Where people put the code of others, including an unpacked Maelstrom. */
  private static final List<String> FOREIGN = List.of("deps", "third_party", "maelstrom/demo");

  private static final Pattern TESTS =
      Pattern.compile("(?i:(.*[._-])?tests?_*)|.*Tests?|test(data|Fixtures)|spec|benches");

  /** The project of a program, given its real path; empty if it has none. */
  static Optional<UserProject> of(Path program) {
    return of(
        program,
        Stream.of(System.getProperty("user.home"), System.getenv("HOME"))
            .filter(Objects::nonNull)
            .map(Path::of)
            .toList());
  }

  static Optional<UserProject> of(Path program, List<Path> homes) {
    Path own = program.getParent();
    return upFrom(own)
        .filter(ProgramSources::isProject)
        .findFirst()
        .filter(
            top -> top.equals(own) || PLACES.stream().map(top::resolve).anyMatch(own::startsWith))
        .filter(top -> homes.stream().noneMatch(home -> real(home).startsWith(top)))
        .filter(top -> !isOurs(top))
        .map(UserProject::new);
  }

  /** Whether it is a copy of the workbook or a module of one, and not just a directory in it. */
  private static boolean isOurs(Path project) {
    return upFrom(project)
        .filter(one -> Files.exists(one.resolve("common/node.sh")))
        .anyMatch(workbook -> workbook.equals(project) || hasModule(workbook, project));
  }

  /** Whether a build file lists a directory, in quotes or as a module of Maven. */
  private static boolean hasModule(Path top, Path module) {
    Pattern listed =
        Pattern.compile(
            "(\"|<module>)" + Pattern.quote(top.relativize(module).toString()) + "[\"<]");
    try {
      for (Path manifest : ProgramSources.manifests(top)) {
        if (listed.matcher(TextFile.read(manifest)).find()) {
          return true;
        }
      }
    } catch (IOException e) {
      // Then no module is known.
    }
    return false;
  }

  /** Its source files in all languages, without tests, links, and other projects inside it. */
  List<Path> code() {
    return ProgramSources.walk(directory, this::owns).stream()
        .filter(file -> !ProgramSources.isManifest(file) && !ProgramSources.isTest(file))
        .filter(file -> !file.endsWith("module-info.java"))
        .filter(UserProject::isPlainFile)
        .sorted()
        .toList();
  }

  /** A link may lead to any private file. */
  static boolean isPlainFile(Path file) {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(file);
  }

  /** Whether a real path is another project of the user's, or one of its programs. */
  boolean isOfAnother(Path path) {
    return of(Files.isDirectory(path) ? path.resolve("node") : path)
        .filter(other -> !other.equals(this) && !hasModule(directory, other.directory))
        .isPresent();
  }

  private boolean owns(Path inner) {
    if (directory
        .relativize(inner)
        .toString()
        .matches("(.*/)?src/main/(java|kotlin|scala)/[^.]+")) {
      return true; // a package may have any name
    }
    // Stored runs have no source, so any source in "store" is a package of that name.
    return (ProgramSources.mayHaveSource(inner) || inner.endsWith("store"))
        && !TESTS.matcher(inner.getFileName().toString()).matches()
        && FOREIGN.stream().noneMatch(inner::endsWith)
        && (!ProgramSources.isProject(inner) || hasModule(directory, inner));
  }

  private static Stream<Path> upFrom(Path directory) {
    return Stream.iterate(directory, Objects::nonNull, Path::getParent);
  }

  static Path real(Path file) {
    try {
      return file.toRealPath();
    } catch (IOException e) {
      return file.toAbsolutePath().normalize(); // it does not exist
    }
  }
}
