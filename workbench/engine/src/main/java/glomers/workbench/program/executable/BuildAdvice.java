package glomers.workbench.program.executable;

import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Build;
import glomers.workbench.program.language.Trait.Main;
import glomers.workbench.program.language.Trait.Manifest;
import glomers.workbench.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Suggests ready-to-run shell commands that rebuild a program. Immutable.
 *
 * @param program the executable under test
 * @param workingDirectory the directory in which the user will run the commands
 */
public record BuildAdvice(Path program, Path workingDirectory) {
  /** Returns the build command; empty if it is unknown, or if the program needs no build. */
  public Optional<String> build() {
    return command(build -> Optional.of(build.command()));
  }

  /** Returns the command that builds the program with a race detector, if one is known. */
  public Optional<String> races() {
    return command(Build::raceDetectorCommand);
  }

  private Optional<String> command(Function<Build, Optional<String>> template) {
    try {
      Optional<BuiltFile> built = BuiltFile.of(program);
      if (built.isEmpty()) {
        return Optional.empty();
      }
      ProgramSources project = new ProgramSources(built.get().file());
      for (Language language : Languages.ALL) {
        Optional<String> line = language.get(Build.class).flatMap(template);
        if (line.isPresent() && builds(language, project)) {
          return command(language, line.get(), project);
        }
      }
    } catch (IOException e) {
      // The project's files can't be read, perhaps during a save, so suggest no command.
    }
    return Optional.empty();
  }

  private static boolean builds(Language language, ProgramSources project) throws IOException {
    Build build = language.get(Build.class).orElseThrow();
    Path directory = project.directory();
    Path manifest = directory.resolve(language.get(Manifest.class).orElseThrow().file());
    return Files.isRegularFile(manifest)
        && TextFile.read(manifest).matches(build.manifest())
        && directory.relativize(project.program()).toString().matches(build.output());
  }

  private Optional<String> command(Language language, String line, ProgramSources project)
      throws IOException {
    Path directory = project.directory();
    Optional<Main> syntax = language.get(Main.class);
    Optional<Path> main =
        syntax.isPresent()
            ? entryPointDirectory(language, syntax.get(), project)
            : Optional.empty();
    if (line.contains("{main}") && main.isEmpty()) {
      return Optional.empty();
    }
    String folder = main.map(path -> directory.relativize(path).toString()).orElse("");
    String filled =
        line.replace("{main}", folder.isEmpty() ? "." : RepeatCommand.quoted("./" + folder))
            .replace(
                "{file}", RepeatCommand.quoted(directory.relativize(project.program()).toString()))
            .replace(
                "{release}", project.program().toString().contains("release/") ? " --release" : "");
    return Optional.of(
        directory.equals(workingDirectory.toAbsolutePath().normalize())
            ? filled
            : "cd " + RepeatCommand.quoted(directory.toString()) + " && " + filled);
  }

  /** Returns the source directory with the program's entry point, if it can be identified. */
  private static Optional<Path> entryPointDirectory(
      Language language, Main main, ProgramSources project) throws IOException {
    Set<Path> folders = new TreeSet<>();
    for (Path file : project.code()) {
      if (language.isSource(file) && TextFile.read(file).matches(main.source())) {
        folders.add(file.getParent());
      }
    }
    Path programDirectory = project.program().getParent();
    Path name = project.program().getFileName();
    return folders.stream()
        .filter(
            folder ->
                folders.size() == 1 || folder.equals(programDirectory) || folder.endsWith(name))
        .findFirst();
  }
}
