package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page of a run with 25 nodes. */
@Tag("slow")
class LargePageTest {
  @Test
  void what_is_on_the_screen_answers_a_choice_at_once_and_the_rest_of_the_page_follows()
      throws Exception {
    try (Browser page = Browser.openForAllValues(report().page())) {
      page.run("document.getElementById('diagram').scrollIntoView()");
      page.run("return new Promise((done) => setTimeout(done, 100))");
      String ticks = "document.querySelector('#traffic .axis').textContent";
      Object whole = page.run("return " + ticks);
      assertThat(
              page.run(
                  "const input = document.getElementById('pick-value'); input.selectedIndex = input.length - 1;"
                      + "input.dispatchEvent(new Event('change'));"
                      + "return [document.querySelectorAll('#diagram .panel .frontier').length, "
                      + ticks
                      + "]"))
          .isEqualTo(List.of(1L, whole));
      assertThat(page.run("return " + ticks)).isNotEqualTo(whole);
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void on_a_phone_all_lanes_are_in_sight_and_no_text_covers_another() throws Exception {
    try (Browser page = Browser.open(report().page())) {
      page.size(400, 900);
      page.waitUntil(
          "const scroll = document.querySelector('#diagram .scroll');"
              + "return document.querySelectorAll('#diagram .lane').length === 25"
              + " && scroll.scrollWidth <= scroll.clientWidth");

      assertThat(
              page.run(
                  "const texts = [...document.querySelectorAll(arguments[0])]"
                      + ".filter((text) => text.textContent !== '')"
                      + ".map((text) => [text.textContent, text.getBoundingClientRect()]);"
                      + "const covers = ([, a], [, b]) => a.left < b.right && b.left < a.right"
                      + " && a.top + 2 < b.bottom && b.top + 2 < a.bottom;"
                      + "return texts.flatMap((a, i) => texts.slice(0, i)"
                      + ".filter((b) => covers(a, b)).map((b) => a[0] + ' / ' + b[0]))",
                  "#diagram .lane-names text"))
          .isEqualTo(List.of());
      assertThat((boolean) page.run("return document.body.scrollWidth <= window.innerWidth"))
          .isTrue();
    }
  }

  private Report report() throws Exception {
    return Report.of(
        "simulate",
        "3b",
        "--challenge",
        "3d",
        "--nemesis",
        "partition",
        "--time-limit",
        "4",
        "--seed",
        "1");
  }
}
