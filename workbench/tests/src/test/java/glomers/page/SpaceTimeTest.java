package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class SpaceTimeTest {
  private static final Pattern MATCHING =
      Pattern.compile("(\\d+)(\\. The diagram covers| messages that match)");

  @Test
  void a_lost_value_shows_its_messages_where_they_died_and_who_had_it() throws Exception {
    Report report = Report.of("simulate", "3b", "--nemesis", "partition", "--seed", "7");
    JsonNode why = report.results().get("explanations").get(0);
    long value = why.get("value").asLong();
    List<JsonNode> with =
        report.messages().stream().filter(message -> carries(message, value)).toList();
    List<JsonNode> lost = with.stream().filter(message -> message.has("lost")).toList();
    assertThat(lost).isNotEmpty();
    try (Browser page = Browser.open(report.page())) {
      page.select("pick-value", value);
      assertThat(page.texts("#diagram .panel h3"))
          .containsExactly("Why is value " + value + " missing?");

      assertThat(ids(page, "#diagram .message")).containsExactlyInAnyOrderElementsOf(ids(with));
      assertThat(ids(page, "#diagram .message:has(.cross)"))
          .containsExactlyInAnyOrderElementsOf(ids(lost));
      assertThat(page.count("#diagram .message .head")).isEqualTo(with.size() - lost.size());
      assertThat(page.count("#diagram rect.band"))
          .isEqualTo(report.results().get("nemesis").get("faults").size());
      List<String> missing =
          List.of(page.texts("#diagram .frontier .lacked th").get(0).split(", ", -1));
      assertThat(missing)
          .containsExactlyElementsOf(
              lost.stream().map(message -> message.get("dest").asString()).sorted().toList());
      assertThat(page.count("#diagram line.had")).isEqualTo(5 - missing.size());
      assertThat(page.all("#diagram .panel > *, #diagram .panel tfoot"))
          .extracting(it -> it.getTagName())
          .containsExactly("h3", "ol", "table");
      // The last reads of the nodes without it, as the history has them.
      assertThat(page.count("#diagram .mark.without")).isEqualTo(missing.size());
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void the_thick_line_of_a_node_ends_when_a_crash_takes_the_value() throws Exception {
    String settings = "--node-count 3 --time-limit 10 --nemesis crash --nemesis-interval 4";
    Report report = Report.of(("simulate 3c --seed 3 " + settings).split(" "));
    try (Browser page = Browser.open(report.page())) {
      page.select("pick-value", 0);
      assertThat(page.texts("#diagram text.what"))
          .contains("n0 crashed (crash 1)", "n0 restarted (crash 1)");
      assertThat(page.texts("#diagram .frontier .lacked th")).containsExactly("n0");
      assertThat(page.texts("#diagram .frontier .lacked td").get(0))
          .matches("0\\.082 s \\(sent by n\\d\\) until n0 crashed at 2\\.856 s");
      assertThat(
              page.run(
                  """
                  const end = (line) => Number(line.getAttribute("y2"));
                  const bottom = end(document.querySelector("#diagram line.lane"));
                  return [...document.querySelectorAll("#diagram line.had")].map((line) => end(line) < bottom);
                  """))
          .isEqualTo(List.of(true, false, false));
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void the_last_read_of_each_node_is_drawn_in_one_row() throws Exception {
    Report report = Report.of("simulate", "3b", "--challenge", "3c", "--seed", "1");
    try (Browser page = Browser.open(report.page())) {
      page.select("pick-value", 1);
      assertThat(page.texts("#diagram .frontier .held td:last-child"))
          .containsOnly("shows it at 30.000 s");
      assertThat(page.texts("#diagram .frontier .lacked td:last-child"))
          .containsOnly("lacks it at 30.000 s");
      assertThat(page.texts("#diagram text.what.read"))
          .containsExactly(
              "client to n0, n1, n3, n4: read lacks value 1; client to n2: read shows value 1");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void messages_that_were_lost_like_others_are_one_line_so_the_first_screen_shows_the_last_arrival()
      throws Exception {
    Report report = Report.of("simulate", "3c", "--seed", "1");
    List<JsonNode> with =
        report.messages().stream().filter(message -> carries(message, 72)).toList();
    try (Browser page = Browser.open(report.page())) {
      page.size(1400, 900);
      assertThat(page.texts("#diagram .what.repeats"))
          .containsExactly("36 more lost to partition 2, up to 19.801 s");
      assertThat(page.count("#diagram .message")).isEqualTo(with.size() - 36);
      String arrival = "document.querySelector('#diagram .had[data-node=n3]')";
      assertThat(page.run("return " + arrival + ".getBoundingClientRect().top < 900"))
          .isEqualTo(true);
      page.size(400, 900);
      assertThat(page.texts("#diagram .more")).containsExactly("✗ 36 more lost");
      page.select("pick-scale", "time");
      assertThat(page.count("#diagram .message")).isEqualTo(with.size());
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void a_text_that_is_too_long_for_its_step_has_several_lines_and_is_not_cut_off()
      throws Exception {
    Report report = Report.of("simulate", "3c", "--seed", "1");
    try (Browser page = Browser.open(report.page())) {
      page.runAsync(
          """
          const { Run } = await import("glomers/run");
          const { spaceTime } = await import("glomers/spacetime");
          const data = JSON.parse(document.getElementById("data").textContent);
          data.faults.forEach((fault) => (fault.extent = "n0 n1 n2 n4 | n3 ".repeat(9)));
          const element = document.body.appendChild(document.createElement("div"));
          element.style.width = "860px";
          spaceTime(element, new Run(data), { value: 72 });
          const texts = [...element.querySelectorAll(".what")];
          const [first, next] = texts.map((text) => text.getBoundingClientRect());
          const end = element.querySelector(".scroll").getBoundingClientRect().left + element.querySelector(".scroll").clientWidth;
          if (!texts[0].textContent.startsWith("partition 2 begins: n0 n1")) throw new Error(texts[0].textContent);
          if (texts[0].childElementCount < 2) throw new Error("one line");
          if (first.bottom > next.top + 1) throw new Error("it covers the next step");
          if (texts.some((text) => text.getBoundingClientRect().right > end)) throw new Error("cut off");
          """);
    }
  }

  @Test
  void no_arrow_covers_another_one_from_the_same_place_and_a_cross_is_where_its_loss_is_said()
      throws Exception {
    Report report = Report.of("simulate", "3b", "--nemesis", "partition", "--seed", "7");
    try (Browser page = Browser.openForAllValues(report.page())) {
      assertThat(
              page.run(
                  """
                  const arrows = [...document.querySelectorAll("#diagram .arrow")];
                  const at = (arrow, x) => {
                    const length = arrow.getTotalLength();
                    arrow.samples ??= d3.range(101).map((part) => arrow.getPointAtLength((part / 100) * length));
                    return d3.least(arrow.samples, (point) => Math.abs(point.x - x)).y;
                  };
                  const covers = (a, b) => {
                    const [start, one, other] = [a.getPointAtLength(0), a.getPointAtLength(1e6), b.getPointAtLength(1e6)];
                    const begin = b.getPointAtLength(0);
                    if (a === b || begin.x !== start.x || begin.y !== start.y || one.x < start.x !== other.x < start.x) return false;
                    const [x] = [one.x, other.x].sort((p, q) => Math.abs(p - start.x) - Math.abs(q - start.x));
                    return [0.5, 1].every((share) => Math.abs(at(a, start.x + (x - start.x) * share) - at(b, start.x + (x - start.x) * share)) < 3);
                  };
                  const covered = arrows.filter((a) => arrows.some((b) => covers(a, b)));
                  const crosses = [...document.querySelectorAll("#diagram .cross")].map((cross) => cross.getBBox().y + 5);
                  const said = [...document.querySelectorAll("#diagram .what.loss")].map((text) => Number(text.getAttribute("y")) - 4);
                  return [arrows.length, covered.length, crosses.sort(d3.ascending).join() === said.sort(d3.ascending).join()];
                  """))
          .isEqualTo(List.of((long) report.messages().size(), 0L, true));
    }
  }

  @Test
  void a_filter_chooses_from_all_messages_and_a_note_says_how_many_are_not_drawn()
      throws Exception {
    Report report = Report.of("simulate", "3c", "--seed", "3");
    List<JsonNode> messages = report.messages();
    assertThat(messages).hasSizeGreaterThan(900);
    try (Browser page = Browser.openForAllValues(report.page())) {
      assertThat(matching(page)).isEqualTo(messages.size());
      assertThat(page.count("#diagram .message")).isEqualTo(400);
      assertThat(page.texts("#diagram .pages button")).containsExactly("Next 400");

      page.select("pick-node", 2);
      assertThat(matching(page)).isEqualTo(count(messages, message -> touches(message, "n2")));

      String type = "broadcast_ok";
      page.select("pick-type", type);
      assertThat(matching(page))
          .isEqualTo(
              count(messages, message -> touches(message, "n2") && type(message).equals(type)));

      page.select("pick-node", "");
      page.select("pick-type", "");
      page.select("time-from", 2);
      page.select("time-to", 3);
      int expected =
          count(
              messages,
              message ->
                  message.get("sent").asLong() / 1000 <= 3_000_000
                      && ended(message) / 1000 >= 2_000_000);
      assertThat(matching(page)).isEqualTo(expected);
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void no_node_is_drawn_to_pass_on_what_has_not_come_yet() throws Exception {
    Report report = Report.of("simulate", "3c", "--latency", "0", "--seed", "4");
    try (Browser page = Browser.open(report.page())) {
      page.runAsync(
          """
          const { Run } = await import("glomers/run");
          const { choose } = await import("glomers/choose");
          const { eventsOf, Steps } = await import("glomers/events");
          const run = Run.ofPage();
          const m = run.messages;
          let passedOn = 0;
          for (const value of run.values.columns.value) {
            const chosen = choose(run, { value });
            const steps = new Steps(eventsOf(run, chosen));
            for (const i of chosen.messages) {
              if (!(steps.ofSend.get(i) < steps.ofEnd.get(i))) throw new Error(`message ${m.id(i)} arrives before it is sent`);
              const first = Math.min(...chosen.messages.filter((o) => m.dest(o) === m.src(i) && m.isDelivered(o)).map((o) => steps.ofEnd.get(o)));
              const asked = chosen.operations.some((o) => !run.operations.isRead(o) && run.operations.node(o) === m.src(i));
              if (!asked && !(first <= steps.ofSend.get(i))) throw new Error(`message ${m.id(i)} passes on what has not come`);
              passedOn += asked ? 0 : 1;
            }
          }
          if (passedOn === 0) throw new Error("nothing was passed on");
          """);
    }
  }

  @Test
  void what_a_node_said_is_text_wherever_it_is_shown() throws Exception {
    Report report = Report.of("simulate", "3b", "--time-limit", "2", "--seed", "1");
    try (Browser page = Browser.open(report.page())) {
      page.runAsync(
          """
          const { Run } = await import("glomers/run");
          const { spaceTime } = await import("glomers/spacetime");
          const data = JSON.parse(document.getElementById("data").textContent);
          const evil = "<script>window.ran = true<\\/script><img src=x onerror='window.ran = true'>";
          data.messages.templates = data.messages.templates.map((body) => body.replace('"broadcast"', JSON.stringify(evil)));
          data.nodes = data.nodes.map((node) => evil + node);
          const element = document.body.appendChild(document.createElement("div"));
          element.id = "evil";
          spaceTime(element, new Run(data));
          element.querySelector(".message").focus();
          """);
      assertThat(page.count("#evil .message")).isPositive();
      assertThat(page.count("#evil script, #evil img, .tooltip script, .tooltip img")).isZero();
      assertThat(page.one("#evil .message").getAttribute("aria-label")).contains("<script>");
      assertThat(page.texts(".tooltip")).first().asString().contains("<script>");
      assertThat(page.run("return window.ran === undefined")).isEqualTo(true);
      assertThat(page.complaints()).isEmpty();
    }
  }

  /** The number of messages that match, from the note. */
  private static int matching(Browser page) {
    String note = page.texts("#diagram .note[role=status]").get(0);
    Matcher number = MATCHING.matcher(note);
    assertThat(number.find()).as(note).isTrue();
    return Integer.parseInt(number.group(1));
  }

  private static boolean carries(JsonNode message, long value) {
    JsonNode body = message.get("body");
    return type(message).equals("broadcast") && body.get("message").asLong() == value;
  }

  private static String type(JsonNode message) {
    return message.get("body").get("type").asString();
  }

  private static boolean touches(JsonNode message, String node) {
    return message.get("src").asString().equals(node)
        || message.get("dest").asString().equals(node);
  }

  private static long ended(JsonNode message) {
    return message.has("lost") ? message.get("lost").asLong() : message.get("received").asLong();
  }

  private static int count(List<JsonNode> messages, Predicate<JsonNode> matches) {
    return (int) messages.stream().filter(matches).count();
  }

  private static List<Long> ids(List<JsonNode> messages) {
    return messages.stream().map(message -> message.get("id").asLong()).toList();
  }

  private static List<Long> ids(Browser page, String selector) {
    return page.all(selector).stream()
        .map(element -> Long.parseLong(element.getDomAttribute("data-message")))
        .toList();
  }
}
