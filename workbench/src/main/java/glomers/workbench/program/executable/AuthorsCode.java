package glomers.workbench.program.executable;

import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Build;
import glomers.workbench.program.language.Trait.Interpreter;
import glomers.workbench.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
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
 */
public record AuthorsCode(Optional<Path> project, List<Path> files) {
  public AuthorsCode {
    files = List.copyOf(files);
  }

  /** Finds the code without starting the program; empty if it is unclear which files it is. */
  public static Optional<AuthorsCode> of(Path executable) {
    Path program = UserProject.real(executable);
    if (ProgramFile.isCompiled(program)) {
      return ofBinary(program);
    }
    if (ShellScript.is(program)) {
      return ofShellScript(program);
    }
    return TextFile.firstLine(program).startsWith("#!") ? ofScript(program) : Optional.empty();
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
  private static Optional<AuthorsCode> ofScript(Path script) {
    boolean isBuilt =
        JavaScript.isGenerated(script)
            || (JavaScript.is(script)
                && UserProject.of(script)
                    .filter(project -> !project.code().contains(script))
                    .isPresent());
    Optional<AuthorsCode> itself = Optional.of(new AuthorsCode(Optional.empty(), List.of(script)));
    return isBuilt ? inProject(script, JavaScript::isTyped).or(() -> itself) : itself;
  }

  private static Optional<AuthorsCode> ofShellScript(Path script) {
    List<String> words = ShellScript.words(script);
    List<String> sources =
        words.stream()
            .filter(word -> word.matches(".*\\w\\.\\w+") && ProgramSources.isCode(Path.of(word)))
            .distinct()
            .toList();
    // With -m, Python runs a module, and the file is only its argument.
    if (sources.size() == 1 && !words.contains("-m")) {
      return agreed(ShellScript.find(script, sources).map(AuthorsCode::ofScript));
    }
    List<Path> named = ShellScript.find(script, words).toList();
    List<Path> jars = named.stream().filter(file -> file.toString().endsWith(".jar")).toList();
    if (words.contains("-jar") && !jars.isEmpty()) {
      return agreed(jars.stream().map(AuthorsCode::ofJvm));
    }
    // Gradle writes a start script of its own, which the user's script may call.
    Stream<Path> launchers =
        Stream.concat(Stream.of(script), named.stream()).filter(ShellScript::mentionsJava);
    return agreed(named.stream().filter(ProgramFile::isCompiled).map(AuthorsCode::ofBinary))
        .or(() -> agreed(launchers.map(AuthorsCode::ofJvm)))
        .or(() -> ofBuildTool(script, words))
        .or(() -> isNode(script, words) ? ofScript(script) : Optional.empty());
  }

  /** Whether a shell script reads the messages itself. */
  private static boolean isNode(Path script, List<String> words) {
    return words.contains("read") && !ShellScript.mentionsJava(script);
  }

  /** The code that a script leaves to a command such as {@code cargo run} or {@code npm start}. */
  private static Optional<AuthorsCode> ofBuildTool(Path script, List<String> words) {
    if (words.contains("mvn") || words.contains("gradle")) {
      return ofJvm(script);
    }
    if (words.contains("npm")) {
      return inProject(script, JavaScript::isTyped).or(() -> inProject(script, JavaScript::is));
    }
    Predicate<Build> isCalled = build -> words.contains(build.command().split(" ", 2)[0]);
    return agreed(
        Languages.ALL.stream()
            .filter(language -> language.get(Build.class).filter(isCalled).isPresent())
            .map(language -> inProject(script, language::isSource)));
  }

  private static Optional<AuthorsCode> ofJvm(Path program) {
    return inProject(program, LoadedClasses::isSource);
  }

  /**
   * A binary's language is that of the build file, or else the only compiled one in the project.
   */
  private static Optional<AuthorsCode> ofBinary(Path binary) {
    List<Path> manifests =
        UserProject.of(binary)
            .map(UserProject::directory)
            .map(ProgramSources::manifests)
            .orElse(List.of());
    Stream<Language> built =
        Languages.ALL.stream().filter(language -> manifests.stream().anyMatch(language::builds));
    return agreed(built.map(one -> inProject(binary, file -> one.isSource(file) && isNative(file))))
        .or(() -> inProject(binary, AuthorsCode::isNative).filter(AuthorsCode::hasOneLanguage));
  }

  private static boolean isNative(Path source) {
    return !JavaScript.isTyped(source)
        && !LoadedClasses.isSource(source)
        && Languages.ALL.stream()
            .noneMatch(one -> one.isSource(source) && one.get(Interpreter.class).isPresent());
  }

  private boolean hasOneLanguage() {
    return files.stream()
            .map(file -> file.toString().replaceFirst(".*\\.", ""))
            .filter(ending -> !ending.matches("h|hh|hpp|mli")) // headers
            .distinct()
            .count()
        == 1;
  }

  /** Empty if the program may run another project, or if no file mentions what it must handle. */
  private static Optional<AuthorsCode> inProject(Path program, Predicate<Path> isInLanguage) {
    return UserProject.of(program)
        .filter(project -> ShellScript.paths(program).noneMatch(project::isOfAnother))
        .map(
            project ->
                new AuthorsCode(
                    Optional.of(project.directory()),
                    project.code().stream().filter(isInLanguage).toList()))
        .filter(code -> code.files.stream().anyMatch(AuthorsCode::mentionsBroadcast));
  }

  /** The code that was found; empty if the candidates differ. */
  private static Optional<AuthorsCode> agreed(Stream<Optional<AuthorsCode>> candidates) {
    List<AuthorsCode> found = candidates.flatMap(Optional::stream).distinct().toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }
}
