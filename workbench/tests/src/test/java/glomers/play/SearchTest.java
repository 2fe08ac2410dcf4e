package glomers.play;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import glomers.workbench.console.Programs;
import glomers.workbench.program.OurProgram;
import glomers.workbench.scenario.Challenge;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code simulate --exhaustive} against the book's programs. */
@Tag("slow")
class SearchTest {
  private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

  @ParameterizedTest
  @CsvSource({
    "docs/mistakes/3c-three-tries,                            give n0; cut n0-n1; wait long; end",
    "docs/mistakes/3c-ten-tries,                              give n0; cut n0-n1; cut n0-n2; wait long; end",
    "docs/mistakes/3c-duplicate-on-retry --cuts 0,            give n0; wait; end",
    "docs/mistakes/3c-dirty-flag,                             give n0; wait; give n0; end",
    "docs/mistakes/3c-short-circuit-merge,                    give n0; wait; give n0; end",
    "docs/practice,                                           give n0; wait; give n0; end",
    "docs/mistakes/crash-skips-last-record --challenge crash, give n0; crash n0; end",
    "3c --node-count 2 --challenge crash -- --relay origin,   give n0; crash n0; end",
    "3b-topology --topology line,                             give n0; drop n0-n1; end"
  })
  void the_printed_command_repeats_the_win(String arguments, String win) throws Exception {
    CommandRun search = run("simulate --exhaustive " + arguments);
    assertThat(search.status()).isEqualTo(1);
    assertThat(search.output()).contains("  game          " + win + "\n");

    assertThat(search.output()).doesNotContain("need not survive");

    String command = search.output().replaceFirst("(?s).*to play it +\\S+ ([^\n]+).*", "$1");
    CommandRun game = run(command);

    assertThat(game.status()).isEqualTo(1);
    assertThat(game.output()).contains(search.output().split("\n\n", -1)[1]);
  }

  @Test
  void a_program_for_the_challenge_crash_meets_crashes_without_a_flag() throws Exception {
    assertThat(run("simulate crash-disk --exhaustive --max-moves 1").output())
        .containsIgnoringWhitespaces("and with crashes");
  }

  static Stream<String> solutionsThatSurviveFaults() {
    return OurProgram.ALL.stream()
        .filter(it -> it.challenge().compareTo(Challenge.C3C) >= 0)
        .map(OurProgram::name);
  }

  @ParameterizedTest
  @MethodSource("solutionsThatSurviveFaults")
  void all_games_against_our_solutions_are_judged_and_none_is_won(String name) throws Exception {
    CommandRun search = run("simulate --exhaustive --max-moves 4 " + name);
    assertThat(search.output())
        .contains(name.startsWith("crash") ? "with crashes" : "without crashes");
    assertThat(search.status()).as(search.output()).isZero();
  }

  private static CommandRun run(String command) throws Exception {
    List<String> words = new ArrayList<>();
    WORD.matcher(command).results().forEach(it -> words.add(it.group(it.group(1) == null ? 2 : 1)));
    return CommandRun.of(Programs.HOME, words.toArray(String[]::new));
  }
}
