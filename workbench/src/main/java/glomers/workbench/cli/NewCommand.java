package glomers.workbench.cli;

import glomers.workbench.program.JavaProject;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.project.NewProject;
import glomers.workbench.runner.PartNames;
import glomers.workbench.runner.ProgramWord;
import glomers.workbench.runner.Programs;
import glomers.workbench.runner.UsageException;
import glomers.workbench.runner.UserException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code glomers new}: makes a project for a program of the user's own. */
@Command(
    name = "new",
    description = {
      "Makes a project for your own program: a Java file with empty handlers, a test, a pom.xml"
          + " that an IDE opens, and a script that runs it as a node.",
      "It never overwrites a file."
    },
    customSynopsis = {
      "glomers new ${bundle:tasks} DIR [--from PROGRAM]",
      "glomers new --update DIR"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./glomers new 3a ../my-3a",
      "  ./glomers new 3b ../my-3b --from ../my-3a",
      "  ./glomers new 3c ../my-3c --from 3b"
    },
    sortOptions = false,
    mixinStandardHelpOptions = true)
final class NewCommand implements Callable<Integer> {
  @ParentCommand private Glomers glomers;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "PART",
      completionCandidates = Completions.Tasks.class,
      description =
          "${bundle:a-task}: the challenge to write a program for. crash is this workbook's own,"
              + " and not one of fly.io's.")
  private Optional<String> challenge = Optional.empty();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "DIR",
      description = "The new directory. It must be empty apart from .git, or not exist yet.")
  private Optional<Path> directory = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "PROGRAM",
      description =
          "Start from the program in a directory, or from one of ours, such as 3b (default: empty"
              + " handlers). A project with our library in lib keeps its pom.xml, and your files in"
              + " src and lib.")
  private Optional<Path> from = Optional.empty();

  @Option(
      names = "--update",
      paramLabel = "DIR",
      description =
          "Give the project in this directory the library of this workbench (default: make"
              + " a new project).")
  private Optional<Path> update = Optional.empty();

  @Override
  public Integer call() throws UserException {
    try {
      if (update.isPresent()) {
        if (challenge.isPresent()) {
          throw new UsageException("--update makes no new project: it takes no other words");
        }
        String version = new NewProject("", update.get(), Programs.HOME).update();
        System.out.println(update.get() + ": the library is that of " + version);
        return 0;
      }
      make(
          challenge.orElseThrow(
              () -> new UsageException("say for which challenge: " + PartNames.ANY_TASK)),
          directory.orElseThrow(() -> new UsageException("name the new directory")));
      return 0;
    } catch (ProgramException e) {
      throw UserException.badArgument(e.getMessage());
    }
  }

  private void make(String id, Path directory) throws ProgramException {
    if (!PartNames.TASKS.contains(id)) {
      throw new UsageException(PartNames.unknown(id, PartNames.TASKS));
    }
    NewProject project = new NewProject(id, directory, Programs.HOME);
    Optional<OurProgram> ours =
        from.flatMap(path -> ProgramWord.oursToCopy(path, glomers.directory()));
    List<Path> files;
    Optional<String> leftBehind = Optional.empty();
    if (ours.isPresent()) {
      files = project.makeFrom(ours.get());
    } else if (from.isPresent()) {
      JavaProject other = JavaProject.of(from.get());
      files = project.makeFrom(other);
      leftBehind = NewProject.leftBehind(other);
    } else {
      files = project.make();
    }
    System.out.println(directory + ": your own program for challenge " + id);
    files.forEach(file -> System.out.println("  " + file));
    leftBehind.ifPresent(System.out::println);
    System.out.println(
        "next: " + RepeatCommand.of(List.of("learn", RepeatCommand.word(directory)), List.of()));
  }
}
