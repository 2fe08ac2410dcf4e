package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Tag("slow")
class ComparisonPageTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final List<String> PROGRAMS = List.of("3a", "3b", "3c flood", "3c origin");

  private static final Path HOME = Path.of("../..").toAbsolutePath().normalize();

  private static final Path MULTI =
      HOME.resolve("part-3b/src/main/java/glomers/part3b/MultiNodeBroadcast.java");

  @TempDir private Path directory;

  @Test
  void verdicts_costs_and_journeys_of_all_challenges_are_those_of_the_runs() throws Exception {
    List<JsonNode> rows = compare("--json");
    assertThat(rows).hasSize(16);
    try (Browser page = Browser.open(page())) {
      assertThat(page.texts(".scoreboard tbody th span")).isEqualTo(PROGRAMS);
      assertThat(page.texts(".scoreboard thead th"))
          .startsWith("program", "challenge 3a 1 node")
          .endsWith("25 nodes, no faults");
      assertThat(page.texts("h2"))
          .containsExactly(
              "Who fails, and why",
              "How one value spreads",
              "How the code differs",
              "What each design costs");
      assertVerdicts(page, rows);
      assertCosts(page, rows);
      assertJourneys(page);
      for (int width : List.of(400, 2000)) {
        page.size(width, 900);
        assertThat((boolean) page.run("return document.body.scrollWidth <= window.innerWidth"))
            .as("nothing sticks out at " + width)
            .isTrue();
      }
      assertThat(page.complaints()).isEmpty();
    }
  }

  private static void assertVerdicts(Browser page, List<JsonNode> rows) {
    List<String> cells = page.texts(".scoreboard td[class]");
    assertThat(cells).hasSameSizeAs(rows);
    for (int i = 0; i < rows.size(); i++) {
      JsonNode results = rows.get(i).get("results");
      boolean valid = results.get("valid?").asBoolean();
      String why = rows.get(i).get("why").asString();
      assertThat(cells.get(i % 4 * 4 + i / 4))
          .startsWith(valid ? "Valid" : "Invalid as intended" + why);
    }
  }

  private static void assertCosts(Browser page, List<JsonNode> rows) {
    List<JsonNode> inC = rows.subList(8, 12);
    String block = "#scenario-3c [data-cost='%s']";
    assertThat(page.texts(block.formatted("msgs-per-value")))
        .isEqualTo(inC.stream().map(ComparisonPageTest::messagesPerValue).toList());
    assertThat(page.texts(block.formatted("all")))
        .containsExactly(
            "for ever",
            "for ever",
            figures(inC, "/results/workload/stable-latencies/1").get(2),
            figures(inC, "/results/workload/stable-latencies/1").get(3));
    assertThat(page.texts(block.formatted("retries"))).isEqualTo(figures(inC, "/retries"));
    assertThat(page.texts(block.formatted("quiet")))
        .isEqualTo(figures(inC, "/results/quiet/quiet-after-ms"));
    assertThat(page.texts("#scenario-3d [data-cost=msgs-per-value]")).contains("1152.0");
  }

  private static List<String> figures(List<JsonNode> rows, String path) {
    return rows.stream().map(row -> row.at(path).asString()).toList();
  }

  private static String messagesPerValue(JsonNode row) {
    double sent = row.at("/results/net/servers/send-count").asDouble();
    return String.format(
        Locale.ROOT, "%.1f", sent / row.at("/results/workload/attempt-count").asDouble());
  }

  private void assertJourneys(Browser page) throws Exception {
    assertThat(page.one("#pick-scenario").getDomProperty("value")).isEqualTo("detour");
    assertThat(page.texts("#parting li").get(2))
        .contains(
            "flood\", all nodes have the value at 0.200 s",
            "origin\", all nodes have the value at 1.150 s");
    assertThat(page.all("#journeys article"))
        .as("the broadcast, n2's read, and the final reads")
        .hasSize(4)
        .allSatisfy(column -> assertThat(column.findElements(By.className("mark"))).hasSize(5));
    assertThat(page.all(".side-by-side ~ #parting")).hasSize(1);
    assertThat(page.texts("#pick-scenario option")).noneMatch(it -> it.contains("25 nodes"));
    assertThat(page.texts("#costs h3")).startsWith("Challenge 3b", "Challenge 3c");
    page.one(".scoreboard tr:nth-child(2) a").click();
    assertThat(page.one("#scenario-intro").getText()).isEmpty();
    long value = Long.parseLong(page.one("#pick-value").getDomProperty("value"));
    List<String[]> commands =
        List.of(
            new String[] {"3a"},
            new String[] {"3b"},
            new String[] {"3c", "--", "--relay", "flood"},
            new String[] {"3c", "--", "--relay", "origin"});
    for (int i = 0; i < PROGRAMS.size(); i++) {
      String[] command = commands.get(i);
      List<String> words = new ArrayList<>(List.of("simulate", command[0], "--challenge", "3c"));
      words.addAll(List.of("--seed", "1", "--no-report"));
      Path own = Files.createDirectory(directory.resolve("run-" + i));
      words.addAll(List.of("--store", own.resolve("store").toString()));
      words.addAll(Arrays.asList(command).subList(1, command.length));
      CommandRun.of(own, words.toArray(String[]::new));
      List<JsonNode> messages = messagesWith(own.resolve("store/latest/messages.jsonl"), value);
      String column = "#journeys article[data-program='" + PROGRAMS.get(i) + "'] ";
      int folded =
          page.texts(column + ".more").stream()
              .mapToInt(it -> Integer.parseInt(it.replaceAll("\\D", "")))
              .sum();
      assertThat(page.all(column + ".message:not(.reply)"))
          .extracting(message -> Long.parseLong(message.getDomAttribute("data-message")))
          .as(PROGRAMS.get(i))
          .hasSize(messages.size() - folded)
          .allMatch(id -> messages.stream().anyMatch(message -> message.get("id").asLong() == id));
      assertThat(page.count(column + ".cross") + folded)
          .isEqualTo((int) messages.stream().filter(message -> message.has("lost")).count());
    }
    assertThat(page.texts("#journeys .note").get(0)).startsWith("Each node has a lane");
    assertThat(page.texts("#other-faults"))
        .as("partition 1 ends at 10.000 s in 3a, and at 2.334 s in the others")
        .containsExactly(
            "The faults differ between columns. The nemesis may prolong a fault that has not yet"
                + " affected any message.");
    List<String> partings = page.texts("#parting li");
    assertThat(partings).hasSize(3);
    assertThat(partings.get(1))
        .isEqualTo(
            "Programs \"3b\" and \"3c flood\" start the same way: n2 sends the value to n0, n1, n3"
                + " and n4 at 0.520 s. Partition 1 stops all 4 messages. The programs first differ"
                + " at 1.020 s: in \"3c flood\", n2 resends the value to n0, n1, n3 and n4."
                + " In \"3b\", n2 does not. In \"3b\", the value never reaches n0,"
                + " n1, n3 or n4. In \"3c flood\", all nodes have the value at 2.520 s.");
    // All columns have the same place for the same time.
    assertThat(
            IntStream.range(0, PROGRAMS.size())
                .mapToObj(i ->
                    page.run(
                        "return [...document.querySelectorAll('#journeys article')["
                            + i
                            + "].querySelectorAll('.time')].find((time) => time.textContent"
                            + " === '0.520 s').getAttribute('y')")))
        .hasSize(4)
        .allMatch(
            place -> place.equals(page.one("#journeys .time:nth-of-type(2)").getDomAttribute("y")));
    page.select("pick-value", 72);
    page.reload();
    assertThat(page.all("#journeys article"))
        .as("the final reads that lack value 72")
        .extracting(column -> column.findElements(By.className("without")).size())
        .containsExactly(4, 1, 0, 0);

    page.select("pick-scenario", "3b");
    assertThat(page.texts("#parting li").get(1))
        .contains("Programs \"3b\" and \"3c flood\" start the same way");
  }

  private static List<JsonNode> messagesWith(Path file, long value) throws Exception {
    try (Stream<String> lines = Files.lines(file)) {
      return lines
          .map(JSON::readTree)
          .filter(line -> line.get("src").asString().startsWith("n"))
          .filter(line -> line.get("dest").asString().startsWith("n"))
          .filter(line -> line.at("/body/message").asLong(-1) == value)
          .toList();
    }
  }

  @Test
  void with_one_scenario_the_page_has_that_one_and_the_same_bytes_each_time() throws Exception {
    String[] command = {"--nemesis", "partition", "--time-limit", "5", "--seed", "3"};
    CommandRun first = run(command);
    Path page = page();
    assertThat(first.output()).contains("The report is in store/comparison/2");
    byte[] bytes = Files.readAllBytes(page);
    run(command);
    assertThat(page()).isNotEqualTo(page).hasBinaryContent(bytes);
    assertThat(directory.resolve("store/latest")).doesNotExist();
    try (Browser opened = Browser.open(page)) {
      assertThat(opened.texts("#costs .blocks h3")).containsExactly("Custom scenario");
      assertThat(opened.texts(".repeat code"))
          .containsExactly("./glomers compare --nemesis partition --time-limit 5 --seed 3");
      assertThat(opened.count("#costs table")).isEqualTo(1);
      assertThat(opened.complaints()).isEmpty();
    }
  }

  @Test
  void programs_part_where_a_message_of_one_has_no_match_or_another_fate_in_the_other()
      throws Exception {
    run("--node-count", "2", "--time-limit", "1");
    try (Browser page = Browser.open(page())) {
      page.runAsync(
          """
          const { part, sends } = await import("glomers/parting");
          const check = (ok, what) => { if (!ok) throw new Error(what); };
          const message = (src, dest, nth, sent, lostBy = null) => ({ src, dest, nth, sent, arrived: sent + 1, lostBy });
          const same = part([message(0, 1, 1, 5)], [message(0, 1, 1, 7)]);
          check(same.first === null && same.alike.length === 1, "another time is no difference");
          const more = part([message(0, 1, 1, 5)], [message(0, 1, 1, 5), message(0, 1, 2, 9)]);
          check(more.first.in === 1 && more.first.message.sent === 9 && more.alike.length === 1, "one more");
          const later = part([message(0, 1, 1, 5)], [message(0, 1, 1, 900_000)]);
          check(later.first.in === 0 && later.first.other.sent === 900_000, "much later");
          const fate = part([message(0, 1, 1, 5, "partition 1"), message(0, 2, 1, 6)], [message(0, 1, 1, 5)]);
          check(fate.first.message.sent === 5 && fate.first.other.lostBy === null && fate.alike.length === 0, "fate");
          const copies = { id: (i) => [4, 4, 7][i], src: () => 0, dest: () => 1, sent: (i) => [1, 1, 2][i], arrived: () => 3,
            lostBy: (i) => (i === 0 ? "loss 1" : null), isDelivered: (i) => i > 0, of: () => [0, 1, 2] };
          const sent = sends({ messages: copies }, 1);
          check(sent.length === 2 && sent[0].lostBy === null && sent[1].nth === 2, "of two copies, the one that arrived counts");
          """);
    }
  }

  /** So it does if the clients' earlier requests took longer in one program. */
  @Test
  void a_value_that_begins_at_another_node_is_not_compared_as_if_it_did_not() throws Exception {
    run("--node-count", "2", "--time-limit", "1");
    try (Browser page = Browser.open(page())) {
      page.runAsync(
          """
          const { sentences } = await import("glomers/parting");
          const from = (node) => ({ of: () => [0], id: () => 1, src: () => node, dest: () => 1 - node, sent: () => 20_000, arrived: () => 20_000,
            lostBy: () => null, columns: {} });
          const run = (node) => ({ nodes: ["n0", "n1"], messages: from(node), values: { since: () => 5, columns: { unread: [] } }, showsArrival: () => true,
            operations: { count: 1, isRead: () => false, value: () => 7, node: () => node, begin: () => 20_000 } });
          const begin = (node) => sentences(["a", "b"], [run(0), run(node)], 7).slice(0, -1).join(" ");
          if (begin(1) !== 'In "a", a client sends the value to n0 at 0.020 s. In "b", a client sends it to n1 at 0.020 s.') throw new Error(begin(1));
          if (begin(0).includes("a client")) throw new Error(begin(0));
          """);
    }
  }

  @Test
  void a_program_of_the_user_has_a_column_with_its_source() throws Exception {
    Path own =
        Files.createDirectories(directory.resolve("mine/src/main/java")).resolve("Mine.java");
    String main =
        "public static void main(String[] args) { glomers.common.io.StdioNode.main(Mine::new, args); }\n}\n";
    Files.writeString(
        own,
        Files.readString(MULTI).replace("MultiNodeBroadcast", "Mine").replaceFirst("}\n$", main));
    String project = directory.resolve("mine").toString();
    CommandRun run =
        run(
            "--program",
            project,
            "--real",
            "--node-count",
            "2",
            "--time-limit",
            "2",
            "--rate",
            "20");
    try (Browser page = Browser.open(page())) {
      assertThat(page.texts(".scoreboard tbody th span"))
          .as(run.output())
          .hasSize(5)
          .startsWith("mine");
      page.one("#show-differences").click();
      assertThat(page.one("ins.line").getCssValue("background-color"))
          .as("neither side is the right one")
          .isEqualTo(page.one("del.line").getCssValue("background-color"));
      page.one("#show-differences").click();
      page.one("#show-asides").click();
      assertThat(page.texts("#code article:first-child .text")).isEqualTo(Files.readAllLines(own));
      assertThat(page.texts("#parting li")).singleElement().asString().contains("mine");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void with_crashes_the_page_begins_with_a_value_that_only_the_disk_kept() throws Exception {
    run("--challenge", "crash");
    try (Browser page = Browser.open(page())) {
      assertThat(page.texts(".scoreboard tbody th span")).hasSize(5).endsWith("crash-disk");
      assertThat(page.texts("#pick-value option").get(0))
          .contains("missing in 3a, 3b, 3c flood, 3c origin");
      assertThat(page.texts("#other-faults").get(0))
          .endsWith("until the node is running a handler.");
      page.one("#next-pair").click();
      page.one("#next-pair").click();
      assertThat(page.texts("#code option:checked")).containsExactly("3c origin", "crash-disk");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void without_a_report_nothing_is_stored() throws Exception {
    CommandRun run = run("--no-report", "--time-limit", "1", "--node-count", "2");
    assertThat(run.output()).contains("Verdict for all programs").doesNotContain("The report");
    assertThat(directory.resolve("store")).doesNotExist();
  }

  private List<JsonNode> compare(String... arguments) throws Exception {
    return JSON.readTree(run(arguments).output()).valueStream().toList();
  }

  private CommandRun run(String... arguments) throws Exception {
    List<String> words = new ArrayList<>(List.of("compare"));
    words.addAll(List.of(arguments));
    return CommandRun.of(directory, words.toArray(String[]::new));
  }

  private Path page() throws Exception {
    return directory.resolve("store/comparison/latest").toRealPath().resolve("comparison.html");
  }
}
