package glomers.play;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import glomers.workbench.console.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlayCommandTest {
  private static final String POINTER = "The puzzles need no program of your own";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3b,--moves,give n0                                              | 0   | n0-n2    broadcast 101
          3b,--moves,give n0; drop n0-n1; end                             | 1   | You win.
          3c,--moves,give n0; drop n0-n1; deliver all,--,--relay,flood    | 0   | n2-n1    broadcast 101
          3c,--moves,give n0; drop n0-n1; deliver all,--,--relay,origin   | 0   | flood = false
          docs/mistakes/3b-echo,--moves,give n0; end                      | 2   | This game can't be judged.
          3b,--moves,give n0; fly                                         | 254 | is not a move
          3b,--node-count,2,--moves,give n0; give n2                      | 0   | this game has only 2 nodes
          3b-topology,--topology,line,--moves,give n0; drop n0-n1; end    | 1   | n1 and n2 lack it
          3b-topology,--moves,give n0; drop n0-n1; end                    | 1   | but n1 lacks it
          3b,--shrink                                                     | 254 | --shrink needs --moves
          3b,--shrink,--moves,give n0; drop n0-n1; end                    | 1   | no move to leave out
          3b,--node-count,4                                               | 254 | --node-count must be from 1 to 3
          --topology,line                                                 | 254 | a puzzle has its own cluster
          --puzzle,9                                                      | 254 | --puzzle must be from 1 to 8
          3b,--puzzle,1                                                   | 254 | either PROGRAM or --puzzle
          docs/nodes/node.py                                              | 254 | The puzzles need no program
          docs/pictures                                                   | 254 | The game can run only Java programs
          docs/exercises/src/main/java/glomers/exercises/service          | 254 | calls the service lin-kv
          """)
  void the_exit_status_says_how_the_game_stands(String arguments, int status, String text)
      throws Exception {
    CommandRun run = CommandRun.of(Programs.HOME, ("play," + arguments).split(",", -1));
    assertThat(run.output()).contains(text);
    assertThat(run.status()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({
    "3c, give n0; deliver all; deliver all; crash n1; end, true",
    "3c, give n0; crash n1; end, false",
    "3b, give n0; crash n0; end, false",
    "crash-disk, give n0; crash n0; end, false",
    "docs/mistakes/crash-skips-last-record, give n0; crash n0; end, false"
  })
  void a_crash_is_excused_only_after_a_win_against_a_program_for_3c(
      String program, String moves, boolean isExcused) throws Exception {
    String output = CommandRun.of(Programs.HOME, "play", program, "--moves", moves).output();
    assertThat(output.contains("need not survive one")).as(output).isEqualTo(isExcused);
    assertThat(output).doesNotContain("To look for a mistake");
  }

  @ParameterizedTest
  @CsvSource({
    "3c-three-tries, 3c, give n0; cut n0-n1; wait long; end, the line with the mistake",
    "3c-three-tries, 3c, give n0; crash n2; cut n0-n1; wait long; end, also win without a crash. To look for the line",
    "3c-three-tries, 3c, give n0; deliver all; crash n2; end, try to win without a crash",
    "3c-three-tries, 3b, give n0; cut n0-n1; wait long; end, (BroadcastNode.java:",
    "3b-forgets-to-store, 3b, give n0; end, the line with the mistake",
    "3b-forgets-to-store, 3a, give n0; end, changes no field"
  })
  void a_win_points_to_a_mistake_only_if_the_game_stays_within_the_challenge(
      String program, String challenge, String moves, String lastLine) throws Exception {
    Files.copy(
        Programs.HOME.resolve("docs/mistakes/" + program + "/BroadcastNode.java"),
        directory.resolve("BroadcastNode.java"));
    Files.writeString(
        directory.resolve("pom.xml"),
        "<project><properties><challenge>%s</challenge></properties></project>"
            .formatted(challenge));
    CommandRun run = CommandRun.of(directory, "play", ".", "--moves", moves);
    assertThat(run.output().lines()).last().asString().contains(lastLine);
  }

  @Test
  void a_shorter_win_follows_the_verdict_as_a_game_of_its_own() throws Exception {
    String program = "docs/mistakes/3c-three-tries";
    String moves = "give n1; deliver all; give n0; cut n0-n2; wait long; wait long; crash n1; end";

    CommandRun run = CommandRun.of(Programs.HOME, "play", program, "--moves", moves, "--shrink");

    String[] games = run.output().split("A shorter game also wins: |(?<=; end)\n\n", -1);
    assertThat(games[0]).contains("You win.", "102").doesNotContain("The events that concern");
    assertThat(games[1]).isEqualTo("give n0; cut n0-n2; wait long; end");
    assertThat(games[2])
        .isEqualTo(CommandRun.of(Programs.HOME, "play", program, "--moves", games[1]).output());
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void a_printed_puzzle_ends_with_its_lesson_and_the_next_puzzle() throws Exception {
    CommandRun run = CommandRun.of(Programs.HOME, "play", "--moves", "give n0; drop n0-n1; end");

    assertThat(run.output())
        .containsSubsequence("You win.", "nobody is told", "The cure", "play --puzzle 2")
        .doesNotContain("The events that concern");
  }

  @ParameterizedTest
  @CsvSource({
    "5, give n0; give n0; wait; deliver all; end, ''",
    "5, give n0; end, ''",
    "8, give n0; give n1; drop n1-n2; deliver all; end, n2 got 102",
    "4, give n0; give n1; drop n1-n2; deliver all; wait; deliver all; end, n2 got 102"
  })
  void a_lost_game_has_a_reason_only_for_a_value_that_was_attacked(
      String puzzle, String moves, String reason) throws Exception {
    String output =
        CommandRun.of(Programs.HOME, "play", "--puzzle", puzzle, "--moves", moves).output();

    String reasons = output.replaceFirst("(?s).*You have not won.\n(.*)In the end.*", "$1");
    assertThat(reasons.replaceAll(" from .*\n", "")).isEqualTo(reason);
  }

  @Test
  void a_program_that_needs_processes_is_refused_with_the_reason() throws Exception {
    String source =
        Files.readString(Programs.HOME.resolve("docs/mistakes/3c-three-tries/BroadcastNode.java"));
    Files.writeString(
        directory.resolve("BroadcastNode.java"),
        source.replace("this.node = node;", "args.parallelStream();"));
    CommandRun run = CommandRun.of(directory, "play", ".");
    assertThat(run.output()).contains("can't be simulated", "args.parallelStream();", POINTER);
    assertThat(run.status()).isEqualTo(254);
  }
}
