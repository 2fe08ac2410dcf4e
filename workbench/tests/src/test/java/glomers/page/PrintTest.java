package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.SharedRun;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.WebElement;

/** Pages that are drawn in a wide window and then printed on A4. */
@Tag("slow")
class PrintTest {
  /** Narrows and measures in one script, because printing gives the page no time to redraw. */
  private static final String CROPPED =
      """
      document.body.style.width = "190mm";
      const edge = document.body.getBoundingClientRect().right;
      return [...document.querySelectorAll("svg, svg text, select, .lane, table, article")]
        .filter((each) => each.getBoundingClientRect().right > edge)
        .map((each) => each.cloneNode().outerHTML);
      """;

  @Test
  void a_comparison_names_its_scenario_its_value_and_the_programs_whose_code_it_shows()
      throws Exception {
    try (Browser page =
        Browser.open(SharedRun.of("./glomers compare --challenge 3c --seed 1").page())) {
      page.usePrintStyles();
      assertThat(page.all("#pick-scenario, #pick-value, #pick-left, #pick-right"))
          .hasSize(4)
          .allMatch(WebElement::isDisplayed);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"simulate 3c --seed 1", "compare --challenge 3c --seed 1"})
  void drawings_fit_the_paper_and_legends_keep_their_colours(String command) throws Exception {
    try (Browser page = Browser.open(SharedRun.of("./glomers " + command).page())) {
      page.usePrintStyles();
      assertThat(page.run(CROPPED)).isEqualTo(List.of());
      assertThat(page.one(".legend .key").getCssValue("print-color-adjust")).isEqualTo("exact");
    }
  }
}
