package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.play.PlayServer;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Rectangle;

/** A game's ending is about the game on the screen. */
@Tag("slow")
class EndingPageTest {
  private static final String TWO_DROPS = "give n0;drop n0-n1;wait;drop n0-n1;crash n0;end";
  private static final String NEEDLESS_DROP =
      "give n0;drop n0-n2;deliver all;deliver all;deliver all;crash n1;end";

  private static PlayServer server;

  @BeforeAll
  static void serve() throws Exception {
    server = PlayPageTest.freeGame("docs/mistakes/3c-three-tries", 3);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource({
    "2, give n0;cut n0-n1;wait;wait;end",
    "5, give n0;wait;give n0;deliver all;end",
    "6, " + TWO_DROPS,
    "7, " + NEEDLESS_DROP
  })
  void a_puzzles_lesson_is_on_the_first_screen_and_its_events_are_folded(int puzzle, String moves) {
    try (Browser page = open("puzzle=" + puzzle + "&moves=" + moves)) {
      assertThat(page.texts(".lesson h3"))
          .containsExactly("Why it worked", "The cure", "What comes next");
      Rectangle fold = page.one("#cause").getRect();
      assertThat(fold.y).isGreaterThan(page.one("#next").getRect().y);
      assertThat(fold.y + fold.height).isLessThanOrEqualTo(720);
      assertThat(page.one("#cause li").isDisplayed()).isFalse();
      assertThat(page.count("#own li:is(.cause, .rescue)")).isZero();

      page.one("#cause summary").click();

      assertThat(page.one("#cause li").isDisplayed()).isTrue();
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void the_events_list_the_drops_that_kept_the_value_from_the_node_and_no_others() {
    try (Browser page = open("puzzle=6&moves=" + TWO_DROPS)) {
      assertThat(page.texts("#cause .is-drop")).hasSize(2).allMatch(it -> it.contains("n0 to n1"));
      assertThat(page.texts("#cause .is-condition")).anyMatch(it -> it.startsWith("false: flood"));
    }
    try (Browser page = open("puzzle=7&moves=" + NEEDLESS_DROP)) {
      assertThat(page.count("#cause .is-drop")).isZero();
    }
  }

  @Test
  void the_events_show_the_reply_that_made_a_sender_stop() {
    try (Browser page =
        open(
            "puzzle=7&moves=give n0;wait;drop n0-n2;deliver n0-n1;deliver all;deliver all;crash n1;end")) {
      assertThat(page.texts("#cause .is-change"))
          .anyMatch(it -> it.contains("loses Pending(101, n1)"));
    }
  }

  @Test
  void a_crash_shows_only_what_the_node_forgot() {
    try (Browser page = open("puzzle=7&moves=" + NEEDLESS_DROP)) {
      assertThat(page.texts(":is(#cause, #own) .is-crash .detail").stream().map(String::strip))
          .containsExactly("values: [101] -> []", "values: [101] -> []");
    }
  }

  @Test
  void a_needless_crash_excuses_nothing_and_a_shorter_win_is_a_game_of_its_own() {
    String moves = "give n1;deliver all;give n0;cut n0-n1;wait long;crash n2;end";
    try (Browser page = open("moves=" + moves)) {
      assertThat(page.one("#remark").getText())
          .contains("glomers learn")
          .doesNotContain("need not");
      assertThat(page.one("#cause h3").getText()).endsWith("102 and n1");

      page.one("#shrink").click();
      page.waitUntil("return !location.search.includes('crash')");

      assertThat(page.one(".ending .note code").getText())
          .isEqualTo("give n0; cut n0-n1; wait long; end");
      assertThat(page.one("#cause h3").getText()).endsWith("101 and n1");

      page.one("#shrink").click();
      page.waitUntil("return shrinking.textContent.includes('no move to leave out')");
      page.back();
      page.waitUntil("return document.querySelector('#cause h3').textContent.includes('102')");
    }
  }

  @Test
  void a_lost_message_ends_beside_its_receivers_lane() {
    try (Browser page = open("puzzle=1&moves=give n0;drop n0-n2")) {
      page.waitUntil("return document.querySelector('.loss-cross') !== null");
      List<Integer> lanes = page.all(".node-lane").stream().map(it -> it.getRect().x).toList();
      Rectangle cross = page.one(".loss-cross").getRect();

      assertThat(cross.x).isBetween((lanes.get(1) + lanes.get(2)) / 2, lanes.get(2));
    }
  }

  private static Browser open(String query) {
    return Browser.open(server.address() + "?" + query);
  }
}
