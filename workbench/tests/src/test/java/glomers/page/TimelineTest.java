package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.WebElement;

/** The charts over time of the page of a run. */
@Tag("slow")
class TimelineTest {
  @Test
  void no_chart_suggests_that_a_failed_run_ended_well() {
    Report report = Report.of("simulate 3c --challenge crash --seed 903462".split(" "));

    try (Browser page = Browser.open(report.page())) {
      assertThat(page.texts("#knowledge .lacking")).hasSize(5).containsOnly("lacks 60");
      assertThat(page.one("#stable-latency .dots.missing").getDomAttribute("d"))
          .as("a dot for each missing value, in the top row")
          .matches("(M[\\d.]+ 6\\.0h0){60}");
      assertThat(page.texts("#stable-latency text")).contains("for ever");
      assertThat(page.count("#stable-latency .quantile")).isZero();
    }
  }

  @Test
  void a_sentence_replaces_a_chart_that_is_empty_for_the_whole_run() {
    try (Browser page = Browser.open(Report.of("simulate", "3b", "--seed", "1").page())) {
      assertThat(page.all(".chart:not(#traffic)"))
          .extracting(WebElement::getText)
          .containsExactly(
              "No node lacked a value for long enough to show in a chart.",
              "Every delay was under 1 ms.",
              "No client waited for a reply: every operation took 0 ms.");
    }
    try (Browser page = Browser.open(Report.of("simulate", "3c", "--seed", "1").page())) {
      page.select("time-from", 25);
      assertThat(page.all("#knowledge svg, #stable-latency svg"))
          .hasSize(2)
          .allMatch(WebElement::isDisplayed);
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void faults_have_a_named_row_for_each_kind_and_texts_in_a_chart_do_not_cover_each_other()
      throws Exception {
    Report report =
        Report.of(
            "simulate",
            "3b",
            "--challenge",
            "3d",
            "--nemesis",
            "partition,loss,slow",
            "--nemesis-interval",
            "1",
            "--time-limit",
            "3",
            "--seed",
            "1");
    int faults = report.results().get("nemesis").get("faults").size();
    try (Browser page = Browser.open(report.page())) {
      assertThat(page.texts("#timeline .strip .track-names text"))
          .containsExactlyInAnyOrder("partition", "loss", "slow");
      assertThat(page.count("#timeline .strip rect.track")).isEqualTo(faults);

      assertThat(
              page.run(
                  "const y = (rect) => rect.getBoundingClientRect();"
                      + "const rows = [...document.querySelectorAll('.strip rect.track')];"
                      + "const kind = (rect) => rect.getAttribute('class');"
                      + "return rows.every((a) => rows.every((b) =>"
                      + "(kind(a) === kind(b)) === (Math.abs(y(a).top - y(b).top) < 1)));"))
          .isEqualTo(true);
      for (int width : new int[] {400, 1280}) {
        page.size(width, 1000);
        assertThat(
                page.run(
                    "return new Promise((done) => setTimeout(done, 200)).then(() => {"
                        + "const texts = [...document.querySelectorAll('#stable-latency text')];"
                        + "const cover = (a, b) => a.left < b.right && b.left < a.right"
                        + "    && a.top + 2 < b.bottom && b.top + 2 < a.bottom;"
                        + "const box = (text) => text.getBoundingClientRect();"
                        + "return texts.flatMap((a, i) => texts.slice(0, i)"
                        + "    .filter((b) => cover(box(a), box(b)))"
                        + "    .map((b) => a.textContent + ' / ' + b.textContent)); })"))
            .as("at a width of %d", width)
            .isEqualTo(List.of());
      }
      assertThat(page.texts("#stable-latency .rule-text"))
          .filteredOn(text -> text.startsWith("target"))
          .hasSize(2);
      assertThat(page.complaints()).isEmpty();
    }
  }
}
