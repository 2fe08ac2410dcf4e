package glomers.workbench.cli;

import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.NamedProgram.Executable;
import glomers.workbench.console.NamedProgram.Project;
import glomers.workbench.console.ProgramWord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The arguments that specify the programs for a command that runs more than one. */
@HelpSection.In(HelpSection.PROGRAM)
final class ProgramListFlags {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Parameters(
      arity = "0..1",
      index = "0..*",
      paramLabel = "PROGRAM",
      completionCandidates = Completions.OurPrograms.class,
      description = "The programs to run. Each is " + ProgramWord.KINDS + " (listed below).")
  private List<String> words = List.of();

  @Option(
      names = "--bin",
      paramLabel = "FILE",
      description = "An executable file to run. Can be repeated.")
  private List<Path> bins = List.of();

  @Option(
      names = "--program",
      paramLabel = "DIR",
      description = "A directory with Java source to run. Can be repeated.")
  private List<Path> directories = List.of();

  /** Returns the programs from both positional arguments and flags, in command-line order. */
  List<NamedProgram> named(Path here) {
    List<NamedProgram> named = new ArrayList<>();
    Iterator<String> word = words.iterator();
    Iterator<Path> bin = bins.iterator();
    Iterator<Path> directory = directories.iterator();
    for (ArgSpec arg : command.commandLine().getParseResult().matchedArgs()) {
      if (!(arg instanceof OptionSpec option)) {
        named.add(new ProgramWord(word.next(), here).program());
      } else if (option.longestName().equals("--bin")) {
        named.add(Executable.ofFlag(bin.next(), Optional.empty()));
      } else if (option.longestName().equals("--program")) {
        named.add(Project.ofFlag(directory.next()));
      }
    }
    return named;
  }
}
