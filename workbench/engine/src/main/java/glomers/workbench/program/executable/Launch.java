package glomers.workbench.program.executable;

import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Interpreter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Describes which build output a program runs when it is started. Immutable.
 *
 * @param built the build output; empty if the program needs no build, or if no output was found
 * @param isUnknown whether the program seems to need a build, but no output was found
 */
public record Launch(Optional<BuiltFile> built, boolean isUnknown) {
  /**
   * Determines which build output a program runs. A script that may start a JVM is run once without
   * input, to see which classes it loads.
   */
  public static Launch of(Path program, List<String> args) {
    Optional<BuiltFile> named = BuiltFile.of(program);
    boolean isCompiled = named.filter(built -> ProgramFile.isCompiled(built.file())).isPresent();
    if (isCompiled || !ShellScript.isShellScript(program)) {
      return new Launch(named, false);
    }
    try {
      List<Path> code = new ProgramSources(program).code();
      boolean namesSource = ShellScript.files(program).stream().anyMatch(code::contains);
      boolean hasJava = code.stream().anyMatch(LoadedClasses::isSource);
      // Running the script is only useful if there may be sources to match its classes against.
      boolean mayHaveSource =
          hasJava
              || named.isEmpty()
              || named.get().project().code().stream().anyMatch(LoadedClasses::isSource);
      boolean mayBeJava =
          mayHaveSource && (ShellScript.mentionsJava(program) || (hasJava && !namesSource));
      Optional<BuiltFile> loaded = mayBeJava ? LoadedClasses.of(program, args) : Optional.empty();
      if (loaded.filter(built -> LoadedClasses.isSource(built.file())).isPresent()) {
        // The JVM runs the source file directly, so there is no build output.
        return new Launch(Optional.empty(), false);
      }
      Optional<BuiltFile> built = loaded.or(() -> named);
      boolean needsBuild =
          (mayBeJava && hasJava) || (!namesSource && code.stream().anyMatch(Launch::needsBuild));
      return new Launch(built, built.isEmpty() && needsBuild);
    } catch (IOException e) {
      // The script could not be inspected or run, so rely on the files that it mentions.
      return new Launch(named, named.isEmpty());
    }
  }

  private static boolean needsBuild(Path source) {
    return Languages.ALL.stream()
        .anyMatch(
            language -> language.isSource(source) && language.get(Interpreter.class).isEmpty());
  }

  /** Returns a warning if the program may be older than its source. */
  public Optional<String> remark(Path program) {
    return isUnknown
        ? Optional.of(
            "the workbench can't tell which program the script '%s' runs, or whether that program needs rebuilding"
                .formatted(program.getFileName()))
        : built
            .filter(seen -> !seen.classes().isEmpty())
            .map(seen -> seen.remark())
            .orElseGet(() -> BuiltFile.remark(program));
  }
}
