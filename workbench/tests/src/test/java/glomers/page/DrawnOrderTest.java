package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds the drawings of every value of a run against {@code messages.jsonl}. */
class DrawnOrderTest {
  @Test
  @ResourceLock(Browser.SHARED)
  void a_small_run_is_drawn_in_an_order_that_happened() throws Exception {
    check(
        "simulate 3c --node-count 3 --time-limit 2 --rate 20 --latency 100 --nemesis loss,pause --nemesis-interval 1 --seed 1");
  }

  static Stream<String> runs() {
    List<String> settings =
        List.of(
            "--latency 100 --rate 50 --nemesis none --seed 1",
            "--nemesis partition,loss,pause --seed 2",
            "--latency 50 --latency-dist exponential --nemesis partition,loss,pause --seed 3");
    return Stream.of("3b", "3c-flood", "3c-origin", "3c-batch")
        .flatMap(program ->
            settings.stream()
                .map(flags ->
                    "simulate " + program + " --time-limit 4 --nemesis-interval 1 " + flags));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("runs")
  @ValueSource(
      strings = {
        "simulate crash-disk --node-count 3 --seed 4",
        "simulate crash-disk --time-limit 6 --nemesis crash --nemesis-interval 0.5 --seed 1",
        "simulate 3c --time-limit 6 --latency 50 --nemesis crash,pause --nemesis-interval 0.5 --seed 2",
        "simulate 3c --node-count 3 --time-limit 8 --rate 30 --concurrency 30 --nemesis crash --nemesis-interval 0.3 --seed 3"
      })
  void each_program_is_drawn_in_an_order_that_happened(String command) throws Exception {
    check(command);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"3b --latency 100 --rate 100", "3c --latency 100 --nemesis pause"})
  void in_a_picture_only_what_has_the_value_is_on_the_bar(String run, @TempDir Path directory)
      throws Exception {
    for (int value = 2; value < 8; value++) {
      String command = "simulate %s --time-limit 3 --seed 1 --no-report --svg v.svg --svg-value %s";
      Report.run(directory, command.formatted(run, value).split(" "));
      String svg = Files.readString(directory.resolve("v.svg"));
      Map<String, Integer> bars = new HashMap<>();
      shapes(svg, "has").forEach(bar -> bars.put(bar.group(2), Integer.valueOf(bar.group(3))));
      assertThat(shapes(svg, "mark|without|sent"))
          .isNotEmpty()
          .allSatisfy(shape ->
              assertThat(Integer.parseInt(shape.group(3)) < bars.get(shape.group(2)))
                  .as(shape.group() + " is above the bar")
                  .isEqualTo(shape.group(1).equals("without")));
    }
  }

  @Tag("slow")
  @Test
  void an_explanation_mentions_the_pause_that_delays_the_bar() {
    String command =
        "simulate 3c --nemesis pause,partition --nemesis-interval 1 --time-limit 6 --rate 30 --seed 2";
    assertThat(Report.of(command.split(" ")).results().get("explanations").toString())
        .containsPattern("\\. But n\\d was paused until ");
  }

  @Tag("slow")
  @Test
  void a_crash_stands_between_the_requests_that_its_node_handled_and_those_that_it_stopped(
      @TempDir Path directory) throws Exception {
    Files.writeString(
        directory.resolve("crash.json"),
        """
        {"node-count": 3, "concurrency": "2n",
         "operations": [{"at": "1 s", "node": "n0", "broadcast": 7},
                        {"at": "1 s", "node": "n1", "read": true},
                        {"at": "1 s", "node": "n1", "read": true},
                        {"at": "1 s", "node": "n1", "read": true},
                        {"at": "1 s", "node": "n1", "read": true},
                        {"at": "1 s", "node": "n1", "broadcast": 8},
                        {"at": "1 s", "node": "n1", "broadcast": 9}],
         "faults": [{"fault": "crash", "from": "0 s", "to": "2 s", "nodes": ["n1"], "at-output": 2}]}
        """);
    try (Browser page =
        Browser.open(Report.pageOf(directory, "simulate 3b --scenario crash.json"))) {
      String crash = "n1 crashed (crash 1)";
      page.select("pick-value", 7);
      assertThat(page.texts(".what"))
          .containsSubsequence(
              "n0 → n1 broadcast arrives", "client to n1: read shows value 7", crash);
      page.select("pick-value", "");
      assertThat(page.texts(".what"))
          .containsSubsequence("n0 → n1 broadcast 7 arrives", "client to n1: read", crash)
          .containsSubsequence(
              "client to n1: broadcast 8, acknowledged",
              crash,
              "client to n1: broadcast 9, but n1 crashed when the request arrived");
    }
  }

  @Tag("slow")
  @Test
  void a_crash_does_not_move_the_same_broadcast_to_another_node(@TempDir Path directory)
      throws Exception {
    Files.writeString(
        directory.resolve("crash.json"),
        """
        {"node-count": 3,
         "operations": [{"at": "1 s", "node": "n1", "broadcast": 7},
                        {"at": "1 s", "node": "n0", "broadcast": 7}],
         "faults": [{"fault": "crash", "from": "1 s", "to": "2 s", "nodes": ["n1"]}]}
        """);
    try (Browser page =
        Browser.open(Report.pageOf(directory, "simulate 3b --scenario crash.json"))) {
      assertThat(page.texts(".what"))
          .containsSubsequence(
              "client to n0: broadcast 7, acknowledged", "n0 → n2 broadcast arrives");
    }
  }

  /** Finds the class and the first point of shapes. */
  private static List<MatchResult> shapes(String svg, String classes) {
    return Pattern.compile("class=\"(" + classes + ")\" \\w+=\"(\\d+)\" \\w+=\"(\\d+)\"")
        .matcher(svg)
        .results()
        .toList();
  }

  private static void check(String command) throws Exception {
    Report report = Report.of(command.split(" "));
    try (Browser page = Browser.open(report.page())) {
      page.run(
          "window.journal = arguments[0]",
          Files.readString(report.store().resolve("messages.jsonl")));
      page.runAsync(Files.readString(Path.of("src/test/resources/page/drawn-order.js")));
      assertThat(page.complaints()).isEmpty();
    }
  }
}
