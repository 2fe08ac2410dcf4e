package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chosen value and period stay in view, and never hide each other silently. */
@Tag("slow")
class SelectionTest {
  private static final String MESSAGES = "#diagram .message";

  @Test
  void a_fault_shows_all_values_and_a_value_shows_its_period() {
    try (Browser page = open("simulate 3b --challenge 3c --seed 1")) {
      assertThat(page.count("#knowledge .lacks")).as("the chart of all values").isPositive();
      page.run("document.querySelectorAll('.faults button')[1].click()");
      assertThat(page.one("#pick-value").getDomProperty("value")).isEmpty();
      assertThat(page.count(MESSAGES + ".lost")).isEqualTo(34);
      page.select("pick-value", 8);
      assertThat(page.count(MESSAGES)).isEqualTo(4);

      page.select("time-from", 15);
      page.see("timeline");
      String why = "This page has no messages between nodes for value 8 from 15.000 s to 30.000 s.";
      assertThat(page.texts("#diagram .note[role=status]"))
          .hasSize(1)
          .allMatch(text -> text.startsWith(why));
      assertThat(page.run("return selection.getBoundingClientRect().top")).isEqualTo(0L);
      page.one("#whole-run").click();
      assertThat(page.count(MESSAGES)).isEqualTo(4);
      page.select("pick-value", "");
      assertThat(page.count(MESSAGES)).isEqualTo(388);

      page.select("time-to", 5);
      page.select("time-from", 10);
      assertThat(page.one("#time-to").getDomProperty("value")).isEqualTo("30");
    }
  }

  @Test
  void zooming_keeps_the_messages_in_sight_and_fitting_finds_them() {
    try (Browser page = open("simulate 3b --challenge 3c --seed 1")) {
      page.select("pick-scale", "time");
      page.run("document.querySelector('[title=\"Zoom in\"]').click()");
      assertThat(page.one("#time-to").getDomProperty("value")).isEqualTo("15");
      assertThat(page.count(MESSAGES)).isEqualTo(4);
      page.select("time-from", 10);
      page.run("document.querySelector('[title^=\"Zoom to fit\"]').click()");
      assertThat(page.count(MESSAGES)).isEqualTo(4);
    }
  }

  @Test
  void many_replies_are_drawn_on_request_and_an_omission_is_marked_at_its_time() {
    try (Browser page = open("simulate 3c --seed 1")) {
      assertThat(page.count(MESSAGES + ".reply")).isZero();
      assertThat(page.one("#diagram .note").getText())
          .contains("set Replies to \"all\" in Filters");
      assertThat(page.one("#pick-replies").isDisplayed()).isFalse();
      page.one("#show-filters").click();
      page.select("pick-type", "broadcast_ok");
      assertThat(page.count(MESSAGES + ".reply")).isEqualTo(16);
      page.select("pick-type", "");
      page.select("pick-replies", "all");
      assertThat(page.count(MESSAGES + ".reply")).isEqualTo(16);

      page.select("pick-value", "");
      page.select("pick-scale", "time");
      assertThat(page.one(".cut-off text").getRect().y)
          .isGreaterThan(page.one("#diagram .time:last-of-type").getRect().y);
    }
  }

  @Test
  void the_page_of_learn_draws_the_reply_that_its_trace_blames(@TempDir Path directory)
      throws Exception {
    Path source = Path.of("../../docs/practice/src/main/java/broadcast/BroadcastNode.java");
    Files.copy(source, directory.resolve(source.getFileName()));
    CommandRun.of(directory, "learn", ".", "--once");
    try (Browser page = Browser.open(directory.resolve("target/learn/index.html"))) {
      assertThat(page.texts("#smallest .what"))
          .containsSubsequence(
              "n1 sends batch 100 to n0, n2",
              "n0 → n1 batch_ok arrives",
              "client to n1: broadcast 101, acknowledged",
              "n2 → n1 batch_ok arrives");
    }
  }

  @Test
  void one_list_has_every_value_and_a_typed_number_chooses_exactly_that_value() {
    try (Browser page = open("simulate 3c --seed 1")) {
      assertThat(page.texts("#pick-value option"))
          .hasSize(1 + 97)
          .startsWith("all values", "72: delay 2628 ms");
      page.one("#pick-value").sendKeys("8:7");
      assertThat(page.one(".panel h3").getText()).contains("value 7 ");
      page.one("#pick-value").sendKeys(":999");
      assertThat(page.texts(".panel p")).containsExactly("Nobody broadcast value 999.");
      assertThat(page.count("#diagram :is(.mark, .what)")).isZero();
      page.one("#pick-value").sendKeys(":7");
      assertThat(page.count("#pick-value option")).isEqualTo(1 + 97);
    }
  }

  @Test
  void a_value_beyond_the_end_of_a_long_list_can_be_typed() {
    try (Browser page = open("simulate 3a --rate 1000 --time-limit 5 --seed 1")) {
      assertThat(page.count("#pick-value [value='2211']")).isZero();
      page.one("#pick-value").sendKeys("2211");
      assertThat(page.texts("#pick-value :checked, .panel h3"))
          .containsExactly("2211: no delay", "How value 2211 spread");
    }
  }

  @Test
  void typing_a_period_does_not_scroll_the_page() {
    try (Browser page = open("simulate 3c --seed 1")) {
      page.see("timeline");
      Object top = page.run("return scrollY");
      page.run("document.getElementById('time-from').focus()");
      page.one("#time-from").sendKeys("1.25");
      assertThat(page.run("return scrollY")).isEqualTo(top);
    }
  }

  @Test
  void the_strip_stays_under_the_pointer_that_chooses_a_period() {
    try (Browser page = open("simulate 3c --seed 1")) {
      page.see("timeline");
      // With the diagram in view, the browser anchors the page there, and not at the strip.
      page.run("document.querySelector('.strip').scrollIntoView({ block: 'end' })");
      String top =
          "return Math.round(document.querySelector('.strip').getBoundingClientRect().top)";
      long inWindow = (long) page.run(top);
      int height = page.one("#diagram").getRect().height;

      page.drag(".strip .overlay", 5);

      assertThat(page.one("#diagram").getRect().height).isNotEqualTo(height);
      assertThat((long) page.run(top)).isBetween(inWindow - 1, inWindow + 1);

      page.run("document.getElementById('whole-run').click()");

      assertThat(page.one("#diagram").getRect().height).isEqualTo(height);
      assertThat((long) page.run(top)).isBetween(inWindow - 1, inWindow + 1);
    }
  }

  @Test
  void a_reload_shows_the_same_value_period_and_filters() {
    try (Browser page = open("simulate 3c --seed 1")) {
      page.select("pick-value", 8);
      page.select("time-to", 2);
      page.select("pick-node", 1);
      List<String> view = page.texts("#diagram :is(.what, h3), #traffic .axis");

      page.reload();

      assertThat(page.texts("#diagram :is(.what, h3), #traffic .axis")).isEqualTo(view);
      assertThat(page.one("#pick-node").isDisplayed()).isTrue();
    }
  }

  @Test
  void on_a_phone_the_bar_scrolls_away_so_that_it_cannot_cover_the_focus() {
    try (Browser page = open("simulate 3c --seed 1")) {
      page.size(400, 700);
      page.see("timeline");

      assertThat(page.run("return selection.getBoundingClientRect().bottom < 0")).isEqualTo(true);
    }
  }

  @Test
  void the_bar_and_the_page_agree_after_going_back() {
    try (Browser page = open("simulate 3b --challenge 3c --seed 1 --shrink")) {
      page.select("pick-value", 8);
      page.one("#verdict .links a").click();
      page.back();
      assertThat(page.one(".panel h3").getText())
          .contains("value " + page.one("#pick-value").getDomProperty("value") + " ");
    }
  }

  @Test
  void each_type_of_message_has_its_own_receivers() {
    try (Browser page = open("simulate 3c --seed 1")) {

      page.runAsync(
          """
          const run = (await import("glomers/run")).Run.ofPage();
          const { textOf } = await import("glomers/words");
          const first = (all) => ({ kind: "send", node: 0, i: all.find((i) => run.messages.src(i) === 0 && run.messages.isDelivered(i)) });
          window.said = textOf(run, [run.messages.repliesTo(72), run.messages.of(72)].map(first), 72);
          """);
      assertThat(page.run("return said"))
          .isEqualTo("n0 sends broadcast_ok to n1, and broadcast to n2");
    }
  }

  private static Browser open(String command) {
    return Browser.open(Report.of(command.split(" ")).page());
  }
}
