package glomers.workbench.cli;

import glomers.workbench.game.Move;
import glomers.workbench.play.GameText;
import glomers.workbench.play.Opponent;
import glomers.workbench.play.PlayServer;
import glomers.workbench.play.Puzzle;
import glomers.workbench.runner.NamedProgram;
import glomers.workbench.runner.ProgramWord;
import glomers.workbench.runner.StopSignal;
import glomers.workbench.runner.UsageException;
import glomers.workbench.runner.UserException;
import glomers.workbench.runner.WebBrowser;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code glomers play}: a game in which the user is the network. */
@Command(
    name = "play",
    description = {
      "Lets you be the network, and try to break a program.",
      "It serves a page for your browser until you press Ctrl-C. Without PROGRAM, the page has seven puzzles.",
      "With --moves, the exit status is 1 if you have won, 2 if the game can't be judged, and otherwise 0."
    },
    customSynopsis = "glomers play [PROGRAM] [flags] [-- node args]",
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./glomers play --open",
      "  ./glomers play --puzzle 5",
      "  ./glomers play my-3c --open",
      "  ./glomers play 3b --moves 'give n0; drop n0-n1; end'"
    },
    sortOptions = false,
    mixinStandardHelpOptions = true)
final class PlayCommand implements Callable<Integer> {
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
      description = "Print the game with these moves, separated by semicolons, and serve no page.")
  private Optional<String> moves = Optional.empty();

  @Option(names = "--open", description = "Open the page in your browser.")
  private boolean open;

  @Override
  public Integer call() throws UserException {
    check();
    Optional<List<Move>> parsed = moves.map(PlayCommand::parse);
    Optional<Opponent> own =
        word.isPresent() ? Optional.of(opponent(word.get())) : Optional.empty();
    if (parsed.isEmpty()) {
      serve(own);
      return 0;
    }
    return own.isPresent()
        ? GameText.print(own.get(), parsed.get())
        : GameText.print(Puzzle.ALL.get(puzzle.orElse(1) - 1), parsed.get());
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
    } else if (open && moves.isPresent()) {
      throw new UsageException("--open can't be used with --moves, which serves no page");
    }
  }

  private static List<Move> parse(String moves) {
    try {
      return Move.parseAll(moves);
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
  }

  private Opponent opponent(String name) throws UserException {
    NamedProgram program =
        new ProgramWord(name, glomers.directory())
            .find()
            .orElseThrow(() -> new UsageException(ProgramWord.unknownInSimulation(name)));
    return Opponent.of(program, glomers.nodeArgs());
  }

  private void serve(Optional<Opponent> own) throws UserException {
    CountDownLatch stopped = new CountDownLatch(1);
    StopSignal.Running running = glomers.stop().running(stopped::countDown);
    try (PlayServer server = PlayServer.start(own)) {
      String address = server.address() + puzzle.map(number -> "?puzzle=" + number).orElse("");
      System.out.println("Open this address in your browser. To stop the game, press Ctrl-C here.");
      System.out.println(address);
      if (open) {
        WebBrowser.open(address);
      }
      stopped.await();
    } catch (IOException e) {
      throw new UserException("can't serve the page on 127.0.0.1: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      running.over();
    }
  }
}
