package glomers.workbench.game;

import glomers.workbench.game.Move.Kind;
import glomers.workbench.shrink.DeltaDebugging;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Leaves moves out of a game that was won. The result is another game: its moves may hit other
 * messages, and lose another value. Not thread-safe.
 */
public final class ShorterWin {
  /** The limit for all replays, in messages and timers, so that it is the same on every machine. */
  private static final long MAX_WORK = 2_000_000;

  /** What a replay costs besides its messages and timers. */
  private static final long START_WORK = 1_000;

  private final Setup setup;
  private final List<Move> moves; // those before the end
  private long work;

  public ShorterWin(Setup setup, List<Move> winning) {
    this.setup = setup;
    moves = winning.stream().takeWhile(it -> it.kind() != Kind.END).toList();
  }

  public ShorterWin(Game won) {
    this(won.setup, won.applied);
  }

  /** Whether the moves also win if their crashes are left out. */
  public boolean winsWithoutCrashes() {
    return wins(without(Kind.CRASH, moves));
  }

  /**
   * Returns fewer moves that also win, with {@code end} as the last; empty if it finds none. It
   * first leaves out crashes, which most programs need not survive, and then the long waits, which
   * make each replay slow.
   */
  public Optional<List<Move>> find() {
    List<Move> fewer = ifWon(without(Kind.CRASH, moves), moves);
    fewer = ifWon(without(Kind.WAIT_LONG, fewer), fewer);
    fewer = ifWon(fewer.stream().distinct().toList(), fewer);
    fewer = DeltaDebugging.minimize(fewer, this::wins);
    return fewer.size() < moves.size() ? Optional.of(ended(fewer)) : Optional.empty();
  }

  private List<Move> ifWon(List<Move> fewer, List<Move> all) {
    return fewer.size() < all.size() && wins(fewer) ? fewer : all;
  }

  private static List<Move> without(Kind kind, List<Move> all) {
    return all.stream().filter(it -> it.kind() != kind).toList();
  }

  private boolean wins(List<Move> some) {
    if (work > MAX_WORK) {
      return false;
    }
    Game game = Game.replay(setup, ended(some), Timeline::undescribed);
    // A game that is halted may have spent seconds in one handler, or on huge messages.
    work += game.table.work() + (game.table.halted().isPresent() ? MAX_WORK / 10 : START_WORK);
    return game.isWon();
  }

  private static List<Move> ended(List<Move> some) {
    return Stream.concat(some.stream(), Move.parse("end").stream()).toList();
  }
}
