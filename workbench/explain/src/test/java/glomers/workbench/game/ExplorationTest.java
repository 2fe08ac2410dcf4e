package glomers.workbench.game;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.checker.Verdict;
import glomers.workbench.game.Gossip.Habit;
import glomers.workbench.run.SampleProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExplorationTest {
  @ParameterizedTest
  @CsvSource({
    "GIVES_UP,           2, 9, 9, give n0; cut n0-n1; wait long; end",
    "GIVES_UP,           2, 0, 9, ",
    "CLEARS_OUTBOX,      2, 0, 1, give n0; wait; give n0; end",
    "CLEARS_OUTBOX,      1, 9, 9, ",
    "CLEARS_OUTBOX,      2, 9, 0, ",
    "TRUSTS_TWO_REPLIES, 2, 0, 2, give n0; wait; wait; give n0; end",
    "TRUSTS_TWO_REPLIES, 2, 0, 1, "
  })
  void a_win_is_found_if_the_bound_allows_it(
      Habit habit, int values, int cuts, int waits, String win) {
    ExplorationResult explored = of(habit).values(values).cuts(cuts).timers(waits).run();

    assertThat(explored.counterexample().map(game -> Move.join(game.moves())).orElse(null))
        .isEqualTo(win);
    assertThat(explored.verdict()).isEqualTo(win == null ? Verdict.VALID : Verdict.INVALID);
    assertThat(explored.covered()).isEqualTo(win == null ? 4 : Move.split(win).size() - 2);
  }

  @Test
  void two_games_that_have_lost_the_same_differ_only_if_cuts_are_limited() {
    Setup setup = new Setup(() -> new Gossip(Habit.RIGHT), List.of(), of(Habit.RIGHT).rules());
    List<Move> drops = Move.parseAll("give n0; wait; wait; drop n0-n1; drop n0-n1");
    List<Move> cut = Move.parseAll("give n0; wait; wait; cut n0-n1; heal n0-n1");
    Trial unlimited = new Trial(setup, of(Habit.RIGHT).maxMoves(9));
    Trial limited = new Trial(setup, of(Habit.RIGHT).maxMoves(9).cuts(2));

    assertThat(unlimited.play(drops).state()).isEqualTo(unlimited.play(cut).state());
    assertThat(limited.play(drops).state()).isNotEqualTo(limited.play(cut).state());
  }

  @Test
  void nodes_crash_only_if_they_may() {
    assertThat(of(Habit.RIGHT).run().verdict()).isEqualTo(Verdict.VALID);
    assertThat(of(Habit.RIGHT).crashes(true).run().counterexample().orElseThrow().steps())
        .containsExactly("give n0", "crash n0", "end");
  }

  @Test
  void a_program_that_is_late_in_a_shortened_ending_is_not_beaten() {
    ExplorationResult explored = of(Habit.SLOW).run();

    assertThat(explored.verdict()).isEqualTo(Verdict.VALID);
    assertThat(explored.shortened()).isPositive();
    assertThat(of(Habit.SLOW).run()).isEqualTo(explored);
  }

  @Test
  void a_program_that_never_says_ok_is_not_valid() {
    ExplorationResult explored = of(Habit.REFUSES).run();

    assertThat(explored.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(explored.unfinished()).contains("does not say \"ok\"");
  }

  @Test
  void an_error_leaves_the_verdict_unknown_unless_a_fault_or_a_wait_may_explain_it() {
    ExplorationResult explored = of(Habit.THROWS_ON_N1).run();
    assertThat(explored.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(explored.counterexample().orElseThrow().steps()).containsExactly("give n1", "end");

    assertThat(of(Habit.REFUSES_IF_ALONE).run().verdict()).isEqualTo(Verdict.VALID);
  }

  @Test
  void too_many_states_leave_the_verdict_unknown() {
    long all = of(Habit.RIGHT).run().states();

    assertThat(of(Habit.RIGHT).maxStates(all).run().verdict()).isEqualTo(Verdict.VALID);
    ExplorationResult explored = of(Habit.RIGHT).maxStates(all - 1).run();
    assertThat(explored.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(explored.covered()).isEqualTo(3);
  }

  @Test
  void games_that_cannot_be_judged_leave_the_verdict_unknown_but_do_not_hide_a_win() {
    Consumer<Node> n0Strays =
        node -> node.send(node.id().equals("n0") ? "n7" : "n0", new Body.Read());

    ExplorationResult alone = Exploration.of(() -> new Loner(n0Strays)).nodes(1).run();
    assertThat(alone.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(alone.counterexample().orElseThrow().problem()).contains("n7");

    ExplorationResult two = Exploration.of(() -> new Loner(n0Strays)).nodes(2).run();
    assertThat(two.unjudged()).isEqualTo(1);
    assertThat(two.counterexample().orElseThrow().steps()).containsExactly("give n1", "end");
  }

  @Test
  void a_failure_that_the_real_game_does_not_repeat_is_no_win() {
    AtomicInteger calls = new AtomicInteger();
    Consumer<Node> straysOnce =
        node -> node.send(calls.getAndIncrement() == 0 ? "n7" : "c9", new Body.Read());

    ExplorationResult explored = Exploration.of(() -> new Loner(straysOnce)).nodes(1).run();

    assertThat(explored.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(explored.unfinished()).contains("give n0; end. Is the program deterministic?");
  }

  @Test
  void the_first_exception_without_a_fault_is_named_and_leaves_the_verdict_unknown() {
    List<String> named = new ArrayList<>();
    ExplorationResult explored =
        Exploration.of(() -> new Loner(ExplorationTest::throwSoon))
            .nodes(1)
            .onException(named::add)
            .run();

    assertThat(named)
        .singleElement()
        .asString()
        .contains("n0's timer task threw IllegalStateException");
    assertThat(explored.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(explored.covered()).isEqualTo(5);
  }

  @Test
  void an_exception_does_not_hide_a_win() {
    ExplorationResult explored =
        Exploration.of(() -> new Loner(ExplorationTest::throwSoon)).nodes(2).run();

    assertThat(explored.verdict()).isEqualTo(Verdict.INVALID);
  }

  @Test
  void an_error_such_as_a_stack_overflow_ends_the_search() {
    Consumer<Node> overflows =
        node -> {
          throw new StackOverflowError();
        };
    ExplorationResult explored = Exploration.of(() -> new Loner(overflows)).nodes(1).run();

    assertThat(explored.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(explored.unfinished()).contains("threw an Error");
    assertThat(explored.states()).isLessThan(4);
  }

  @Test
  void two_broadcasts_can_have_the_same_id_because_each_client_counts_from_1() {
    ExplorationResult explored = of(Habit.TRUSTS_REQUEST_IDS).run();

    assertThat(explored.counterexample().orElseThrow().steps())
        .containsExactly("give n0", "give n0", "end");
  }

  private static void throwSoon(Node node) {
    node.runLater(
        Duration.ofSeconds(1),
        () -> {
          throw new IllegalStateException();
        });
  }

  private static Exploration of(Habit habit) {
    return Exploration.of(() -> new Gossip(habit)).nodes(2).maxMoves(4);
  }

  /** Keeps its values to itself, and does something more at each broadcast. */
  private record Loner(Consumer<Node> more) implements SampleProgram {
    @Override
    public void start(Node node, List<String> args) {
      List<Long> values = new ArrayList<>();
      node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(values)));
      node.on(
          Body.Broadcast.class,
          request -> {
            values.add(request.body().message());
            node.reply(request, new Body.BroadcastOk());
            more.accept(node);
          });
    }
  }
}
