package glomers.workbench.program.executable;

import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Language.Trait;
import glomers.workbench.program.language.Languages;
import glomers.workbench.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Suggests commands that build a program: into its own file, from the folder where it begins.
 * Immutable.
 *
 * @param program the file that is tested
 * @param here where the commands are typed
 */
public record BuildAdvice(Path program, Path here) {
  /** The command that builds the program; empty if it is unknown, or if nothing builds it. */
  public Optional<String> build() {
    return command(Trait.BUILD);
  }

  /** The same, so that the program reports races of its threads. */
  public Optional<String> races() {
    return command(Trait.BUILD_FOR_RACES);
  }

  private Optional<String> command(Trait trait) {
    try {
      Optional<BuiltFile> built = BuiltFile.of(program);
      if (built.isEmpty()) {
        return Optional.empty();
      }
      ProgramSources project = new ProgramSources(built.get().file());
      Optional<Language> language = language(trait, project);
      return language.isPresent()
          ? command(language.get(), language.get().text(trait).orElseThrow(), project)
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // a file is being replaced
    }
  }

  /** The first language that knows how to build the project. */
  private static Optional<Language> language(Trait trait, ProgramSources project)
      throws IOException {
    Path directory = project.directory();
    for (Language language : Languages.ALL) {
      Path manifest = directory.resolve(language.text(Trait.MANIFEST).orElse(""));
      if (language.text(trait).isPresent()
          && Files.isRegularFile(manifest)
          && language.allows(Trait.MANIFEST_HAS, TextFile.read(manifest))
          && language.allows(Trait.BUILDS_TO, directory.relativize(project.program()).toString())) {
        return Optional.of(language);
      }
    }
    return Optional.empty();
  }

  private Optional<String> command(Language language, String line, ProgramSources project)
      throws IOException {
    Path directory = project.directory();
    Optional<Path> main = main(language, project);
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
        directory.equals(here.toAbsolutePath().normalize())
            ? filled
            : "cd " + RepeatCommand.quoted(directory.toString()) + " && " + filled);
  }

  /** The folder where the program begins: its own, the only one, or the one with its name. */
  private static Optional<Path> main(Language language, ProgramSources project) throws IOException {
    Set<Path> folders = new TreeSet<>();
    for (Path file : project.code()) {
      if (language.isSource(file) && language.matches(Trait.MAIN, TextFile.read(file))) {
        folders.add(file.getParent());
      }
    }
    Path own = project.program().getParent();
    Path name = project.program().getFileName();
    return folders.stream()
        .filter(folder -> folders.size() == 1 || folder.equals(own) || folder.endsWith(name))
        .findFirst();
  }
}
