package glomers.workbench.cli;

import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.ProgramWord;
import glomers.workbench.console.UsageException;
import glomers.workbench.console.UserException;
import glomers.workbench.game.Move;
import glomers.workbench.game.Rules;
import glomers.workbench.play.GameText;
import glomers.workbench.play.Opponent;
import glomers.workbench.play.Puzzle;
import glomers.workbench.scenario.Topology;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code glomers play}: a game in which the user is the network. */
@Command(
    name = "play",
    description = {
      "Lets you be the network, and try to break a program.",
      "It serves a page for your browser until you press Ctrl-C. Without PROGRAM, the page has eight puzzles.",
      "If it prints a game, the exit status is 1 if you have won, 2 if the game can't be judged, and otherwise 0."
    },
    customSynopsis = "glomers play [PROGRAM] [flags] [-- node args]",
    footer = {
      "  ./glomers play --open",
      "  ./glomers play --puzzle 5",
      "  ./glomers play my-3c --open",
      "  ./glomers play 3b --moves 'give n0; drop n0-n1; end'"
    })
final class PlayCommand implements NodeCommand {
  @ParentCommand private Glomers glomers;

  @Parameters(
      arity = "0..1",
      paramLabel = "PROGRAM",
      completionCandidates = Completions.OurPrograms.class,
      description =
          "What to play against: a directory with Java source, or one of our solutions (listed below).")
  private Optional<String> word = Optional.empty();

  @Option(
      names = "--puzzle",
      paramLabel = "N",
      description = "Start with this puzzle (default: 1).")
  private Optional<Integer> puzzle = Optional.empty();

  @Option(
      names = "--moves",
      paramLabel = "MOVES",
      description =
          "Print the game with these moves, separated by semicolons. With --open, serve it instead.")
  private Optional<String> moves = Optional.empty();

  @Option(names = "--shrink", description = "After a printed win, print a shorter one.")
  private boolean shrink;

  @Option(
      names = "--node-count",
      paramLabel = "N",
      description = "The number of nodes in a game against PROGRAM, at most 3 (default: 3).")
  private Optional<Integer> nodes = Optional.empty();

  @Option(
      names = "--topology",
      paramLabel = "SPEC",
      description = "The topology to suggest to PROGRAM: ${COMPLETION-CANDIDATES} (default: grid).")
  private Topology topology; // null if it is not given

  @Option(names = "--open", description = "Open the page in your browser.")
  private boolean open;

  @Override
  public Integer call() throws UserException {
    check();
    Optional<List<Move>> parsed =
        moves.map(text -> UsageException.checking(() -> Move.parseAll(text)));
    Optional<Opponent> own =
        word.isPresent() ? Optional.of(opponent(word.get())) : Optional.empty();
    if (parsed.isEmpty() || open) {
      new ServedGame(own, puzzle, parsed.orElse(List.of()))
          .serve(glomers.stop(), open, System.out::println);
      return 0;
    }
    return own.isPresent()
        ? GameText.print(own.get(), parsed.get(), shrink)
        : GameText.print(Puzzle.ALL.get(puzzle.orElse(1) - 1), parsed.get(), shrink);
  }

  private void check() {
    if (word.isPresent() && puzzle.isPresent()) {
      throw new UsageException(
          "a puzzle has its own program, so specify either PROGRAM or --puzzle");
    } else if (puzzle.filter(number -> number < 1 || number > Puzzle.ALL.size()).isPresent()) {
      throw new UsageException(
          "--puzzle must be from 1 to " + Puzzle.ALL.size() + ", but is " + puzzle.get());
    } else if (word.isEmpty() && !glomers.nodeArgs().isEmpty()) {
      throw new UsageException("the arguments after -- are for PROGRAM, and a puzzle takes none");
    } else if (word.isEmpty() && (nodes.isPresent() || topology != null)) {
      throw new UsageException(
          "--node-count and --topology are for PROGRAM, and a puzzle has its own cluster");
    } else if (shrink && (moves.isEmpty() || open)) {
      throw new UsageException(
          "--shrink needs --moves without --open. The page has a button instead");
    }
  }

  private Opponent opponent(String name) throws UserException {
    NamedProgram program =
        new ProgramWord(name, glomers.directory())
            .find()
            .orElseThrow(() -> new UsageException(ProgramWord.unknownInSimulation(name)));
    int count = nodes.orElse(Rules.FREE.nodes());
    Topology chosen = Objects.requireNonNullElse(topology, Rules.FREE.topology());
    Rules rules = UsageException.checking(() -> Rules.free(count, chosen));
    return Opponent.of(program, glomers.nodeArgs(), rules);
  }
}
