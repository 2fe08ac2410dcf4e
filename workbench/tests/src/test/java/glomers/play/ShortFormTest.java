package glomers.play;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.acceptance.CommandRun;
import glomers.workbench.console.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The few events with which the terminal explains a win. */
@Tag("slow")
class ShortFormTest {
  private static final Path MISTAKES = Programs.HOME.resolve("docs/mistakes");

  @TempDir private Path directory;

  static List<Path> mistakes() throws Exception {
    try (Stream<Path> all = Files.list(MISTAKES)) {
      return all.filter(Files::isDirectory).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void a_win_of_the_search_fits_40_lines(Path mistake) throws Exception {
    CommandRun run =
        CommandRun.of(
            directory, "simulate", mistake.toString(), "--exhaustive", "--max-moves", "3");

    assumeTrue(run.status() == 1, "the search beats it");
    assertThat(run.output().lines())
        .hasSizeLessThanOrEqualTo(40)
        .anyMatch(it -> it.startsWith("The events that concern"));
  }

  @Test
  void the_timer_that_gives_up_names_its_condition_its_line_and_what_it_had_sent()
      throws Exception {
    assertThat(shortForm(threeTries(), "give n0; cut n0-n1; wait long; end"))
        .containsSubsequence(
            "values: [] -> [101] (BroadcastNode.java:43)",
            "1.500 s  A timer fires on n0",
            "false: tries < 3 (3 vs 3) (BroadcastNode.java:52)",
            "Its earlier turns sent broadcast 101 to n1 (BroadcastNode.java:55)");
  }

  @Test
  void the_events_are_those_of_the_game_that_was_played() throws Exception {
    String moves = "give n1; deliver all; deliver all; give n0; cut n0-n2; wait long; end";

    assertThat(shortForm(threeTries(), moves))
        .startsWith("102 and n2:")
        .contains("A client gives 102 to n0");
  }

  @ParameterizedTest
  @CsvSource({
    "give n0; give n1; deliver n1-n2; deliver n1-n0; deliver n0-n1; cut n0-n2; wait long; crash n1; end, 101 and n2:",
    "give n0; deliver all; deliver all; crash n1; give n0; cut n0-n1; wait long; end, 102 and n1:"
  })
  void of_two_losses_the_events_explain_the_one_that_no_crash_caused(String moves, String subject)
      throws Exception {
    assertThat(shortForm(threeTries(), moves)).startsWith(subject).contains("false: tries < 3");
  }

  @ParameterizedTest
  @CsvSource({"give n0; cut n0-n1; wait; wait; end", "give n0; wait; wait; cut n0-n1; end"})
  void every_try_and_every_loss_is_counted(String moves) throws Exception {
    assertThat(play(threeTries(), moves))
        .contains("3 messages to n1 contained 101, and the network lost all of them.");
  }

  @Test
  void tries_are_counted_even_if_a_move_has_too_many_events_to_examine() throws Exception {
    String source =
        threeTries().replace("tries < 3", "tries < 30_000").replace("ofMillis(500)", "ofMillis(1)");

    assertThat(play(source, "cut n0-n1; give n0; wait long; end"))
        .contains("30000 messages to n1 contained 101, and the network lost all of them.");
  }

  @Test
  void a_lost_message_without_a_value_is_listed_and_counts_as_an_attack() throws Exception {
    String pulls =
        threeTries()
            .replace(
                "private Node node;",
                "private Node node; record Pull() implements glomers.common.protocol.Body {}")
            .replace("node.peers().forEach(peer -> send(peer, value, 0));", "")
            .replace(
                "this.node = node;",
                """
                this.node = node;
                node.on(Pull.class, it -> values.forEach(value -> send(it.src(), value, 0)));
                node.runLater(Duration.ofSeconds(1), () -> node.peers().forEach(peer -> node.send(peer, new Pull())));
                """);

    assertThat(shortForm(pulls, "give n0; wait; drop n1-n0; drop n1-n2; end"))
        .contains("You drop pull from n1 to n0");

    String keepsPulling =
        pulls.replace("runLater(Duration.ofSeconds(1)", "every(Duration.ofSeconds(1)");
    assertThat(play(keepsPulling, "give n0; wait; drop n1-n0; drop n1-n2; end"))
        .contains("n1 got 101 from")
        .doesNotContain("came too late");
  }

  @Test
  void a_timeout_has_a_row_with_its_request_and_what_its_callback_tested() throws Exception {
    String source =
        threeTries()
            .replace(
                "node.runLater(Duration.ofMillis(500), () -> send(peer, value, tries + 1));", "")
            .replace(
                ".thenAccept(_ -> acked.add(delivery))",
                ".whenComplete((ok, error) -> { if (error == null) send(peer, value, 3); })");

    assertThat(shortForm(source, "give n0; drop n0-n1; end"))
        .containsSubsequence(
            "n0 has waited too long for a reply from n1 to broadcast 101", "false: error == null");
  }

  @Test
  void a_guard_is_shown_like_the_condition_of_an_if() throws Exception {
    String guard = "switch (error) { case Throwable _ when tries > 7 -> {} default -> {} }";
    String source =
        threeTries()
            .replace(
                "node.runLater(Duration.ofMillis(500), () -> send(peer, value, tries + 1));", "")
            .replace(
                ".thenAccept(_ -> acked.add(delivery))",
                ".exceptionally(error -> { " + guard + " return null; })");

    assertThat(shortForm(source, "give n0; drop n0-n1; end"))
        .containsSubsequence("false: tries > 7", "switch (error) takes default");
  }

  @Test
  void a_crash_names_the_record_that_was_not_synced() throws Exception {
    String source =
        threeTries()
            .replace("values.add(value);", "values.add(value); node.disk().append(\"v\" + value);");

    assertThat(shortForm(source, "give n0; deliver all; deliver all; crash n1; end"))
        .containsSubsequence(
            "appends \"v101\" to its disk (",
            "n1 crashes",
            "loses what it had not synced: \"v101\"");
  }

  @Test
  void no_timer_can_deliver_a_value_that_no_node_has() throws Exception {
    CommandRun run =
        CommandRun.of(
            directory,
            "play",
            "3c-antientropy",
            "--moves",
            "give n0; drop n0-n1; drop n0-n2; crash n0; end");

    assertThat(run.output()).contains("You win.").doesNotContain("rule out");
  }

  @Test
  void the_search_names_the_static_field_that_makes_it_slow() throws Exception {
    write(
        threeTries().replace("private Node node;", "private Node node; private static int count;"));

    assertThat(CommandRun.of(directory, "simulate", "mine", "--exhaustive").output())
        .contains("The static field BroadcastNode.count can change");
  }

  private static String threeTries() throws Exception {
    return Files.readString(MISTAKES.resolve("3c-three-tries/BroadcastNode.java"));
  }

  private void write(String source) throws Exception {
    Files.writeString(
        Files.createDirectories(directory.resolve("mine")).resolve("BroadcastNode.java"), source);
  }

  private String play(String source, String moves) throws Exception {
    write(source);
    return CommandRun.of(directory, "play", "mine", "--moves", moves).output();
  }

  private String shortForm(String source, String moves) throws Exception {
    return play(source, moves).split("The events that concern ", 2)[1];
  }
}
