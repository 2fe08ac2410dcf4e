package glomers.workbench.program.executable;

import glomers.workbench.program.language.Languages;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The source files of a program in any language, and the file that describes how it is built.
 * Immutable.
 *
 * @param program the file that is run
 */
public record ProgramSources(Path program) {
  private static final int MOST_FILES = 500;

  /** Such as {@code target/release/node}. */
  private static final int MOST_LEVELS = 3;

  /** Source files in languages that {@link Languages} lacks. */
  private static final Pattern FURTHER =
      Pattern.compile(
          "(?i).*\\.(ad[bs]|asm|clj[cs]?|cr|cu|d|dart|el|erl|f(90|95|03|08)?|fs[ix]?|gleam|groovy|h|hrl"
              + "|l?hs|jl|kts?|lisp|lua|mli?|mm?|nims?|pas|php|proto|rkt|s|sbt|sc|scala|scm|swift|v|vb"
              + "|zig)");

  /** What describes how programs are built. */
  private static final Pattern BUILD =
      Pattern.compile(
          "(GNU)?[Mm]akefile|CMakeLists\\.txt|meson\\.build|build\\.(zig|gradle|gradle\\.kts|sbt)"
              + "|Package\\.swift|dune-project|[Jj]ustfile|tsconfig\\..*json|deno\\.jsonc?"
              + "|(pyproject|gleam)\\.toml|Cargo\\.lock|go\\.(sum|work)|deps\\.edn|rebar\\.config"
              + "|.*\\.(cabal|cmake|csproj|fsproj|mk|nimble)");

  private static final Pattern TEST =
      Pattern.compile("test_.*|(.*[._-])?(tests?|spec)\\..*|.*Tests?\\..*");

  /** Directories with the results of builds, and with the code of others. */
  private static final Set<String> OTHERS =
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

  /** The usual names of the file with which a program begins. */
  private static final String USUAL = "main|index|__main__";

  /** The directory of the program's project: the nearest that says how to build it, or its own. */
  public Path directory() {
    Path own = program.toAbsolutePath().normalize().getParent();
    return Stream.iterate(own, above -> above != null, Path::getParent)
        .limit(MOST_LEVELS)
        .filter(directory -> isProject(directory))
        .findFirst()
        .orElse(own);
  }

  private static boolean isProject(Path directory) {
    String[] names = directory.toFile().list();
    return names != null && Stream.of(names).map(Path::of).anyMatch(ProgramSources::isManifest);
  }

  static FileTime modified(Path file) {
    try {
      return Files.getLastModifiedTime(file);
    } catch (IOException e) {
      return FileTime.fromMillis(0); // deleted since
    }
  }

  /** The files that people edit, the outermost first, and not what a build writes. */
  public List<Path> files() throws IOException {
    Path top = directory();
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        top,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            String name = String.valueOf(directory.getFileName());
            return !directory.equals(top) && (name.startsWith(".") || OTHERS.contains(name))
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (isSource(file) && !JavaScript.isGenerated(file)) {
              files.add(file);
            }
            return files.size() < MOST_FILES ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            return FileVisitResult.CONTINUE; // deleted meanwhile, or not ours to read
          }
        });
    Path own = program.toAbsolutePath().normalize().getParent();
    boolean isOutput = !own.equals(top) && JavaScript.isOutput(own, files);
    return files.stream()
        .filter(file -> !(isOutput && file.startsWith(own)))
        .sorted(Comparator.comparingInt(Path::getNameCount).thenComparing(file -> file))
        .toList();
  }

  /** The source files without the tests. */
  public List<Path> code() throws IOException {
    return files().stream()
        .filter(file -> isCode(file) && !TEST.matcher(file.getFileName().toString()).matches())
        .toList();
  }

  private static boolean isSource(Path file) {
    String name = file.getFileName().toString();
    return !name.startsWith(".") && (isCode(file) || isManifest(file));
  }

  private static boolean isManifest(Path file) {
    return BUILD.matcher(file.getFileName().toString()).matches()
        || Languages.ALL.stream().anyMatch(language -> language.builds(file));
  }

  private static boolean isCode(Path file) {
    return Languages.ALL.stream().anyMatch(language -> language.isSource(file))
        || FURTHER.matcher(file.getFileName().toString()).matches();
  }

  /**
   * The file that people edit to change a program: its source, or itself if nothing builds it;
   * empty if it is unclear which.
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
        ShellScript.startsAnother(program) ? new ProgramSources(program).code() : List.of();
    return code.isEmpty() ? Optional.of(program) : main(code, program.getFileName().toString());
  }

  /** The only file, or the first with a program's name or a usual one; empty if it is unclear. */
  static Optional<Path> main(List<Path> files, String program) {
    return files.size() == 1
        ? Optional.of(files.get(0))
        : Stream.of(Pattern.quote(program), USUAL)
            .flatMap(
                name ->
                    files.stream()
                        .filter(
                            file ->
                                file.getFileName().toString().matches("(?i)(" + name + ")\\..*")))
            .findFirst();
  }
}
