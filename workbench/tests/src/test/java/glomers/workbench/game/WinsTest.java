package glomers.workbench.game;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.ProgramWord;
import glomers.workbench.console.Programs;
import glomers.workbench.game.Position.Arrow;
import glomers.workbench.game.Position.Mark;
import glomers.workbench.game.Position.Result;
import glomers.workbench.game.Position.Row;
import glomers.workbench.game.Trial.Played;
import glomers.workbench.play.Puzzle;
import glomers.workbench.program.SystemUnderTest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Lists many ways to win each puzzle with the search's games, and holds its ending against them.
 */
@Tag("slow")
class WinsTest {
  private static final int MAX_WINS = 150;
  private static final int MAX_EXPLAINED = 40;

  /** How many games of each length get another move, once the shortest wins are known. */
  private static final int SAMPLE = 150;

  @ParameterizedTest
  @CsvSource({
    "1, 3b",
    "2, docs/mistakes/3c-three-tries",
    "3, docs/mistakes/3c-duplicate-on-retry",
    "5, docs/practice",
    "6, 3c-origin",
    "7, 3c-flood",
    "8, docs/mistakes/3c-counts-values"
  })
  void the_ending_is_true_for_each_win_and_the_cure_survives_it(int number, String program)
      throws Exception {
    Puzzle puzzle = Puzzle.ALL.get(number - 1);

    Setup setup = setup(program, puzzle.rules());
    boolean isMistake = puzzle.cure().equals("3c-three-tries");
    Setup cure = setup((isMistake ? "docs/mistakes/" : "") + puzzle.cure(), puzzle.rules());

    ExplorationResult search = new Search(setup, limits(setup, puzzle, 0)).run();
    assertThat(search.counterexample().orElseThrow().moves()).hasSize(puzzle.shortest() + 1);

    List<List<Move>> wins = wins(setup, puzzle);
    assertThat(wins).hasSizeGreaterThan(10);
    for (List<Move> moves : wins) {
      Position end = play(setup, moves);
      assertThat(end.hasResult(Result.WON) && isAsTold(number, end)).as(Move.join(moves)).isTrue();
      assertThat(result(cure, moves)).as(Move.join(moves)).isEqualTo(Result.NOT_WON);
    }
    wins.stream().limit(MAX_EXPLAINED).forEach(moves -> assertShorterWin(setup, moves));
  }

  private static void assertShorterWin(Setup setup, List<Move> moves) {
    List<Move> ended = with(moves, Move.parse("end").orElseThrow());
    Game game = Game.play(setup, ended, _ -> {});
    Cause cause = Cause.of(game, Optional::empty).orElseThrow();
    List<Move> shorter = new ShorterWin(game).find().orElse(ended);
    assertThat(ended).containsSubsequence(shorter).endsWith(shorter.getLast());
    assertThat(result(setup, shorter)).as(Move.join(moves)).isEqualTo(Result.WON);
    for (int left = 0; left < shorter.size() - 1; left++) {
      List<Move> fewer = new ArrayList<>(shorter);
      fewer.remove(left);
      assertThat(result(setup, fewer)).as(Move.join(fewer)).isNotEqualTo(Result.WON);
    }
    assertThat(game.position().nodes())
        .filteredOn(it -> it.name().equals(cause.node()))
        .singleElement()
        .matches(
            it -> Collections.frequency(it.read().orElseThrow(), cause.value()) != 1,
            Move.join(moves));
  }

  /** Whether the game has what the puzzle's ending says under "Why it worked". */
  private static boolean isAsTold(int number, Position end) {
    String origin = end.values().get(0).origin();
    List<String> lacking = nodesWith(end, List.of());
    List<Arrow> arrows = end.arrows();
    return switch (number) {
      case 1 -> arrows.size() == 2 && end.has(Mark.LOSS);
      case 2 ->
          end.has(Mark.STOP)
              && lacking.stream()
                  .allMatch(node ->
                      arrows.stream().filter(it -> it.dest().equals(node) && it.isLost()).count()
                          == 3);
      case 3 ->
          !end.has(Mark.LOSS)
              && rows(end, Mark.ADDS_AGAIN).allMatch(row -> row.title().contains("receives retry"));
      case 5 ->
          lacking.isEmpty()
              && !nodesWith(end, List.of("101")).isEmpty()
              && rows(end, Mark.DISCARDS).allMatch(row -> row.carried().equals(List.of("101")));
      case 6 ->
          crashed(end).equals(origin)
              && nodesWith(end, List.of("101")).size() >= 1
              && lacking.stream().anyMatch(it -> !it.equals(origin));
      case 7 ->
          lacking.equals(List.of(crashed(end)))
              && arrows.stream()
                      .filter(it -> it.src().equals(crashed(end)))
                      .map(Arrow::dest)
                      .distinct()
                      .count()
                  == 2;
      default -> nodesWith(end, List.of("101")).size() + nodesWith(end, List.of("102")).size() == 3;
    };
  }

  private static List<String> nodesWith(Position end, List<String> read) {
    return end.nodes().stream()
        .filter(node -> node.read().orElseThrow().equals(read))
        .map(Position.Node::name)
        .toList();
  }

  private static String crashed(Position end) {
    return rows(end, Mark.CRASH).findFirst().orElseThrow().nodes().get(0);
  }

  private static Stream<Row> rows(Position end, Mark mark) {
    return end.rows().stream().filter(row -> row.marks().contains(mark));
  }

  /** Returns a sample of the wins that are at most three moves longer than the shortest. */
  private static List<List<Move>> wins(Setup setup, Puzzle puzzle) {
    Trial trial = new Trial(setup, limits(setup, puzzle, 3));
    Random random = new Random(1);
    Set<Long> states = new HashSet<>();
    List<List<Move>> wins = new ArrayList<>();
    List<Played> games = List.of(trial.play(List.of()));
    while (!games.isEmpty()) {
      List<Played> longer = new ArrayList<>();
      for (Played game : games) {
        game.next().stream()
            .map(move -> trial.play(with(game.moves(), move)))
            .filter(played -> states.add(played.state()))
            .forEach(longer::add);
      }
      longer.stream()
          .filter(played -> played.outcome().result() == Result.WON)
          .forEach(played -> wins.add(played.moves()));
      Collections.shuffle(longer, random);
      games = wins.isEmpty() ? longer : longer.stream().limit(SAMPLE).toList();
    }
    Collections.shuffle(wins, random);
    return wins.stream().limit(MAX_WINS).toList();
  }

  private static Exploration limits(Setup setup, Puzzle puzzle, int extraMoves) {
    Rules rules = puzzle.rules();
    return Exploration.of(setup.program())
        .maxMoves(puzzle.shortest() + extraMoves)
        .values(rules.values())
        .cuts(rules.attacks().isEmpty() ? 0 : Rules.MAX_MOVES)
        .crashes(true);
  }

  private static Position play(Setup setup, List<Move> moves) {
    Move end = Move.parse("end").orElseThrow();
    return Game.play(setup, with(moves, end), _ -> {}).position();
  }

  /** Plays a game without describing its events, which would take most of the time. */
  private static Result result(Setup setup, List<Move> moves) {
    List<Move> ended = with(moves, Move.parse("end").orElseThrow());
    return Game.replay(setup, ended, Timeline::undescribed).verdict().orElseThrow().result();
  }

  private static List<Move> with(List<Move> moves, Move next) {
    return Stream.concat(moves.stream(), Stream.of(next)).toList();
  }

  private static Setup setup(String word, Rules rules) throws Exception {
    SystemUnderTest system =
        new ProgramWord(word, Programs.HOME).program().load(List.of(), NamedProgram.Use.SIMULATION);
    return new Setup(Programs.inProcess(system), system.args(), rules);
  }
}
