package glomers.play;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import glomers.workbench.console.Programs;
import glomers.workbench.play.PlayServer;
import glomers.workbench.play.Puzzle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class PuzzlesTest {
  private static ServedGame game;

  @BeforeAll
  static void serve() throws Exception {
    game = new ServedGame(PlayServer.start(Optional.empty()));
  }

  @AfterAll
  static void stop() {
    game.close();
  }

  @ParameterizedTest
  @CsvSource({
    "1, give n0; drop n0-n1, 3c-three-tries",
    "2, give n0; cut n0-n1; wait long, 3c-origin",
    "3, give n0; wait, 3c-origin",
    "5, give n0; wait; give n0, 3c-batch",
    "6, give n0; drop n0-n1; crash n0, 3c-flood",
    "7, give n0; deliver all; deliver all; crash n1, crash-disk",
    "8, give n0; drop n0-n1; give n1; drop n1-n0; drop n1-n2, 3c-antientropy"
  })
  void the_shortest_win_needs_its_last_move_and_fails_against_the_cure(
      int puzzle, String moves, String cure) throws Exception {
    JsonNode won = game.play(moves + "; end", "&puzzle=" + puzzle);
    assertThat(results(won)).containsExactly("WON", "NOT_WON");
    assertThat(won.at("/games/1/name").asString()).isEqualTo(cure);
    assertThat(won.get("remark").asString())
        .isEqualTo("The shortest win has %s moves before the end.", moves.split(";", -1).length);
    assertEndingFits(puzzle, won);
    String shorter = moves.substring(0, moves.lastIndexOf(';'));
    assertThat(results(game.play(shorter + "; end", "&puzzle=" + puzzle)))
        .containsExactly("NOT_WON");
  }

  @Test
  void the_puzzle_that_cannot_be_won_says_so_after_the_first_attack() throws Exception {
    for (String idle : List.of("end", "give n0; end", "cut n0-n1; wait; end")) {
      JsonNode early = game.play(idle, "&puzzle=4");
      assertThat(early.get("isFinished").asBoolean()).isFalse();
      assertThat(early.get("remark").asString()).startsWith("No attack has hit a message yet");
    }
    assertEndingFits(4, game.play("give n0; wait; end", "&puzzle=4"));
    JsonNode tried = game.play("give n0; drop n0-n1; cut n0-n2; wait; end", "&puzzle=4");
    assertThat(results(tried)).containsExactly("NOT_WON");
    assertEndingFits(4, tried);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | give n0; crash n0; end                 | 0 | Skipped, because this puzzle does not allow the move crash
          1 | give n0; give n1                       | 0 | you may give only 1 value
          1 | give n0; end                           | 0 | Hint:
          1 | give n0; drop n0-n1; end               | 1 | Chapter 5 explains this
          6 | give n0; crash n0; end                 | 0 | So the promise is broken, but the puzzle's goal is missed: n1 and n2, which did not crash, agree.
          6 | crash n1; crash n2                     | 0 | this puzzle allows no further crash
          7 | give n1; crash n2; deliver all; end    | 0 | n2 got 101 from n1 after its crash.
          3 | give n0; deliver all; end              | 0 | No timer sent anything, so no node got a retry.
          4 | give n0; deliver all; drop n1-n0; end  | 0 | Your attacks came too late, or hit messages that no node needed.
          8 | give n0; give n1; drop n0-n1; drop n0-n2; drop n1-n0; drop n1-n2; end | 1 | this puzzle allows no further drop
          6 | give n0; deliver n0-n2; drop n2-n0; drop n0-n1; crash n0; end | 1 | The shortest win has 3 moves
          7 | give n0; deliver all; crash n0; end    | 0 | this puzzle does not let the origin of a value crash
          """)
  void a_puzzle_has_only_its_own_moves_and_its_own_goal(
      String puzzle, String moves, int status, String text) throws Exception {
    CommandRun run = CommandRun.of(Programs.HOME, "play", "--puzzle", puzzle, "--moves", moves);
    assertThat(run.output()).contains(text);
    assertThat(run.status()).isEqualTo(status);
  }

  /** The ending quotes one line of the program and names a real section. */
  private static void assertEndingFits(int number, JsonNode data) throws Exception {
    Puzzle.Ending ending = Puzzle.ALL.get(number - 1).ending();
    assertThat(data.get("isFinished").asBoolean()).isTrue();
    assertThat(data.at("/games/0/sources/0/text").asString())
        .containsOnlyOnce(ending.code())
        .contains(Puzzle.ALL.get(number - 1).methods());

    try (Stream<Path> pages = Files.list(Programs.HOME.resolve("docs"))) {
      String prefix = "%02d-".formatted(ending.chapter());
      Path chapter =
          pages
              .filter(it -> it.getFileName().toString().startsWith(prefix))
              .findFirst()
              .orElseThrow();
      assertThat(Files.readString(chapter)).contains("\n## " + ending.section() + "\n");
    }
  }

  private static Stream<String> results(JsonNode data) {
    return data.get("games").valueStream().map(it -> it.at("/position/verdict/result").asString());
  }
}
