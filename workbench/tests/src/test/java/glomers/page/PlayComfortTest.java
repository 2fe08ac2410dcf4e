package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.ProgramWord;
import glomers.workbench.console.Programs;
import glomers.workbench.game.Rules;
import glomers.workbench.play.Opponent;
import glomers.workbench.play.PlayServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The game's page with hasty players, long games, and browsers that refuse things. */
@Tag("slow")
class PlayComfortTest {
  private static final String FIVE_VALUES = "give n0;give n1;give n2;give n0;give n1";

  private static PlayServer server; // its free game is against crash-disk

  @BeforeAll
  static void serve() throws Exception {
    server = freeGame("crash-disk", Programs.HOME);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource({
    "1, move-end, undo, end",
    "1, move-drop-n0-n1, move-drop-n0-n2, drop n0-n1",
    "2, move-cut-n0-n1, move-cut-n0-n1, cut n0-n1",
    "2, move-wait, move-wait, wait;wait"
  })
  void a_double_click_is_one_move_except_on_wait(
      int puzzle, String button, String next, String moves) {
    try (Browser page = open("?puzzle=" + puzzle + "&moves=give n0")) {
      page.one("#" + button).click();
      page.run(
          "arguments[0].dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 2 }))",
          page.one("#" + next));
      assertThat(movesIn(page)).isEqualTo("give n0;" + moves);
      assertThat(page.run("return ignored.hidden")).isEqualTo(moves.equals("wait;wait"));
    }
  }

  @Test
  void back_does_not_redo_a_move_that_was_undone() {
    try (Browser page = open("?puzzle=2&moves=give n0")) {
      for (String button :
          List.of("move-cut-n0-n1", "move-wait", "move-end", "against-3b", "undo", "undo")) {
        page.one("#" + button).click();
      }
      assertThat(movesIn(page)).isEqualTo("give n0;cut n0-n1");
      page.back();
      page.waitUntil("return document.querySelectorAll('#flight li').length === 2");
      assertThat(movesIn(page)).isEqualTo("give n0");
      page.one("#undo").click();
      assertThat(page.count("#flight li")).isZero();
    }
  }

  @Test
  void the_latest_request_wins_even_if_an_earlier_answer_comes_after_it() {
    try (Browser page = open("?puzzle=1")) {
      page.one("#move-give-n0").click();
      page.one("#move-drop-n0-n1").click();
      page.run(
          """
          const fetch = window.fetch;
          window.fetch = async (address) => {
            window.fetch = fetch;
            const data = await (await fetch(address)).json();
            return { ok: true, json: () => new Promise((resolve) => (window.release = () => resolve(data))) };
          };
          history.back()\
          """);
      page.waitUntil("return window.release !== undefined");
      page.runAsync("history.back()");
      page.waitUntil("return document.querySelectorAll('#flight li').length === 0");
      page.runAsync("release(); await new Promise(requestAnimationFrame)");
      assertThat(page.count("#flight li")).isZero();
    }
  }

  @Test
  void a_long_game_stays_short_and_each_message_and_entry_can_be_reached() throws Exception {
    try (Browser page = open("?moves=" + FIVE_VALUES + ";wait".repeat(35))) {
      assertThat(page.count(".events > ol > li")).isLessThan(130);
      assertThat(page.texts(".is-omitted"))
          .anyMatch(it -> it.contains("10 events repeat earlier ones"));
      assertThat(page.texts("#flight h3")).containsExactly("Messages in flight: 360");
      assertThat(page.count("#move-drop-n1-n2\\.72")).isEqualTo(1);
      while (page.count("#more") > 0) {
        page.one("#more").click();
      }
      assertThat(page.count("#flight button.drop")).isEqualTo(360);
    }
    try (Browser page = open("?moves=" + "give n0;".repeat(5))) {
      assertThat(page.texts(".field.changed span"))
          .anyMatch(it -> it.contains("105") && it.length() > 150 && !it.contains("…"));
      assertThat(page.texts(".field.changed small"))
          .anyMatch(it -> it.matches("unacked gains .*105.*"));
      AccessibilityTest.assertAccessible(page);
    }
  }

  @Test
  void the_prompt_suggests_a_wait_if_only_a_timer_can_act() {
    try (Browser page = open("?puzzle=5&moves=give n0")) {
      assertThat(page.one(".prompt strong").getText()).contains("a timer is set. Wait");
    }
    try (Browser page = open("?puzzle=1&moves=give n0;deliver all")) {
      assertThat(page.one(".prompt strong").getText()).contains("end the game");
    }
  }

  @Test
  void on_a_phone_the_nodes_stay_in_view() {
    try (Browser page = open("?puzzle=1&moves=give n0")) {
      assertThat(page.one(".summary").isDisplayed()).isFalse();
      page.size(400, 600);
      assertThat(page.one("#flight").getRect().y).isLessThan(page.one("#move-end").getRect().y);
      page.one("#move-deliver-n0-n2").click();
      assertThat(page.texts(".summary span")).contains("n1 []", "n2 [101]");
      assertThat(
              page.run(
                  "return scrollY > 0 && arguments[0].getBoundingClientRect().top === 0",
                  page.one(".summary")))
          .isEqualTo(true);
    }
  }

  @Test
  void an_exception_stands_out_with_its_text_and_a_win_leads_to_learn(@TempDir Path directory)
      throws Exception {
    String source =
        Files.readString(Programs.HOME.resolve("docs/mistakes/3c-three-tries/BroadcastNode.java"));
    Files.writeString(
        Files.createDirectory(directory.resolve("mine")).resolve("BroadcastNode.java"),
        source.replace(
            "if (!node.peers()",
            "java.util.Objects.requireNonNull(null, \"no room\"); if (!node.peers()"));
    try (PlayServer free = freeGame("mine", directory);
        Browser page = Browser.open(free.address() + "?moves=give n0;end")) {
      assertThat(page.one(".ending .problem").getText())
          .matches("n0's handler threw NullPointerException \\(no room\\) at .*");
      assertThat(page.one("#remark code").getText()).matches(".*glomers learn .*mine");
    }
  }

  @Test
  void after_the_server_has_stopped_the_advice_names_the_puzzle() {
    try (Browser page = open("?puzzle=3")) {
      page.run("window.fetch = () => Promise.reject(new TypeError())");
      page.one("#move-give-n0").click();
      assertThat(page.one("#errors").getText()).endsWith("glomers play --puzzle 3");
    }
  }

  @Test
  void the_game_goes_on_if_the_storage_and_the_history_throw() {
    try (Browser page = open("?puzzle=1&moves=give n0;drop n0-n1")) {
      page.run("Object.defineProperty(window, 'sessionStorage', { get() { throw new Error(); } })");
      page.one("#move-end").click();
      assertThat(page.one("#puzzle-1").getText()).startsWith("✓");
      page.run("history.pushState = () => { throw new Error(); }");
      page.one("#next").click();
      assertThat(page.one("#heading").getText()).startsWith("Puzzle 2");
      assertThat(page.one("#errors").getText()).isEmpty();
    }
  }

  @Test
  void the_page_works_in_a_frame_and_by_an_invitation() {
    try (Browser page = Browser.open(server.invitation("?puzzle=8"))) {
      assertThat(page.one("#heading").getText()).startsWith("Puzzle 8");
      page.run(
          "document.body.append(Object.assign(document.createElement('iframe'), { src: '?puzzle=2' }))");
      page.waitUntil("return frames[0].document.querySelector('#heading') !== null");
    }
  }

  private static Object movesIn(Browser page) {
    return page.run("return new URLSearchParams(location.search).get('moves')");
  }

  private static Browser open(String query) {
    return Browser.open(server.address() + query);
  }

  private static PlayServer freeGame(String word, Path directory) throws Exception {
    return PlayServer.start(
        Optional.of(
            Opponent.of(new ProgramWord(word, directory).program(), List.of(), Rules.FREE)));
  }
}
