package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The table beside the diagram, and the explanation of a value that the results do not explain. */
@Tag("slow")
class NodeTableTest {
  @Test
  void senders_that_one_fault_stopped_share_a_sentence() {
    try (Browser page = Browser.open(Report.of("simulate", "3c", "--seed", "1").page())) {
      assertThat(story(page))
          .containsOnlyOnce("stopped by")
          .contains(
              "A read still lacked the value 2628 ms after",
              "n0, n1, n2 and n4 sent the value to n3 in 40 messages between 15.301 s and 19.801 s,"
                  + " before n3 had it. Those messages were stopped by partition 2 (15.014 s to"
                  + " 20.000 s).");
      assertThat(page.texts(".frontier tbody th")).containsExactly("n0, n2, n4", "n1", "n3");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void nodes_that_are_alike_share_a_row_and_a_sentence() {
    Report report =
        Report.of("simulate", "3b", "--challenge", "3c", "--node-count", "25", "--seed", "1");
    try (Browser page = Browser.open(report.page())) {
      assertThat(page.count(".frontier tbody tr")).isEqualTo(3);
      assertThat(String.join(", ", page.texts(".frontier tbody th")).split(", ", -1))
          .hasSize(25)
          .doesNotHaveDuplicates();
      assertThat(story(page))
          .containsOnlyOnce("stopped by")
          .containsOnlyOnce(
              "Nobody sent the value to those nodes after 0.836 s, even though partition 1 ended at ");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void an_explanation_names_the_crash_that_took_the_value() {
    try (Browser page =
        Browser.open(Report.of("simulate 3a --nemesis crash --seed 1".split(" ")).page())) {
      assertThat(story(page)).contains("n0 had the value, but crashed at ");
    }
  }

  @Test
  void an_explanation_omits_the_crashes_that_the_value_survived() {
    Report report = Report.of("simulate crash-disk --seed 4 --nemesis-interval 2".split(" "));
    try (Browser page = Browser.open(report.page())) {
      page.select("pick-value", 29);
      assertThat(page.texts(".frontier").get(0)).contains("crashed at");
      assertThat(page.texts(".panel .facts").get(0)).doesNotContain("but crashed");
    }
  }

  @Test
  void an_explanation_names_a_crash_that_made_a_read_miss_the_value() {
    String command = "simulate 3c-antientropy --seed 4 --nemesis crash --nemesis-interval 2";
    try (Browser page = Browser.open(Report.of(command.split(" ")).page())) {
      page.select("pick-value", 29);
      assertThat(page.texts(".panel .facts").get(0)).contains("but crashed", "A read still lacked");
    }
  }

  /** Returns what the page says about its first value if the results have no explanation. */
  static String story(Browser page) {
    page.runAsync(
        """
        const run = (await import("glomers/run")).Run.ofPage();
        const { valuePanel } = await import("glomers/valuepanel");
        run.results.explanations = [];
        document.querySelector(".panel").replaceChildren(...valuePanel(run, run.values.telling));
        """);
    return page.texts(".panel .facts").get(0);
  }
}
