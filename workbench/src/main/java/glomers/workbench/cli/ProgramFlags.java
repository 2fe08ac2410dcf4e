package glomers.workbench.cli;

import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name the program under test. */
final class ProgramFlags {
  static final String ABOUT_PART =
      "${bundle:a-part}: test our solution to this challenge, with the challenge's settings.";

  @Parameters(
      arity = "0..*",
      paramLabel = "PART",
      completionCandidates = Completions.Parts.class,
      description =
          ABOUT_PART + " With --bin, other words are the node's arguments, as in Maelstrom.")
  private List<String> words = List.of();

  @Option(
      names = "--bin",
      paramLabel = "FILE",
      description = "Test this program, in any language, instead of ours (default: our solution).")
  private Optional<Path> bin = Optional.empty();

  Optional<String> part() {
    return words.stream()
        .filter(word -> bin.isEmpty() || Challenge.of(word).isPresent())
        .findFirst();
  }

  /** The node's arguments: the words besides the part, then those after {@code --}. */
  List<String> args(List<String> afterDashes, ScenarioFlags flags) {
    List<String> args = new ArrayList<>(words);
    part().ifPresent(args::remove);
    if (bin.isEmpty() && !args.isEmpty()) {
      throw flags.bad("unexpected argument: '" + args.get(0) + "'");
    }
    args.addAll(afterDashes);
    return args;
  }

  Optional<Path> bin() {
    return bin;
  }
}
