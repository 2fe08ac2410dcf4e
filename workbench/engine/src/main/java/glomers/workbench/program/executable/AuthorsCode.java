package glomers.workbench.program.executable;

import glomers.workbench.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The source files written by an executable's author. They will be shown to other people, so a file
 * is included only if it clearly belongs to the program. Immutable.
 *
 * @param project the project directory; empty if the program is a single script
 * @param files the source files; never empty
 * @param newer the source files that were modified after the binary was built
 */
public record AuthorsCode(Optional<Path> project, List<Path> files, List<Path> newer) {
  public AuthorsCode {
    files = List.copyOf(files);
    newer = List.copyOf(newer);
  }

  /** Finds the source files without running the program; empty if they can't be identified. */
  public static Optional<AuthorsCode> of(Path executable) {
    Path program = UserProject.realPath(executable);
    if (ProgramFile.isCompiled(program)) {
      return ofBinary(program);
    }
    return Optional.of(
        ShellScript.isRunByShell(program) ? ofShellScript(program) : ofScript(program));
  }

  /** Whether a file contains "broadcast", ignoring case. */
  public static boolean mentionsBroadcast(Path file) {
    try (BufferedReader in = new BufferedReader(TextFile.open(file))) {
      return in.lines().anyMatch(line -> line.toLowerCase(Locale.ROOT).contains("broadcast"));
    } catch (IOException | UncheckedIOException e) {
      return false;
    }
  }

  /** Returns the script itself, or its TypeScript sources if it was compiled from TypeScript. */
  private static AuthorsCode ofScript(Path script) {
    boolean isBuilt =
        JavaScript.isGenerated(script)
            || (JavaScript.isJavaScript(script)
                && UserProject.of(script)
                    .filter(project -> !project.code().contains(script))
                    .isPresent());
    return isBuilt
        ? inProject(script, JavaScript::isTypeScript).orElse(singleFile(script))
        : singleFile(script);
  }

  private static AuthorsCode singleFile(Path script) {
    return new AuthorsCode(Optional.empty(), List.of(script), List.of());
  }

  /**
   * Returns the first of these that exists: the project's sources if the script starts a JVM, the
   * sources of the one program that it names, or the script itself. A named file counts even if it
   * is only an argument, as in {@code --config settings.py}.
   */
  private static AuthorsCode ofShellScript(Path script) {
    List<String> words = ShellScript.words(script);
    List<String> sources =
        words.stream()
            .filter(word -> word.matches(".*\\w\\.\\w+") && ProgramSources.isCode(Path.of(word)))
            .distinct()
            .toList();
    // "java Node.java" runs a single file, so the surrounding project may be unrelated.
    boolean isOneFile = sources.size() == 1 && LoadedClasses.isSource(Path.of(sources.get(0)));
    Optional<AuthorsCode> jvm = isOneFile ? Optional.empty() : ofJvm(script, words);
    return jvm.or(() -> ofNamed(script, words, sources)).orElse(singleFile(script));
  }

  private static Optional<AuthorsCode> ofJvm(Path script, List<String> words) {
    List<Path> named = ShellScript.find(script, words).toList();
    // The script may start the JVM through another script, such as Gradle's, so check those too.
    Stream<Path> scripts =
        named.stream()
            .filter(file -> ShellScript.isShellScript(file) || file.toString().endsWith(".sh"));
    List<Path> launchers =
        Stream.concat(Stream.of(script), scripts).filter(ShellScript::startsJvm).toList();
    List<Path> jars = named.stream().filter(file -> file.toString().endsWith(".jar")).toList();
    List<Path> started = words.contains("-jar") && !jars.isEmpty() ? jars : launchers;
    return uniqueResult(
            started.stream().map(program -> inProject(program, LoadedClasses::isSource)))
        .or(() -> started.isEmpty() ? Optional.empty() : sourcesNextTo(script));
  }

  /**
   * Returns the JVM sources in {@code src/main/java}, relative to the script's directory. This
   * fallback covers the workbook's own modules, and projects without a build file.
   */
  private static Optional<AuthorsCode> sourcesNextTo(Path script) {
    Path sources = script.resolveSibling("src/main/java");
    return selectFrom(
        new UserProject(script.getParent()),
        script,
        file -> file.startsWith(sources) && LoadedClasses.isSource(file));
  }

  /** Finds the sources of the program that a script mentions; empty if the script is ambiguous. */
  private static Optional<AuthorsCode> ofNamed(
      Path script, List<String> words, List<String> sources) {
    // Skip commands without a slash, because the shell looks those up on the PATH.
    List<AuthorsCode> binaries =
        ShellScript.find(script, words.stream().filter(word -> word.contains("/")).toList())
            .filter(ProgramFile::isCompiled)
            .flatMap(binary -> ofBinary(binary).stream())
            .toList();
    // "python -m module file.py" runs the module rather than the file, so ignore the file.
    Stream<AuthorsCode> scripts =
        ShellScript.find(script, sources.size() == 1 && !words.contains("-m") ? sources : List.of())
            .filter(file -> binaries.stream().noneMatch(binary -> binary.files.contains(file)))
            .map(AuthorsCode::ofScript);
    return uniqueResult(Stream.concat(binaries.stream(), scripts).map(Optional::of));
  }

  private static Optional<AuthorsCode> ofBinary(Path binary) {
    List<Path> files = BinarySources.of(binary);
    FileTime built = ProgramSources.modified(binary);
    List<Path> newer =
        files.stream().filter(file -> ProgramSources.modified(file).compareTo(built) > 0).toList();
    return ProgramSources.mainFile(files, binary.getFileName().toString())
        .or(() -> files.stream().findFirst())
        .map(main -> new ProgramSources(main).directory())
        .map(project -> new AuthorsCode(Optional.of(project), files, newer));
  }

  /**
   * Returns the project's source files in one language. Returns empty if none of them contains the
   * word "broadcast", because such a project is unlikely to be a node program.
   */
  private static Optional<AuthorsCode> inProject(Path program, Predicate<Path> isInLanguage) {
    return UserProject.of(program)
        .flatMap(project -> selectFrom(project, program, isInLanguage))
        .filter(code -> code.files.stream().anyMatch(AuthorsCode::mentionsBroadcast));
  }

  /**
   * Returns the project's source files that match {@code isShown}, if any. Returns empty if the
   * program is a script that mentions another project, because it might run that project instead.
   */
  private static Optional<AuthorsCode> selectFrom(
      UserProject project, Path program, Predicate<Path> isShown) {
    List<Path> files = project.code().stream().filter(isShown).toList();
    return files.isEmpty() || ShellScript.paths(program).anyMatch(project::belongsToAnotherProject)
        ? Optional.empty()
        : Optional.of(new AuthorsCode(Optional.of(project.directory()), files, List.of()));
  }

  private static Optional<AuthorsCode> uniqueResult(Stream<Optional<AuthorsCode>> candidates) {
    List<AuthorsCode> found = candidates.flatMap(Optional::stream).distinct().toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }
}
