package glomers.workbench.game;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.game.Position.Detail;
import glomers.workbench.game.Position.Field;
import glomers.workbench.game.Position.Mark;
import glomers.workbench.game.Position.Result;
import glomers.workbench.game.Position.Row;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.Source;
import glomers.workbench.scenario.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules, with a program that sends each value once. Its argument chooses a further habit. */
class GameTest {
  private static final String PROGRAM =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;
      public class Mine implements NodeProgram {
        record Tell(List<Long> values) implements Body {}
        record Ask() implements Body {}
        private static final Duration SOON = Duration.ofMillis(100);
        private static int requests;
        private final List<Long> values = new ArrayList<>();
        private Node node;
        public String name() { return "mine"; }
        public void start(Node node, List<String> args) {
          this.node = node;
          String habit = args.get(0);
          node.disk().records().forEach(record -> values.add(Long.valueOf(record)));
          if (habit.equals("empties its list")) node.runLater(SOON, () -> values.removeIf(any -> node.id().equals("n1")));
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Ask.class, request -> node.send(request.src(), habit.equals("chatters") ? new Ask() : tell()));
          node.on(Tell.class, request -> request.body().values().stream()
              .filter(value -> habit.equals("repeats") || !values.contains(value)).forEach(values::add));
          node.on(Read.class, request -> {
            Runnable answer = () -> node.reply(request, new ReadOk(List.copyOf(values)));
            switch (habit) {
              case "answers late", "answers late, throws sooner" -> node.runLater(SOON, answer);
              case "never answers" -> {}
              case "n2 never answers" -> { if (!node.id().equals("n2")) answer.run(); }
              case "invents" -> node.reply(request, new ReadOk(List.of(7L)));
              case "repairs on read" -> { answer.run(); node.peers().forEach(peer -> node.send(peer, new Ask())); }
              case "forgets on read" -> { answer.run(); values.clear(); }
              default -> answer.run();
            }
          });
          node.on(Broadcast.class, request -> {
            requests++;
            values.add(request.body().message());
            node.peers().forEach(peer -> node.send(peer, tell())); // the send
            switch (habit) {
              case "answers late, throws sooner" -> node.runLater(SOON.dividedBy(2), () -> values.get(9));
              case "throws" -> throw new IllegalStateException();
              case "wraps" -> throw new IllegalStateException("no room", new ArithmeticException("inner"));
              case "alternates" -> List.of("n1", "n2", "n1").forEach(peer -> node.send(peer, new Ask()));
              case "tells much" -> node.peers().forEach(peer -> node.send(peer, new Tell(Collections.nCopies(30, 101L))));
              case "loops" -> { while (true) requests++; }
              case "chatters" -> node.send("n1", new Ask());
              case "calls a service" -> node.send("lin-kv", new Ask());
              case "tells itself" -> node.send(node.id(), tell());
              case "retries rarely" -> node.runLater(Duration.ofMinutes(5), () -> node.send("n1", tell()));
              case "gossips" -> node.every(SOON, () -> node.peers().forEach(peer -> node.send(peer, tell())));
              case "gossips to n2" -> node.every(Duration.ofSeconds(10), () -> node.send("n2", tell()));
              case "gossips, late to n1" -> {
                node.every(SOON, () -> node.send("n2", tell()));
                node.runLater(Duration.ofSeconds(90), () -> node.send("n1", tell()));
              }
              case "never says ok" -> { return; }
              case "doubles" -> node.every(SOON, () -> { values.addAll(List.copyOf(values)); node.send("n2", tell()); });
              case "tries twice" -> node.runLater(SOON, () -> { node.send("n1", tell()); node.runLater(SOON, () -> {}); });
              case "backs off" -> retry(1);
              case "syncs" -> { node.disk().append("" + request.body().message()); node.disk().sync(); }
              default -> {}
            }
            node.reply(request, new BroadcastOk());
          });
        }
        private void retry(long seconds) {
          node.peers().forEach(peer -> node.send(peer, tell()));
          node.runLater(Duration.ofSeconds(seconds), () -> retry(4 * seconds));
        }
        private Tell tell() { return new Tell(List.copyOf(values)); }
      }
      """;

  @TempDir static Path directory;
  private static LoadedProgram program;

  @BeforeAll
  static void compile() throws Exception {
    program = Source.load(directory, PROGRAM);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          none            | give n0; end                       | NOT_WON    | every node lists each acknowledged value exactly once.
          none            | end                                | NOT_WON    | You gave no value
          none            | give n0; drop n0-n1; end           | WON        | n1 lacks it after two minutes on a perfect network. No message and no timer is left, so it is lost.
          none            | give n0; cut n1-n0; heal n0-n1; end | WON       | n1 lacks it
          none            | cut n0-n1; heal n1-n0; give n0; end | NOT_WON   | exactly once
          none            | give n0; crash n0; end             | WON        | but n0 lacks it after two minutes on a perfect network. No message and no timer is left, so it is lost.
          syncs           | give n0; crash n0; end             | NOT_WON    | exactly once
          repeats         | give n0; give n0; end              | WON        | n1 and n2 list 101 more than once.
          invents         | end                                | WON        | n0 lists 7, which nobody gave.
          retries rarely  | give n0; drop n0-n1; end           | WON        | perfect network. The game stops here, and can't rule out that a timer could still deliver
          retries rarely  | give n0; drop n0-n1; crash n0; end | WON        | so it is lost
          never says ok   | give n0; end                       | WON        | n0 never crashed, but has not answered the broadcast of 101 after two minutes on a perfect network.
          never says ok   | give n0; crash n0; end             | NOT_WON    | n0 never acknowledged 101
          never says ok   | give n0; crash n1; end             | WON        | has not answered
          backs off       | cut n0-n1; give n0; wait long; end | NOT_WON    | n1 got 101 from n0, in a message that a timer sent
          backs off       | cut n0-n1; give n0; wait; wait; wait; wait; wait; wait; end | NOT_WON | exactly once
          gossips to n2   | give n0; drop n0-n1; wait long; end | WON       | n1 lacks it after 20 minutes on a perfect network. The game stops here
          none            | give n0; drop n0-n1; wait long; end | WON       | n1 lacks it after two minutes
          n2 never answers | give n0; drop n0-n1; end          | WON        | but n1 lacks it
          n2 never answers | give n0; end                      | NOT_JUDGED | n2 did not answer the final read
          gossips         | give n0; drop n0-n1; end           | NOT_WON    | n2 got 101 from n0, in a message that was still in flight when you ended the game. n1 got 101 from n0, in a message that a timer sent
          gossips         | cut n0-n1; give n0; end            | NOT_WON    | exactly once
          answers late    | give n0; end                       | NOT_WON    | exactly once
          never answers   | give n0; drop n0-n1; end           | NOT_JUDGED | n0, n1 and n2 did not answer the final read
          forgets on read | give n0; deliver all; wait; end    | NOT_WON    | exactly once
          chatters        | give n0; end                       | NOT_JUDGED | Messages kept causing more messages while the clock stood still.
          doubles         | give n0; wait long                 | WON        | n0 lists 101 more than once.
          calls a service | give n0                            | REFUSED    | The program calls the service lin-kv
          """)
  void a_game_ends_with_its_reason(String habit, String moves, Result result, String reason) {
    Position end = play(habit, moves);
    assertThat(end.verdict().orElseThrow().result()).isEqualTo(result);
    assertThat(reasons(end)).contains(reason);
  }

  @Test
  void a_value_that_was_never_acknowledged_wins_nothing_and_earns_no_praise() {
    Position end = play("throws", "give n0; drop n0-n1; deliver all; end");
    assertThat(end.hasResult(Result.NOT_WON)).isTrue();
    assertThat(reasons(end))
        .isEqualTo(
            "n0 never acknowledged 101 before the final reads, so that value wins you nothing. n0 and n2 have it.");
    assertThat(end.exceptions())
        .singleElement()
        .asString()
        .contains("n0's handler threw IllegalStateException at Mine.java");
  }

  @Test
  void a_value_that_the_final_read_itself_fetches_is_not_called_lost() {
    assertThat(reasons(play("repairs on read", "give n0; drop n0-n1; end")))
        .contains("n1 lacks it")
        .doesNotContain("lost", "timer");
  }

  @Test
  void a_timer_that_has_answered_the_final_read_is_not_left() {
    assertThat(reasons(play("answers late", "give n0; drop n0-n1; end")))
        .contains("n1 lacks it")
        .doesNotContain("timer");
  }

  @Test
  void the_wait_for_a_late_answer_reports_no_exception_from_the_future() {
    Position position = play("answers late, throws sooner", "give n0");

    assertThat(position.nodes().get(0).read()).hasValue(List.of("101"));
    assertThat(position.exceptions()).isEmpty();
    assertThat(play("answers late, throws sooner", "give n0; wait").exceptions()).hasSize(1);
  }

  @Test
  void a_value_that_comes_back_into_a_field_is_no_rescue() {
    assertThat(reasons(play("empties its list", "give n0; give n0; deliver n0-n1; wait; end")))
        .contains("n1 got 102 from")
        .doesNotContain("n1 got 101");
  }

  @Test
  void a_read_after_a_limit_can_win_and_has_the_time_at_which_the_game_stopped() {
    Position end = play("doubles", "give n0; end");

    assertThat(end.hasResult(Result.WON)).isTrue();
    assertThat(reasons(end)).contains("n0 lists 101 more than once. The nodes were read early");
    assertThat(end.rows())
        .last()
        .matches(row -> row.kind() == Row.Kind.READ && Double.parseDouble(row.seconds()) < 5);
  }

  @Test
  void the_text_of_an_exception_stands_beside_its_own_name() {
    assertThat(play("wraps", "give n0").exceptions().get(0))
        .matches(".* threw IllegalStateException \\(no room\\) at .* by ArithmeticException.");
  }

  @Test
  void abbreviated_sends_do_not_share_a_detail_because_they_may_differ() {
    assertThat(play("tells much", "give n0").rows().get(0).details())
        .extracting(Detail::text)
        .anyMatch(text -> text.endsWith("… to n1"))
        .anyMatch(text -> text.endsWith("… to n2"));
  }

  @Test
  void a_row_names_each_receiver_once_per_send_and_no_change_before_a_sync() {
    assertThat(play("alternates", "give n0").rows().get(0).details())
        .extracting(Detail::text)
        .containsSubsequence("sends ask to n1 and n2", "sends ask to n1");
    assertThat(play("syncs", "give n0").rows())
        .flatExtracting(Row::details)
        .extracting(Detail::text)
        .containsSequence("syncs its disk", "values: [] -> [101]");
  }

  @Test
  void each_rescue_is_told() {
    assertThat(reasons(play("none", "give n0; give n1; end")).split(" got 10", -1)).hasSize(1 + 4);
  }

  @Test
  void a_timer_that_ends_a_chain_of_retries_has_a_row_unless_the_last_one_arrived() {
    assertThat(play("tries twice", "give n0; wait; drop n0-n1.2; wait").has(Mark.STOP)).isTrue();
    assertThat(play("tries twice", "give n0; wait; deliver all; wait").has(Mark.STOP)).isFalse();
    assertThat(play("gossips", "give n0; wait; wait; wait").has(Mark.STOP)).isFalse();
  }

  @Test
  void each_arrival_that_is_shown_has_its_arrow_even_if_its_send_is_not_shown() {
    Position position = play("gossips", "give n0;".repeat(5) + "wait;".repeat(6) + "deliver all");
    List<Row> rows = position.rows();
    assertThat(position.arrows()).anyMatch(it -> rows.get(it.sent()).kind() == Row.Kind.OMITTED);
    for (int i = 0; i < rows.size(); i++) {
      int index = i;
      boolean sends = rows.get(i).details().stream().anyMatch(it -> it.kind() == Detail.Kind.SEND);
      if (sends || rows.get(i).kind() == Row.Kind.ARRIVAL) {
        assertThat(position.arrows()).anyMatch(it -> (sends ? it.sent() : it.ended()) == index);
      }
    }
  }

  @Test
  void retries_are_left_out_after_the_second_except_in_the_latest_move() {
    assertThat(titles(play("gossips", "give n0" + "; wait".repeat(4))))
        .filteredOn(it -> !it.startsWith("You wait"))
        .endsWith(
            "A timer fires on n0",
            "A timer fires on n0",
            "One event repeats an earlier one",
            "A timer fires on n0");
  }

  @Test
  void a_move_after_the_end_has_no_time() {
    assertThat(play("none", "end; wait").rows()).last().extracting(Row::seconds).isEqualTo("");
  }

  @Tag("slow")
  @Test
  void a_handler_that_never_ends_stops_only_the_game_that_reaches_it() {
    Position stuck = play("loops", "wait; give n0; end");
    assertThat(reasons(stuck)).contains("n0 did not finish handling");
    assertThat(stuck.rows()).extracting(Row::move).containsExactly("wait", "give n0");
    assertThat(play("loops", "wait").verdict()).isEmpty();
  }

  @Test
  void a_message_is_named_by_its_link_and_its_age() {
    Position position = play("none", "give n0; give n0; deliver n0-n1.2");
    assertThat(position.flight())
        .extracting(it -> it.name() + " " + it.text())
        .containsExactly("n0-n1 tell [101]", "n0-n2 tell [101]", "n0-n2.2 tell [101, 102]");
    assertThat(position.flight().get(0).line().line())
        .isEqualTo(PROGRAM.substring(0, PROGRAM.indexOf("// the send")).lines().count());
    assertThat(position.nodes().get(1).read()).hasValue(List.of("101", "102"));
  }

  @Test
  void a_message_to_the_sender_itself_never_enters_the_network() {
    assertThat(play("tells itself", "give n0").flight())
        .extracting(Position.InFlight::name)
        .containsExactly("n0-n1", "n0-n2");
  }

  @Test
  void each_node_shows_its_own_fields_and_what_the_last_move_changed() {
    List<Position.Node> nodes = play("forgets on read", "give n1; give n0; give n0").nodes();
    assertThat(nodes.get(0).fields())
        .containsExactly(
            new Field("values", "[102, 103]", "values: [102] -> [102, 103]"),
            new Field("requests", "2", "requests: 1 -> 2"));
    assertThat(nodes.get(1).fields()).contains(new Field("requests", "1", ""));
  }

  @Test
  void waiting_ends_at_the_first_timer_that_sends_or_after_two_minutes() {
    assertThat(titles(play("gossips", "give n0; wait")))
        .endsWith("You wait for 0.100 s", "A timer fires on n0");
    Position rare = play("retries rarely", "give n0; wait; wait; wait");
    assertThat(titles(rare))
        .contains("You wait for two minutes, and no timer sends anything", "You wait for 60.000 s");
  }

  @Test
  void during_a_long_wait_only_the_uncut_links_deliver() {
    Position position = play("gossips", "cut n0-n1; give n0; wait long");

    assertThat(position.flight()).isEmpty();
    assertThat(position.nodes().get(1).read()).hasValue(List.of());
    assertThat(position.nodes().get(2).read()).hasValue(List.of("101"));
  }

  @Test
  void a_game_without_cuts_has_no_long_wait() {
    Rules free = Rules.FREE;
    Rules drops =
        new Rules(
            free.nodes(),
            free.topology(),
            List.of(Move.Kind.DROP),
            free.values(),
            free.drops(),
            free.crashes(),
            free.protectsOrigins(),
            free.goal());

    assertThat(play("gossips", "give n0").possible()).contains("wait long");
    assertThat(
            Game.play(
                    new Setup(program, List.of("gossips"), drops),
                    Move.parseAll("give n0"),
                    _ -> {})
                .position()
                .possible())
        .contains("wait")
        .doesNotContain("wait long");
  }

  @Test
  void a_smaller_cluster_has_no_moves_for_the_other_nodes() {
    Rules two = Rules.free(2, Topology.LINE);
    Position position =
        Game.play(
                new Setup(program, List.of("none"), two),
                Move.parseAll("give n0; cut n0-n2"),
                _ -> {})
            .position();
    assertThat(titles(position)).endsWith("Skipped, because this game has only 2 nodes");
    assertThat(position.flight()).extracting(Position.InFlight::name).containsExactly("n0-n1");
    assertThat(position.possible()).contains("cut n0-n1").noneMatch(move -> move.contains("n2"));
  }

  @Test
  void of_a_long_ending_the_diagram_keeps_the_events_that_change_a_field() {
    Position end = play("gossips, late to n1", "give n0; drop n0-n1; end");
    assertThat(end.rows()).hasSizeLessThan(40).anyMatch(row -> row.kind() == Row.Kind.OMITTED);
    Position.Arrow late =
        end.arrows().stream()
            .filter(it -> it.dest().equals("n1") && !it.isLost())
            .findFirst()
            .orElseThrow();
    assertThat(end.rows().get(late.sent()).seconds()).isEqualTo("90.000");
    assertThat(end.rows().get(late.ended()).details())
        .extracting(Detail::text)
        .containsExactly("values: [] -> [101]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          drop n0-n1                                           | the message n0-n1 is not in flight
          give n0; deliver n0-n1.2                             | the message n0-n1.2 is not in flight
          deliver all                                          | no message is in flight
          heal n0-n1                                           | that link is not cut
          cut n0-n1; cut n1-n0                                 | that link is already cut
          give n0; give n0; give n0; give n0; give n0; give n1 | you may give only 5 values
          end; wait                                            | the game is over
          """)
  void an_impossible_move_is_skipped_with_the_reason(String moves, String reason) {
    assertThat(titles(play("none", moves))).endsWith("Skipped, because " + reason);
  }

  @Test
  void after_too_many_moves_the_game_can_still_be_ended() {
    Position end = play("none", "give n0;" + "wait;".repeat(199) + "drop n0-n1; end");
    assertThat(titles(end))
        .containsOnlyOnce("Skipped, because a game has at most 200 moves before its end");
    assertThat(end.hasResult(Result.NOT_WON)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "fly",
        "give",
        "give n3",
        "drop n0-n0",
        "drop n0-n1.0",
        "cut n0-n1.2",
        "wait 5",
        "drop all"
      })
  void other_words_are_not_moves(String text) {
    assertThat(Move.parse(text)).isEmpty();
  }

  @Test
  void a_listener_gets_the_rows_of_each_move_before_the_next_one_is_played() {
    List<String> latest = new ArrayList<>();

    Game.play(
        new Setup(program, List.of("none"), Rules.FREE),
        Move.parseAll("give n0; drop n0-n1; end"),
        rows -> latest.add(rows.getLast().title()));

    assertThat(latest)
        .hasSize(3)
        .startsWith("A client gives 101 to n0")
        .endsWith("A client reads n2");
  }

  private static Position play(String habit, String moves) {
    return Game.play(new Setup(program, List.of(habit), Rules.FREE), Move.parseAll(moves), _ -> {})
        .position();
  }

  private static String reasons(Position end) {
    Position.Verdict verdict = end.verdict().orElseThrow();
    return (String.join(" ", verdict.sentences()) + " " + String.join(" ", verdict.caveats()))
        .strip();
  }

  private static List<String> titles(Position position) {
    return position.rows().stream().map(Row::title).toList();
  }
}
