package glomers.play;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.ProgramWord;
import glomers.workbench.console.Programs;
import glomers.workbench.game.Game;
import glomers.workbench.game.Move;
import glomers.workbench.game.Position;
import glomers.workbench.game.Position.Result;
import glomers.workbench.game.Rules;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.scenario.Challenge;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A player who draws every move from a seed beats the wrong programs, and only those. */
@Tag("slow")
class RandomPlayerTest {
  private static final int GAMES = 200;
  private static final List<String> MOVES =
      List.of(
          "give %s",
          "give %s",
          "deliver %s-%s",
          "deliver %s-%s",
          "deliver %s-%s.2",
          "deliver all",
          "drop %s-%s",
          "drop %s-%s",
          "cut %s-%s",
          "heal %s-%s",
          "wait",
          "wait");

  static Stream<String> solutionsOf3c() {
    return OurProgram.ALL.stream()
        .filter(it -> it.challenge() == Challenge.C3C)
        .map(OurProgram::name);
  }

  @ParameterizedTest
  @MethodSource("solutionsOf3c")
  void without_a_crash_it_never_beats_a_solution_of_3c(String program) throws Exception {
    assertThat(results(program, false)).containsOnly(Result.NOT_WON);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void it_never_beats_the_program_with_a_disk(boolean crashes) throws Exception {
    assertThat(results("crash-disk", crashes)).containsOnly(Result.NOT_WON);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3b",
        "docs/mistakes/3c-three-tries",
        "docs/mistakes/3c-duplicate-on-retry",
        "docs/practice"
      })
  void it_beats_the_wrong_programs_of_the_puzzles(String program) throws Exception {
    assertThat(results(program, false)).containsOnly(Result.WON, Result.NOT_WON);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3c-origin", "3c-flood"})
  void with_crashes_it_beats_the_programs_without_a_disk(String program) throws Exception {
    assertThat(results(program, true)).containsOnly(Result.WON, Result.NOT_WON);
  }

  /** Returns the result of each game; its index is its seed. */
  private static List<Result> results(String word, boolean crashes) throws Exception {
    SystemUnderTest system =
        new ProgramWord(word, Programs.HOME).program().load(List.of(), NamedProgram.Use.SIMULATION);
    List<Result> results = new ArrayList<>();
    for (int seed = 0; seed < GAMES; seed++) {
      Position end =
          Game.play(
                  Programs.inProcess(system),
                  system.args(),
                  Rules.FREE,
                  moves(new Random(seed), crashes))
              .position();
      results.add(end.verdict().orElseThrow().result());
    }
    return results;
  }

  private static List<Move> moves(Random random, boolean crashes) {
    List<String> texts = new ArrayList<>();
    // Most games are short, but some have all the moves that a game may have.
    int length = random.nextInt(10) == 0 ? Rules.MAX_MOVES : random.nextInt(40);
    for (int i = 0; i < length; i++) {
      int node = random.nextInt(3);
      String move =
          crashes && random.nextInt(12) == 0 ? "crash %s" : MOVES.get(random.nextInt(MOVES.size()));
      texts.add(
          move.formatted(Move.NODES.get(node), Move.NODES.get((node + 1 + random.nextInt(2)) % 3)));
    }
    texts.add("end");
    return texts.stream().map(text -> Move.parse(text).orElseThrow()).toList();
  }
}
