package glomers.workbench.game;

import glomers.workbench.finding.Phrases;
import glomers.workbench.game.ExplorationResult.Counterexample;
import glomers.workbench.game.Move.Kind;
import glomers.workbench.game.Position.Result;
import glomers.workbench.game.Trial.Played;
import glomers.workbench.run.Sweep;
import glomers.workbench.scenario.SeedRange;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Searches for a win, breadth first. The games are played on all processors, but their results are
 * taken in order, so the search has the same result on every machine. Used once.
 */
final class Search {
  /** The search gives up after so many games that can't be judged, because they tend to be slow. */
  private static final int MAX_UNJUDGED = 10;

  private static final List<Move> END = Move.parseAll("end");

  private static final List<Kind> HARMLESS = List.of(Kind.GIVE, Kind.DELIVER, Kind.DELIVER_ALL);

  private final Setup setup;
  private final Exploration exploration;
  private final Trial trial;
  private final Set<Long> states = new LinkedHashSet<>();
  private List<Played> frontier = new ArrayList<>(); // the games that get another move
  private Optional<Counterexample> shown = Optional.empty(); // a win, or else an unjudged game
  private String unfinished = "";
  private int covered = -1; // the length up to which all games were played
  private long shortened;
  private int unjudged;
  private Optional<Played> suspect = Optional.empty(); // the first with a needless error
  private boolean hasNamedException;

  Search(Setup setup, Exploration exploration) {
    this.setup = setup;
    this.exploration = exploration;
    trial = new Trial(setup, exploration);
  }

  ExplorationResult run() throws InterruptedException {
    take(List.of(trial.play(List.of())));
    while (goesOn() && !frontier.isEmpty()) {
      covered++;
      List<Played> games = frontier;
      frontier = new ArrayList<>();
      String length = Phrases.count(covered + 1, "move");
      long[] done = {0};
      Sweep.runWhile(
          SeedRange.count(games.size()),
          index -> continuations(games.get((int) index)),
          played -> {
            long percent = 100 * ++done[0] / games.size();
            exploration.progress.accept(percent + "% of the games of " + length);
            return take(played);
          });
    }
    covered = goesOn() ? exploration.maxMoves : covered;
    if (goesOn() && shown.isEmpty() && suspect.isPresent()) {
      String what =
          suspect.get().outcome().exception().isPresent()
              ? "throws an exception"
              : "does not say \"ok\" to a broadcast";
      unfinished = "The program " + what + ", even without any fault or wait.";
      shown = Optional.of(replay(suspect.get().moves()));
    }
    return new ExplorationResult(covered, states.size(), shortened, unjudged, shown, unfinished);
  }

  private List<Played> continuations(Played game) {
    List<Played> games = new ArrayList<>();
    for (Move move : game.next()) {
      Played played = trial.play(join(game.moves(), List.of(move)));
      games.add(played);
      if (played.outcome().isHopeless()) {
        break; // the search ends there
      }
    }
    return games;
  }

  /** Takes the results of some games, and returns whether the search goes on. */
  private boolean take(List<Played> games) {
    for (Played game : games) {
      if (goesOn() && states.add(game.state())) {
        noteNeedlessError(game);
        shortened += game.outcome().isShortened() ? 1 : 0;
        if (!game.next().isEmpty()) {
          frontier.add(game);
        }
        if (game.outcome().result() != Result.NOT_WON || game.outcome().isHopeless()) {
          confirm(game);
        }
        if (goesOn() && states.size() > exploration.maxStates) {
          unfinished = "The search exceeded " + Phrases.count(exploration.maxStates, "state") + ".";
        }
      }
    }
    return goesOn();
  }

  /**
   * Notes an exception, or a broadcast without an "ok", in a game without any fault or wait.
   * Neither wins, so a program could otherwise pass by refusing all work.
   */
  private void noteNeedlessError(Played game) {
    Optional<String> exception = game.outcome().exception();
    if (game.moves().stream().map(Move::kind).allMatch(HARMLESS::contains)) {
      if (exception.isPresent() && !hasNamedException) {
        hasNamedException = true;
        exploration.onException.accept(exception.get());
        suspect = Optional.of(game);
      } else if (suspect.isEmpty() && !game.outcome().isAllOk()) {
        suspect = Optional.of(game);
      }
    }
  }

  /** Lets the real game decide on a win, and on the first game that can't be judged. */
  private void confirm(Played played) {
    Result result = played.outcome().result();
    if (result == Result.WON || shown.isEmpty() || played.outcome().isHopeless()) {
      Counterexample game = replay(played.moves());
      if (!game.position().hasResult(result)) {
        unfinished =
            "This game ended differently when it was played again: %s. Is the program deterministic?"
                .formatted(Move.join(game.moves()));
        return;
      }
      shown = Optional.of(game);
    }
    boolean isHopeless = result == Result.REFUSED || played.outcome().isHopeless();
    if (result == Result.NOT_WON) {
      unfinished = "The search gave up, because the program threw an Error.";
    } else if (result != Result.WON && (++unjudged == MAX_UNJUDGED || isHopeless)) {
      unfinished = "The search gave up at a game that can't be judged.";
    }
  }

  private Counterexample replay(List<Move> moves) {
    List<Move> ended = join(moves, END);
    return new Counterexample(ended, Game.play(setup, ended, _ -> {}).position());
  }

  private boolean goesOn() {
    return unfinished.isEmpty() && shown.filter(Counterexample::isWon).isEmpty();
  }

  private static List<Move> join(List<Move> first, List<Move> more) {
    return Stream.concat(first.stream(), more.stream()).toList();
  }
}
