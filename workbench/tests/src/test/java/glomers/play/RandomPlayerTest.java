package glomers.play;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.ProgramWord;
import glomers.workbench.console.Programs;
import glomers.workbench.game.Cause;
import glomers.workbench.game.Game;
import glomers.workbench.game.Move;
import glomers.workbench.game.Position;
import glomers.workbench.game.Position.Arrow;
import glomers.workbench.game.Position.Result;
import glomers.workbench.game.Position.Row;
import glomers.workbench.game.Rules;
import glomers.workbench.game.Setup;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.scenario.Challenge;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
  @CsvSource({
    "3b, false",
    "docs/mistakes/3c-three-tries, false",
    "docs/mistakes/3c-duplicate-on-retry, false",
    "docs/practice, false",
    "3c-origin, true",
    "3c-flood, true"
  })
  void it_beats_wrong_programs_and_the_tries_and_losses_that_explain_a_win_are_those_of_its_records(
      String program, boolean crashes) throws Exception {
    List<Result> results = new ArrayList<>();

    games(program, crashes)
        .forEach(game -> {
          results.add(game.position().verdict().orElseThrow().result());
          Cause.of(game, Optional::empty).ifPresent(cause -> assertAgrees(cause, game.position()));
        });

    assertThat(results).containsOnly(Result.WON, Result.NOT_WON);
  }

  private static void assertAgrees(Cause cause, Position game) {
    String moves =
        game.rows().stream().map(Row::move).filter(it -> !it.isEmpty()).toList().toString();
    List<Arrow> tries =
        game.arrows().stream()
            .filter(it -> it.dest().equals(cause.node()) && it.values().contains(cause.value()))
            .toList();
    int lost = (int) tries.stream().filter(Arrow::isLost).count();
    List<Integer> told = cause.tries().map(RandomPlayerTest::counted).orElse(List.of(0, 0));
    List<String> events = game.rows().stream().map(it -> it.seconds() + it.title()).toList();
    if (game.rows().stream().anyMatch(it -> it.kind() == Row.Kind.OMITTED)) {
      // The messages of hidden events share an arrow.
      assertThat(told.getFirst()).as(moves).isGreaterThanOrEqualTo(tries.size());
      assertThat(told.getLast()).as(moves).isGreaterThanOrEqualTo(lost);
    } else {
      assertThat(told).as(moves).containsExactly(tries.size(), lost);
      assertThat(
              cause.rows().stream()
                  .filter(it -> it.kind() != Row.Kind.TIMER)
                  .map(it -> it.seconds() + it.title()))
          .as(moves)
          .satisfies(it -> assertThat(events).containsSubsequence(it));
    }
    assertThat(listed(cause).getFirst()).as(moves).isLessThanOrEqualTo(told.getFirst());
    assertThat(listed(cause).getLast()).as(moves).isLessThanOrEqualTo(told.getLast());
  }

  /** Returns the numbers of tries and of losses in a sentence. */
  private static List<Integer> counted(String sentence) {
    String sent = sentence.split(" ", -1)[0];
    String lost =
        sentence.replace("did not lose", "lost none").replaceFirst(".* lost (\\w+).*", "$1");
    return Stream.of(sent, lost.replace("none", "0").replaceAll("all|both|it", sent))
        .map(Integer::valueOf)
        .toList();
  }

  /** Returns the numbers of tries and of losses that the events show. */
  private static List<Integer> listed(Cause cause) {
    List<String> texts =
        cause.rows().stream()
            .flatMap(it ->
                Stream.concat(
                    Stream.of(it.title()), it.details().stream().map(Position.Detail::text)))
            .filter(
                it -> it.matches("[^(]*" + cause.value() + "[^(]* to [^(]*" + cause.node() + ".*"))
            .toList();
    return Stream.of("sends (?!nothing).*", "(You drop|loses) .*|.* the link is cut")
        .map(pattern -> (int) texts.stream().filter(it -> it.matches(pattern)).count())
        .toList();
  }

  /** Returns the result of each game; its index is its seed. */
  private static List<Result> results(String word, boolean crashes) throws Exception {
    return games(word, crashes).map(it -> it.position().verdict().orElseThrow().result()).toList();
  }

  private static Stream<Game> games(String word, boolean crashes) throws Exception {
    SystemUnderTest system =
        new ProgramWord(word, Programs.HOME).program().load(List.of(), NamedProgram.Use.SIMULATION);
    Setup setup = new Setup(Programs.inProcess(system), system.args(), Rules.FREE);
    return IntStream.range(0, GAMES)
        .mapToObj(seed -> Game.play(setup, moves(new Random(seed), crashes), _ -> {}));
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
