package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import glomers.acceptance.SharedRun;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebElement;

/** The page of a comparison over many seeds. */
@Tag("slow")
class SpreadTest {
  @TempDir private Path directory;

  @Test
  void each_run_is_a_dot_on_a_common_axis_and_the_first_failure_is_shown_above() throws Exception {
    String command = "compare 3b-topology 3c-origin --challenge 3c --topology total --seeds 4..8";

    try (Browser page = Browser.open(Report.pageOf(directory, command))) {
      assertThat(page.count("#spread .seeds .seed")).isEqualTo(4 * 2 * 5);
      assertThat(page.texts("#scoreboard .hint")).containsExactly("The seed is 5.");
      assertThat(page.texts(".seeds-valid").get(1)).endsWith("5 of 5 runs are valid");

      List<Integer> valid =
          page.all("#spread-all .seed.valid").stream().map(SpreadTest::x).toList();
      assertThat(page.all("#spread-all .seed.invalid"))
          .isNotEmpty()
          .allMatch(dot -> x(dot) > Collections.max(valid));
      List<Integer> origin = valid.stream().skip(valid.size() - 5).sorted().toList();
      assertThat(x(page.all("#spread-all .median").get(1)))
          .isBetween(origin.get(2) - 1, origin.get(2) + 1);

      page.one("#spread-all .seed.invalid").click();
      assertThat(page.texts(".tooltip")).containsExactly("seed 5: for ever, invalid");

      page.size(400, 900);
      assertThat(page.run("return document.body.scrollWidth <= window.innerWidth")).isEqualTo(true);
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void the_first_command_shows_the_seeds_of_its_costs_within_3200_pixels() throws Exception {
    try (Browser page = Browser.open(SharedRun.of("./glomers compare").page())) {
      assertThat(page.count("#scoreboard + #journeys + #code + #costs #spread-all .seed"))
          .isEqualTo(4 * 30);
      assertThat((long) page.run("return document.documentElement.scrollHeight"))
          .isLessThanOrEqualTo(3200);

      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void messages_and_delays_are_those_of_the_terminal_and_appear_once() throws Exception {
    String output = CommandRun.of(directory, "compare", "3c", "--challenge", "3c").output();
    Path file = directory.resolve(output.replaceFirst("(?s).*The report is in (\\S+).*", "$1"));
    try (Browser page = Browser.open(file)) {
      Object[] medians = page.texts("#costs tbody tr:last-child td").toArray();
      assertThat(output)
          .containsPattern("3c origin +30 of 30 +%s +%s ms +%s ms".formatted(medians));
      assertThat(medians).as("the medians, the retries and the time to quiet").hasSize(5);
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void columns_keep_their_names_in_view_while_the_reader_scrolls() throws Exception {
    try (Browser page =
        Browser.open(SharedRun.of("./glomers compare --challenge 3c --seed 1").page())) {
      for (int width : List.of(1300, 500)) {
        page.size(width, 800);
        page.runAsync(
            """
            const column = document.querySelector("#journeys article:last-child");
            column.scrollIntoView({ block: "center" });
            await new Promise(requestAnimationFrame);
            window.named = document.elementFromPoint(column.getBoundingClientRect().left + 9, 18);
            """);
        assertThat(page.run("return named.textContent")).isEqualTo("3c origin");
      }
    }
  }

  @Test
  void a_strip_says_that_it_leaves_runs_out() throws Exception {
    try (Browser page =
        Browser.open(Report.pageOf(directory, "compare 3a 3b --time-limit 1 --seeds 210"))) {
      assertThat(page.texts("#spread .hint").get(0)).contains("shows 200 of 210 runs");
    }
  }

  @Test
  void a_diagram_marks_where_it_stops_drawing_messages() throws Exception {
    try (Browser page =
        Browser.open(Report.pageOf(directory, "compare 3c --node-count 10 --seeds 1"))) {
      page.see("journeys");
      String flood = "#journeys [data-program='3c flood'] ";
      assertThat(page.texts(flood + ".cut-off text").get(0)).startsWith("messages omitted after ");
      assertThat(page.count("#journeys [data-program='3c origin'] .cut-off")).isZero();

      int mark = page.one(flood + ".cut-off line").getRect().getY();
      int last =
          page.all(flood + ".message .arrow").stream()
              .mapToInt(it -> it.getRect().getY())
              .max()
              .orElseThrow();
      assertThat(mark).isGreaterThan(last);
      assertThat(page.count(flood + ".mark.with")).as("the final reads").isEqualTo(10);
      assertThat(page.complaints()).isEmpty();
    }
  }

  private static int x(WebElement mark) {
    return mark.getRect().getX() + mark.getRect().getWidth() / 2;
  }
}
