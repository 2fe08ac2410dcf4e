package glomers.workbench.play;

import glomers.workbench.game.Position;
import glomers.workbench.game.Rules;
import glomers.workbench.program.RepeatCommand;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * A game with a given program, a goal and few moves. The file {@code puzzles.json} has them all.
 * Immutable.
 *
 * @param program the name of the {@link Opponent}
 * @param story what the program does, and what is at stake
 * @param methods a piece of the first line of each method that the page shows unfolded
 * @param shortest how many moves the shortest win has before {@code end}; 0 if nobody can win
 * @param cure the name of the opponent that survives the attack; empty if nobody can win
 */
public record Puzzle(
    String title,
    String program,
    Rules rules,
    String story,
    String goal,
    String hint,
    List<String> methods,
    Ending ending,
    int shortest,
    String cure) {
  /** The puzzles in order; the first has the number 1. */
  public static final List<Puzzle> ALL = read("puzzles.json", Puzzle[].class);

  /** The programs that the page offers, in the order of their first appearance. */
  static final List<Program> PROGRAMS = read("programs.json", Program[].class);

  /**
   * A program that the page offers.
   *
   * @param directory where it is in the workbook; empty for one of our solutions
   * @param idea what it does, in words that follow its name and "which"
   */
  record Program(String name, String directory, String idea) {}

  /**
   * What the player reads after a win.
   *
   * @param lesson the idea, as a heading
   * @param code a piece of the source line that the cause is about
   * @param remedy how the cure works
   * @param section the heading in the chapter that explains the idea
   * @param next the question that leads on
   */
  public record Ending(
      String lesson,
      String cause,
      String code,
      String remedy,
      int chapter,
      String section,
      String next) {}

  private static <T> List<T> read(String name, Class<T[]> type) {
    return List.of(JsonMapper.shared().readValue(Puzzle.class.getResourceAsStream(name), type));
  }

  /** Returns the command line that starts a puzzle. */
  static String command(int number) {
    return RepeatCommand.of(List.of("play", "--puzzle", Integer.toString(number)), List.of());
  }

  /** Whether the player has earned the ending: by a win, or by an attack if nobody can win. */
  boolean isFinishedBy(Position position) {
    return cure.isEmpty()
        ? position.hasResult(Position.Result.NOT_WON) && isAttack(position)
        : position.hasResult(Position.Result.WON);
  }

  /** Whether the player has lost a message, or has held one back until a timer fired. */
  private static boolean isAttack(Position position) {
    return position.has(Position.Mark.LOSS)
        || position.rows().stream()
            .map(Position.Row::kind)
            .takeWhile(kind -> kind != Position.Row.Kind.END)
            .anyMatch(Position.Row.Kind.TIMER::equals);
  }

  /** Returns what the puzzle adds to the judge's verdict; empty if nothing. */
  Optional<String> remark(Position position) {
    if (cure.isEmpty()) {
      return Optional.of(
              "No attack has hit a message yet. Drop one, or hold one back while you wait.")
          .filter(any -> position.hasResult(Position.Result.NOT_WON) && !isAttack(position));
    }
    return Optional.of("The shortest win has " + shortest + " moves before the end.")
        .filter(any -> isFinishedBy(position));
  }
}
