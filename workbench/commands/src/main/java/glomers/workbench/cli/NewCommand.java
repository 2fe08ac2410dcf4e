package glomers.workbench.cli;

import glomers.workbench.console.PartNames;
import glomers.workbench.console.ProgramWord;
import glomers.workbench.console.Programs;
import glomers.workbench.console.UsageException;
import glomers.workbench.console.UserException;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.project.NewProject;
import glomers.workbench.project.ProjectUpdate;
import glomers.workbench.text.Printable;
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
      "Creates a project for your own program.",
      "The project contains a Java file with empty handlers, a test, a pom.xml for your IDE, and a"
          + " script that starts a node. Creating a project never overwrites files."
    },
    customSynopsis = {
      "glomers new ${bundle:tasks} DIR [--from PROGRAM]",
      "       glomers new --update DIR"
    },
    footer = {
      "  ./glomers new 3a ../my-3a",
      "  ./glomers new 3b ../my-3b --from ../my-3a",
      "  ./glomers new 3c ../my-3c --from 3b"
    })
final class NewCommand implements Callable<Integer> {
  @ParentCommand private Glomers glomers;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "PART",
      completionCandidates = Completions.Tasks.class,
      description =
          "The challenge to solve: ${bundle:a-task}. The crash challenge is our addition to Gossip"
              + " Glomers.")
  private Optional<String> challenge = Optional.empty();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "DIR",
      description = "The new directory. If it exists, it must be empty apart from .git.")
  private Optional<Path> directory = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "PROGRAM",
      description =
          "Start with a copy of your program, or of one of our solutions, such as 3b (default:"
              + " empty handlers).")
  private Optional<Path> from = Optional.empty();

  @Option(
      names = "--update",
      paramLabel = "DIR",
      description =
          "Update an existing project's copy of our library, and its script and test unless you"
              + " have changed them.")
  private Optional<Path> update = Optional.empty();

  @Override
  public Integer call() throws UserException {
    try {
      if (update.isPresent()) {
        if (challenge.isPresent()) {
          throw new UsageException(
              "--update changes an existing project, so it takes no other arguments");
        }
        System.out.print(new ProjectUpdate(update.get()).run(Programs.HOME));
        return 0;
      }
      make(
          challenge.orElseThrow(
              () -> new UsageException("choose a challenge: " + PartNames.ANY_TASK)),
          directory.orElseThrow(
              () -> new UsageException("specify a directory for the new project")));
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
    System.out.println(Printable.of(directory) + ": created a project for challenge " + id);
    files.forEach(file -> System.out.println("  " + Printable.of(file)));
    leftBehind.ifPresent(System.out::println);
    System.out.println(
        "next: " + RepeatCommand.of(List.of("learn", RepeatCommand.word(directory)), List.of()));
  }
}
