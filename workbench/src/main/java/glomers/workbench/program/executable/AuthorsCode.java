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
 * The code that the author of an executable wrote for it. Others will see it, so a file is left out
 * if there is doubt. Immutable.
 *
 * @param project the directory of the files; empty if the program is a single script
 * @param files at least one
 * @param newer those of them that were saved after their binary was built
 */
public record AuthorsCode(Optional<Path> project, List<Path> files, List<Path> newer) {
  public AuthorsCode {
    files = List.copyOf(files);
    newer = List.copyOf(newer);
  }

  /** Finds the code without starting the program; empty if it is unclear which files it is. */
  public static Optional<AuthorsCode> of(Path executable) {
    Path program = UserProject.real(executable);
    if (ProgramFile.isCompiled(program)) {
      return ofBinary(program);
    }
    return Optional.of(
        ShellScript.isRunByShell(program) ? ofShellScript(program) : ofScript(program));
  }

  /** Whether a file contains the word broadcast, in any letter case. */
  public static boolean mentionsBroadcast(Path file) {
    try (BufferedReader in = new BufferedReader(TextFile.open(file))) {
      return in.lines().anyMatch(line -> line.toLowerCase(Locale.ROOT).contains("broadcast"));
    } catch (IOException | UncheckedIOException e) {
      return false;
    }
  }

  /** A script is its own source, unless a compiler made it from TypeScript. */
  private static AuthorsCode ofScript(Path script) {
    boolean isBuilt =
        JavaScript.isGenerated(script)
            || (JavaScript.is(script)
                && UserProject.of(script)
                    .filter(project -> !project.code().contains(script))
                    .isPresent());
    return isBuilt ? inProject(script, JavaScript::isTyped).orElse(itself(script)) : itself(script);
  }

  private static AuthorsCode itself(Path script) {
    return new AuthorsCode(Optional.empty(), List.of(script), List.of());
  }

  private static AuthorsCode ofShellScript(Path script) {
    List<String> words = ShellScript.words(script);
    List<String> sources =
        words.stream()
            .filter(word -> word.matches(".*\\w\\.\\w+") && ProgramSources.isCode(Path.of(word)))
            .distinct()
            .toList();
    // A JVM can run a single source file, which need not belong to the project.
    boolean isOneFile = sources.size() == 1 && LoadedClasses.isSource(Path.of(sources.get(0)));
    Optional<AuthorsCode> jvm = isOneFile ? Optional.empty() : ofJvm(script, words);
    return jvm.or(() -> ofNamed(script, words, sources)).orElse(itself(script));
  }

  private static Optional<AuthorsCode> ofJvm(Path script, List<String> words) {
    List<Path> named = ShellScript.find(script, words).toList();
    // Gradle writes a start script of its own, which the user's script may call.
    Stream<Path> scripts =
        named.stream().filter(file -> ShellScript.is(file) || file.toString().endsWith(".sh"));
    List<Path> launchers =
        Stream.concat(Stream.of(script), scripts).filter(ShellScript::startsJvm).toList();
    List<Path> jars = named.stream().filter(file -> file.toString().endsWith(".jar")).toList();
    List<Path> started = words.contains("-jar") && !jars.isEmpty() ? jars : launchers;
    return agreed(started.stream().map(program -> inProject(program, LoadedClasses::isSource)))
        .or(() -> started.isEmpty() ? Optional.empty() : beside(script));
  }

  /** Our parts are not a user's projects, and neither is a directory without a build file. */
  private static Optional<AuthorsCode> beside(Path script) {
    Path sources = script.resolveSibling("src/main/java");
    return in(
        new UserProject(script.getParent()),
        script,
        file -> file.startsWith(sources) && LoadedClasses.isSource(file));
  }

  /** The code of the one source file or binary that a script names. */
  private static Optional<AuthorsCode> ofNamed(
      Path script, List<String> words, List<String> sources) {
    // A shell looks for a command without a slash on the PATH.
    List<AuthorsCode> binaries =
        ShellScript.find(script, words.stream().filter(word -> word.contains("/")).toList())
            .filter(ProgramFile::isCompiled)
            .flatMap(binary -> ofBinary(binary).stream())
            .toList();
    // With -m, Python runs a module, and the file is only its argument.
    Stream<AuthorsCode> scripts =
        ShellScript.find(script, sources.size() == 1 && !words.contains("-m") ? sources : List.of())
            .filter(file -> binaries.stream().noneMatch(binary -> binary.files.contains(file)))
            .map(AuthorsCode::ofScript);
    return agreed(Stream.concat(binaries.stream(), scripts).map(Optional::of));
  }

  private static Optional<AuthorsCode> ofBinary(Path binary) {
    List<Path> files = BinarySources.of(binary);
    FileTime built = ProgramSources.modified(binary);
    List<Path> newer =
        files.stream().filter(file -> ProgramSources.modified(file).compareTo(built) > 0).toList();
    return ProgramSources.main(files, binary.getFileName().toString())
        .or(() -> files.stream().findFirst())
        .map(main -> new ProgramSources(main).directory())
        .map(project -> new AuthorsCode(Optional.of(project), files, newer));
  }

  /** Empty if no file mentions what the program must handle. */
  private static Optional<AuthorsCode> inProject(Path program, Predicate<Path> isInLanguage) {
    return UserProject.of(program)
        .flatMap(project -> in(project, program, isInLanguage))
        .filter(code -> code.files.stream().anyMatch(AuthorsCode::mentionsBroadcast));
  }

  /** Empty if the program may run another project. */
  private static Optional<AuthorsCode> in(
      UserProject project, Path program, Predicate<Path> isShown) {
    List<Path> files = project.code().stream().filter(isShown).toList();
    return files.isEmpty() || ShellScript.paths(program).anyMatch(project::isOfAnother)
        ? Optional.empty()
        : Optional.of(new AuthorsCode(Optional.of(project.directory()), files, List.of()));
  }

  /** The code that was found; empty if the candidates differ. */
  private static Optional<AuthorsCode> agreed(Stream<Optional<AuthorsCode>> candidates) {
    List<AuthorsCode> found = candidates.flatMap(Optional::stream).distinct().toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }
}
