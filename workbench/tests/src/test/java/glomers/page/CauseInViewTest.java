package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.Rectangle;

/** Reports and comparisons point at the cause of a verdict, and never away from it. */
@Tag("slow")
class CauseInViewTest {
  private static final Path DOCS = Programs.HOME.resolve("docs");

  @TempDir private Path directory;

  @Test
  void a_comparison_leads_from_a_failed_sweep_to_the_missing_retry_and_to_learn() throws Exception {
    Files.copy(
        DOCS.resolve("mistakes/3c-three-tries/BroadcastNode.java"),
        Files.createDirectory(directory.resolve("mine")).resolve("BroadcastNode.java"));

    try (Browser page = Browser.open(Report.pageOf(directory, "compare mine 3c"))) {
      assertThat(page.texts("#verdict .said"))
          .containsExactly(
              "The program mine fails challenge 3c with seed 1. It has 0 valid runs out of 30.");
      assertThat(page.texts("#verdict .repeat code"))
          .singleElement()
          .asString()
          .matches(".*glomers learn .*mine.*");
      for (int value : List.of(0, 72)) {
        page.select("pick-value", value);
        assertThat(page.texts("#parting li"))
            .singleElement()
            .asString()
            .containsPattern("first differ at .*: in \"3c origin\", n. resends");
      }

      page.select("pick-scenario", "detour");
      assertThat(
              page.run(
                  """
                  const middle = (element) => { const box = element.getBBox(); return box.x + box.width / 2; };
                  const lanes = [...document.querySelectorAll("[data-program=mine] .lane")].map(middle);
                  const crosses = [...document.querySelectorAll("[data-program=mine] .cross")].map(middle);
                  return crosses.map((x) => d3.leastIndex(lanes, (lane) => Math.abs(lane - x))).join();
                  """))
          .isEqualTo("2,2");

      page.size(400, 800);
      assertThat(
              page.run(
                  "const box = document.querySelector('.wide'); box.scrollLeft = 999; return box.scrollLeft > 50"))
          .isEqualTo(true);
      assertThat(page.one(".scoreboard tbody th").getRect().x)
          .isEqualTo(page.one(".wide").getRect().x);
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void a_note_says_why_a_message_crosses_a_partition_of_maelstrom() throws Exception {
    try (Browser page = analyze("3b-partition")) {
      assertThat(page.one("#diagram .note").getText())
          .startsWith("A message from n2 to n4 crosses the partition");
      assertThat(page.texts("h1 .badge")).containsExactly("Invalid");

      page.select("pick-value", 2);

      assertThat(page.one("#diagram .note").getText()).startsWith("Showing");
    }
  }

  @Test
  void a_run_that_only_maelstrom_passes_has_both_verdicts() throws Exception {
    try (Browser page = analyze("debug-print")) {
      assertThat(page.texts("h1 .badge"))
          .containsExactly("Invalid by our rules", "Valid by Maelstrom's rules");
      assertThat(page.one(".sentence").getText()).endsWith(": \"got 4\".");
      AccessibilityTest.assertAccessible(page);
    }
  }

  @Test
  void a_report_shows_the_deciding_crash_lists_faults_by_time_and_keeps_the_focus()
      throws Exception {
    try (Browser page =
        Browser.open(Report.pageOf(directory, "simulate 3c --challenge crash --seed 903462"))) {
      assertThat(page.texts(".panel .facts li").stream().map(it -> it.split(" at | to ", -1)[0]))
          .containsSubsequence("n3, n4 sent it", "n3, n4 crashed", "Nobody sent it");
      assertThat(
              page.texts(".faults li").stream()
                  .map(it -> Double.valueOf(it.replaceFirst(".*?(?:from|at) ([\\d.]+).*", "$1")))
                  .toList())
          .hasSize(6)
          .isSorted();

      page.size(1280, 720);
      page.select("pick-value", 28);
      Rectangle box = page.one("#diagram .scroll").getRect();
      assertThat(page.one("#diagram .fault-bar.blackout").getRect().y)
          .isBetween(box.y, box.y + box.height);

      page.select("pick-value", "");
      page.one("#next-page").sendKeys(Keys.ENTER);
      page.waitUntil("return document.getElementById('previous-page') !== null");
      assertThat(page.run("return document.activeElement.id")).isEqualTo("next-page");
    }
  }

  @Test
  void a_sender_that_gave_up_long_before_its_crash_is_not_excused_by_it() throws Exception {
    String program = DOCS.resolve("mistakes/3c-three-tries").toString();

    assertThat(
            Report.run(directory, "simulate", program, "--challenge", "crash", "--seed", "1")
                .output())
        .containsSubsequence("Nobody sent it to n2 after 1.340 s", "crashed at 3.245 s");
  }

  private Browser analyze(String store) throws Exception {
    String output =
        Report.run(directory, "analyze", DOCS.resolve("stores/" + store).toString()).output();
    return Browser.open(directory.resolve(output.replaceFirst("(?s).*report +(\\S+).*", "$1")));
  }
}
