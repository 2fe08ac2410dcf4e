package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Notes, labels and steps that must agree with the rest of their page. */
@Tag("slow")
class PageDetailsTest {
  @TempDir private Path directory;

  @Test
  void copies_of_messages_do_not_make_a_page_seem_incomplete() throws Exception {
    try (Browser page = open("simulate 3c --nemesis duplicate --seed 1")) {
      page.select("pick-value", 3);

      assertThat(page.one(".panel").getText()).contains("value 3").doesNotContain("includes only");
    }
  }

  @Test
  void a_broadcast_to_a_crashed_node_is_described() throws Exception {
    try (Browser page = open("simulate crash-disk --seed 1")) {
      page.select("pick-value", 14);

      assertThat(page.texts(".what.broadcast").get(0)).contains("but n4 ");
    }
  }

  @Test
  void labels_of_close_lines_do_not_overlap() throws Exception {
    try (Browser page = open("simulate 3c-batch --challenge 3e --seed 1")) {
      String overlaps =
          """
          const boxes = [...document.querySelectorAll("#stable-latency .rule-text")].map((it) => it.getBBox());
          const covers = (a, b) => a !== b && Math.abs(a.y - b.y) < 11 && a.x < b.x + b.width && b.x < a.x + a.width;
          return boxes.map((a) => boxes.some((b) => covers(a, b)));
          """;

      assertThat(page.run(overlaps)).isEqualTo(List.of(false, false, false, false, false));
    }
  }

  @Test
  void a_broadcast_that_waited_is_answered_before_the_next_message_arrives() throws Exception {
    Files.writeString(
        directory.resolve("waits.json"),
        """
        {"node-count": 3, "latency": "20 ms", "operations": [
          {"at": "0 s", "node": "n1", "broadcast": 100}, {"at": "31 ms", "node": "n1", "broadcast": 101}]}
        """);
    try (Browser page = open("simulate 3c-origin --scenario waits.json")) {
      page.select("pick-value", "");
      assertThat(page.texts(".what"))
          .containsSubsequence(
              "n0 → n1 broadcast_ok arrives",
              "client to n1: broadcast 101, acknowledged",
              "n2 → n1 broadcast_ok arrives");
    }
  }

  @Test
  void programs_with_different_targets_share_no_mark() throws Exception {
    CommandRun.of(directory, "new", "3d", "d", "--from", "3c-origin");
    CommandRun.of(directory, "new", "3e", "e", "--from", "3c-batch");
    try (Browser page = open("compare d e --seed 1")) {
      assertThat(page.texts(".scoreboard .targets")).containsExactly("targets met", "targets met");
      assertThat(page.one("#scenario-3d").getText())
          .startsWith("25 nodes")
          .doesNotContain("target");
    }
  }

  private Browser open(String command) throws Exception {
    return Browser.open(Report.pageOf(directory, command));
  }
}
