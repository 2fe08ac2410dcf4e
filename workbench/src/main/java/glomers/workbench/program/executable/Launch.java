package glomers.workbench.program.executable;

import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Interpreter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What is known of the code that a program runs when it is started. Immutable.
 *
 * @param built what a build made of it; empty if it needs no build, or if that is not known
 * @param isUnknown whether it is a launcher beside source that needs a build, and starts a file
 *     that was not found
 */
public record Launch(Optional<BuiltFile> built, boolean isUnknown) {
  /** Finds that out. A launcher that may start a JVM is run for this, once and without input. */
  public static Launch of(Path program, List<String> args) {
    Optional<BuiltFile> named = BuiltFile.of(program);
    boolean isCompiled = named.filter(built -> ProgramFile.isCompiled(built.file())).isPresent();
    if (isCompiled || !ShellScript.is(program)) {
      return new Launch(named, false);
    }
    try {
      List<Path> code = new ProgramSources(program).code();
      boolean namesSource = ShellScript.files(program).stream().anyMatch(code::contains);
      boolean hasJava = code.stream().anyMatch(LoadedClasses::isSource);
      // Without source here or beside its jar, there is nothing to compare the classes with.
      boolean mayHaveSource =
          hasJava
              || named.isEmpty()
              || named.get().project().code().stream().anyMatch(LoadedClasses::isSource);
      boolean mayBeJava =
          mayHaveSource && (ShellScript.mentionsJava(program) || (hasJava && !namesSource));
      Optional<BuiltFile> loaded = mayBeJava ? LoadedClasses.of(program, args) : Optional.empty();
      if (loaded.filter(built -> LoadedClasses.isSource(built.file())).isPresent()) {
        return new Launch(Optional.empty(), false); // java compiles it at each start
      }
      Optional<BuiltFile> built = loaded.or(() -> named);
      boolean needsBuild =
          (mayBeJava && hasJava) || (!namesSource && code.stream().anyMatch(Launch::needsBuild));
      return new Launch(built, built.isEmpty() && needsBuild);
    } catch (IOException e) {
      return new Launch(named, named.isEmpty()); // it can't start, or a file is being replaced
    }
  }

  private static boolean needsBuild(Path source) {
    return Languages.ALL.stream()
        .anyMatch(
            language -> language.isSource(source) && language.get(Interpreter.class).isEmpty());
  }

  /** Says that the program may be older than its source; empty if there is no such doubt. */
  public Optional<String> remark(Path program) {
    return isUnknown
        ? Optional.of(
            "learn can't tell what %s starts, so this verdict may be about an old build."
                .formatted(program.getFileName()))
        : built
            .filter(seen -> !seen.classes().isEmpty())
            .map(seen -> seen.remark())
            .orElseGet(() -> BuiltFile.remark(program));
  }
}
