package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import glomers.acceptance.Executables;
import glomers.docs.Shell;
import glomers.workbench.scenario.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;

class ReportPageTest {

  /** As Maelstrom writes it: a partition begins with two entries of its nemesis. */
  private static final String HISTORY =
      """
      {:type :invoke, :f :broadcast, :value 3, :time 1000000, :process 0, :index 0}
      {:type :ok, :f :broadcast, :value 3, :time 2000000, :process 0, :index 1}
      {:type :info, :f :start-partition, :value :one, :time 3000000, :process :nemesis, :index 2}
      {:type :info, :f :start-partition, :value [:isolated {"n0" #{"n1"}}], :time 3500000, :process :nemesis, :index 3}
      {:type :invoke, :f :broadcast, :value 4, :time 4000000, :process 0, :index 4}
      {:type :ok, :f :broadcast, :value 4, :time 5000000, :process 0, :index 5}
      {:type :info, :f :stop-partition, :value nil, :time 6000000, :process :nemesis, :index 6}
      {:type :info, :f :stop-partition, :value :network-healed, :time 6500000, :process :nemesis, :index 7}
      {:type :invoke, :f :read, :value nil, :time 7000000, :process 0, :index 8}
      {:type :ok, :f :read, :value [3 4], :time 8000000, :process 0, :index 9}
      {:type :invoke, :f :read, :value nil, :time 9000000, :process 1, :index 10}
      {:type :ok, :f :read, :value [3], :time 10000000, :process 1, :index 11}
      """;

  /** Sends messages whose type and values look like markup. */
  private static final String HOSTILE =
      """
      #!/usr/bin/env python3
      import json, sys
      me, others, values, ids = "", [], [], 0
      def send(dest, body):
          global ids
          ids += 1
          print(json.dumps({"src": me, "dest": dest, "body": {**body, "msg_id": ids}}), flush=True)
      for line in sys.stdin:
          message = json.loads(line)
          body, src = message["body"], message["src"]
          print("<img src=x onerror=alert(2)>", file=sys.stderr, flush=True)
          if body["type"] == "init":
              me = body["node_id"]
              others = [node for node in body["node_ids"] if node != me]
          if body["type"] == "broadcast":
              values.append(body["message"])
              for other in others:
                  send(other, {"type": "<script>alert(1)</script>", "messages": values, "</script>": "<b>"})
          if body["type"] == "<script>alert(1)</script>":
              values = sorted(set(values + body["messages"]))
          elif "in_reply_to" not in body:
              reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
              send(src, {**reply, "messages": values} if body["type"] == "read" else reply)
      """;

  @TempDir private Path directory;

  @Test
  @ResourceLock(Browser.SHARED)
  void the_page_of_a_failing_run_says_why_and_how_to_repeat_it() throws Exception {
    Report report = Report.of("simulate", "3b", "--nemesis", "partition", "--seed", "7");
    JsonNode results = report.results();
    assertThat(results.get("valid?").asBoolean()).isFalse();
    try (Browser page = Browser.open(report.page())) {
      assertThat(page.texts(".verdict .badge")).containsExactly("Invalid");
      assertThat(page.texts(".repeat code")).containsExactly(results.get("command").asString());
      assertThat(page.count("#findings li")).isEqualTo(results.get("findings").size());
      List<String> facts = page.texts("#diagram .panel .facts li");
      assertThat(report.run().output().replaceAll("\\s+", " ")).contains(String.join(" ", facts));

      assertThat(String.join(" ", facts)).contains("partition 1 stopped both messages");
      assertThat(page.texts("#pick-value option"))
          .filteredOn(text -> text.endsWith(": missing"))
          .hasSize(results.get("missing-count").asInt());

      assertThat(page.texts("#figures dd").get(1))
          .startsWith(results.get("missing-count") + " of ");
      assertThat(page.texts(".lines dd"))
          .anyMatch(it ->
              it.matches(".*: \\d+ stable \\(\\d+ of them stale\\), \\d+ lost, 0 never read"));
      assertThat(page.texts("#diagram .panel h3")).containsExactly("Why is value 0 missing?");
      assertThat(page.texts("#timeline .hint").get(0))
          .contains("Clients are scheduled to stop at 20.000 s");
      assertThat(page.count("#knowledge rect.band"))
          .isEqualTo(results.get("nemesis").get("faults").size());
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Tag("slow")
  @Test
  void the_page_of_a_passing_run_has_a_mark_for_each_operation_and_value() throws Exception {
    Report report = Report.of("simulate", "3c", "--latency", "10", "--seed", "1");
    JsonNode results = report.results();
    try (Browser page = Browser.open(report.page())) {
      assertThat(page.texts(".verdict .badge")).containsExactly("Valid");
      assertThat(page.count("#findings")).isZero();
      assertThat(marks(page, "#operation-latency path.dots"))
          .isEqualTo(results.at("/stats/count").asInt());
      assertThat(marks(page, "#stable-latency path.dots"))
          .isEqualTo(results.at("/workload/stable-count").asInt());
      long sent =
          Stream.of("first", "retry", "reply").mapToLong(kind -> inLegend(page, kind)).sum();
      assertThat(sent).isEqualTo(results.at("/net/servers/send-count").asLong());
      assertThat(inLegend(page, "lost-count"))
          .isEqualTo(report.messages().stream().filter(message -> message.has("lost")).count());
      page.one(".repeat button.copy").click();
      page.waitUntil(
          "return document.querySelector('.repeat button.copy').textContent === 'Copied'");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Tag("slow")
  @Test
  void a_dot_stands_out_from_the_band_of_a_fault() throws Exception {
    Report report = Report.of("simulate", "3c", "--seed", "1");
    try (Browser page = Browser.open(report.page())) {
      assertThat(
              (double)
                  page.run(
                      """
                      const style = (selector) => getComputedStyle(document.querySelector(selector));
                      const channels = (colour) => colour.match(/\\d+/g).slice(0, 3).map(Number);
                      const over = (top, share, below) => channels(top).map((c, i) => share * c + (1 - share) * below[i]);
                      const linear = (c) => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4);
                      const light = (rgb) => d3.sum(rgb, (c, i) => [0.2126, 0.7152, 0.0722][i] * linear(c / 255));
                      const band = style("#stable-latency .band");
                      const below = over(band.fill, band.fillOpacity, channels(getComputedStyle(document.body).backgroundColor));
                      const dot = style("#stable-latency .dots.stale");
                      const [dark, bright] = [below, over(dot.stroke, dot.strokeOpacity, below)].map(light).sort(d3.ascending);
                      return (bright + 0.05) / (dark + 0.05);
                      """))
          .as("the contrast that people need for a mark")
          .isBetween(3.0, 21.0);
    }
  }

  @Tag("slow")
  @Test
  void a_run_that_misses_its_targets_is_not_called_valid_and_nothing_else() throws Exception {
    Report report = Report.of("simulate", "3c", "--challenge", "3d", "--seed", "1");
    assertThat(report.results().at("/targets/status").asString()).isEqualTo("missed");
    try (Browser page = Browser.open(report.page())) {
      assertThat(page.texts(".verdict .badge")).containsExactly("Misses its targets");
      assertThat(page.texts(".sentence").get(0)).contains("(replies account for ");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Tag("slow")
  @Test
  void a_run_with_every_fault_has_a_band_for_each_and_each_can_be_chosen() throws Exception {
    List<String> kinds = Fault.Kind.all().stream().map(Fault.Kind::toString).toList();
    Report report =
        Report.of(
            List.of("simulate", "3c", "--nemesis", String.join(",", kinds), "--seed", "3")
                .toArray(String[]::new));
    List<JsonNode> faults = report.results().at("/nemesis/faults").valueStream().toList();
    try (Browser page = Browser.open(report.page())) {
      for (String kind : kinds) {
        long expected =
            faults.stream().filter(fault -> fault.get("fault").asString().equals(kind)).count();
        assertThat(expected).as(kind).isPositive();
        assertThat(page.count("#traffic rect.band." + kind)).as(kind).isEqualTo((int) expected);
      }
      page.run("document.querySelector('.faults').open = true");
      page.all(".faults button").get(0).click();
      double begin = faults.get(0).get("begin").asLong() / 1e9;
      double end = faults.get(0).get("end").asLong() / 1e9;
      List<Double> shown =
          page.all("#time-from, #time-to").stream()
              .map(field -> Double.valueOf(field.getDomProperty("value")))
              .toList();
      assertThat(shown.get(0)).isLessThanOrEqualTo(begin);
      assertThat(shown.get(1)).isBetween(end, 2 * end + 1);
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Tag("slow")
  @Test
  void a_history_of_maelstrom_has_a_page_without_messages() throws Exception {
    Path history = directory.resolve("history.edn");
    Files.writeString(history, HISTORY);
    CommandRun run = Report.run(directory, "analyze", history.toString());
    try (Stream<Path> files = Files.walk(directory.resolve("store"));
        Browser page =
            Browser.open(files.filter(file -> file.endsWith("report.html")).findFirst().get())) {
      assertThat(run.status()).isEqualTo(1);
      assertThat(page.texts(".verdict .badge")).containsExactly("Invalid");
      assertThat(page.texts("#why summary")).containsExactly("Why is value 4 missing?");
      assertThat(page.texts("#timeline .hint").get(0)).doesNotContain("scheduled to stop");
      assertThat(page.count("#stable-latency rect.band")).isEqualTo(1);
      assertThat(marks(page, "#operation-latency path.dots")).isEqualTo(4);
      assertThat(page.count("#traffic, #knowledge, #diagram svg")).isZero();

      assertThat(page.complaints()).isEmpty();
    }
  }

  @Tag("slow")
  @Test
  void a_store_of_maelstrom_has_the_whole_page() throws Exception {
    Report.run(
        directory,
        "analyze",
        Path.of("../../docs/stores/3b-partition").toAbsolutePath().toString());
    try (Stream<Path> files = Files.walk(directory.resolve("store"));
        Browser page =
            Browser.open(files.filter(file -> file.endsWith("report.html")).findFirst().get())) {
      assertThat(page.count("#diagram .message")).isEqualTo(4);
      assertThat(page.count("#stable-latency rect.band")).isEqualTo(3);
      assertThat(page.count("#traffic, #knowledge")).isEqualTo(2);
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Tag("slow")
  @Test
  void a_hundred_thousand_messages_are_drawn_in_part_and_the_page_says_so() throws Exception {
    Report report =
        Report.of("simulate", "3c", "--challenge", "3d", "--time-limit", "2", "--seed", "1");
    long sent = report.results().at("/net/servers/send-count").asLong();
    assertThat(sent).isGreaterThan(100_000);
    assertThat(Files.size(report.page())).isLessThan(10_000_000);
    try (Browser page = Browser.openForAllValues(report.page())) {
      assertThat(page.count("#diagram .message")).isBetween(1, 400);
      assertThat(String.join(" ", page.texts("#diagram .note, #diagram output, #diagram p")))
          .contains(" of " + sent + ".");
      assertThat(page.count("#diagram .cut-off")).isEqualTo(1);
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Tag("slow")
  @Test
  void what_a_node_says_stays_text() throws Exception {
    Shell.assumeRuns("python3 --version");
    Path node = directory.resolve("<b>node.py");
    Files.writeString(node, HOSTILE);
    Executables.make(node);
    Report report =
        Report.of(
            "test",
            "--bin",
            node.toString(),
            "--node-count",
            "2",
            "--time-limit",
            "3",
            "--seed",
            "1");
    try (Browser page = Browser.open(report.page())) {
      assertThat(page.texts(".verdict").get(0)).contains("<b>node.py");
      assertThat(page.texts("#pick-type option, #diagram option"))
          .contains("<script>alert(1)</script>");
      assertThat(page.count("main script, main b, main img")).isZero();
      assertThat(page.complaints()).isEmpty();
    }
  }

  /** The number of marks that some paths consist of. */
  private static int marks(Browser page, String selector) {
    return page.all(selector).stream()
        .mapToInt(path -> path.getDomAttribute("d").split("M").length - 1)
        .sum();
  }

  /** The count in an entry of the legend of messages; 0 if there is no such entry. */
  private static long inLegend(Browser page, String kind) {
    return page.texts("#traffic .legend li:has(." + kind + ")").stream()
        .mapToLong(text -> Long.parseLong(text.replaceAll(".*: ", "")))
        .sum();
  }
}
