package glomers.workbench.cli;

import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.ProgramWord;
import glomers.workbench.console.UsageException;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name the program under test. */
@HelpSection.In(HelpSection.PROGRAM)
final class ProgramFlags {
  @Parameters(
      arity = "0..*",
      paramLabel = "PROGRAM",
      completionCandidates = Completions.OurPrograms.class,
      description = "What to test: " + ProgramWord.KINDS + " (listed below).")
  private List<String> words = List.of();

  @Option(
      names = "--bin",
      paramLabel = "FILE",
      description =
          "Test this executable file. PROGRAM then names a challenge, such as 3b. Any other"
              + " arguments are passed to the node, as in Maelstrom.")
  private Optional<Path> bin = Optional.empty();

  private Optional<String> part() {
    return words.stream()
        .filter(word -> bin.isEmpty() || Challenge.of(word).isPresent())
        .findFirst();
  }

  /** The node's arguments: the words besides the part, then those after {@code --}. */
  List<String> args(List<String> afterDashes) {
    List<String> args = new ArrayList<>(words);
    part().ifPresent(args::remove);
    if (bin.isEmpty() && !args.isEmpty()) {
      throw new UsageException("unexpected argument: '" + args.get(0) + "'");
    }
    args.addAll(afterDashes);
    return args;
  }

  /** The program of a flag, or else that of the word. */
  NamedProgram named(OwnProgramFlag own, Path here) {
    if (own.isGiven() && bin.isPresent()) {
      throw new UsageException(
          "--bin can't be used with --program: both specify the program to test");
    }
    return own.named(part())
        .or(() -> bin.map(file -> NamedProgram.Executable.ofFlag(file, part())))
        .or(() -> part().map(word -> new ProgramWord(word, here).program()))
        .orElseThrow(() -> new UsageException(ProgramWord.NONE));
  }
}
