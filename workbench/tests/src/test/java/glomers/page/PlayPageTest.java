package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.ProgramWord;
import glomers.workbench.console.Programs;
import glomers.workbench.game.Rules;
import glomers.workbench.play.Opponent;
import glomers.workbench.play.PlayServer;
import glomers.workbench.scenario.Topology;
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
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.WebElement;

@Tag("slow")
class PlayPageTest {
  private static PlayServer server;

  @TempDir private Path directory;

  @BeforeAll
  static void serve() throws Exception {
    server = PlayServer.start(Optional.empty());
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void a_puzzle_is_lost_and_then_won_by_clicks_and_leads_to_the_next() {
    try (Browser page = Browser.open(server.address())) {
      click(page, "give n0");
      assertThat(page.texts(".chip")).containsExactly("has 101", "lacks 101", "lacks 101");
      assertThat(page.texts(".field.changed"))
          .singleElement()
          .asString()
          .startsWith("values = [101]");
      assertThat(page.texts(".sender"))
          .singleElement()
          .asString()
          .contains("node.send(peer", "n0 → n1, n0 → n2");
      click(page, "end");
      assertThat(page.one(".ending").getText())
          .contains(
              "You have not won.",
              "n1 got 101 from n0, in a message that was still in flight",
              "Show a hint");
      click(page, "Undo end");
      click(page, "drop n0-n1");
      click(page, "end");
      assertThat(page.one(".ending").getText()).contains("You win.", "so it is lost", "chapter 5");
      assertThat(page.texts(".outcome strong")).containsExactly("You win.", "You have not won.");
      assertThat(page.count("#other .wire.lost-message")).isEqualTo(1);
      assertThat(page.count("#other .wire.arrived")).isEqualTo(4);
      assertThat(page.one("#other-code .source").isDisplayed()).isFalse();
      page.one("#own .is-send .line-link").click();
      assertThat(page.one("#own .is-send .quoted").getText()).startsWith("node.peers().forEach(");
      page.one("#next").click();
      assertThat(page.one("#heading").getText()).startsWith("Puzzle 2");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void the_ending_announces_the_cure_only_while_the_cure_is_shown() {
    String moves = "cut n0-n1;give n0;wait long;end";
    try (Browser page = Browser.open(server.address() + "?puzzle=2&moves=" + moves)) {
      assertThat(page.one(".lesson").getText()).contains("the cure faces your moves");
      page.one("#against-3b").click();
      assertThat(page.one(".lesson").getText()).doesNotContain("the cure faces your moves");
    }
  }

  @Test
  void after_a_long_game_the_cause_is_on_the_first_screen_and_the_rest_in_folds() throws Exception {
    String moves =
        "give n1;deliver all;deliver all;"
            + "cut n1-n2;heal n1-n2;".repeat(17)
            + "give n0;cut n0-n1;wait long;end";
    try (PlayServer free = freeGame("docs/mistakes/3c-three-tries", 3);
        Browser page = Browser.open(free.address() + "?moves=" + moves)) {
      assertThat(page.one("#tries").getText()).startsWith("3 messages to n1 contained 102");
      Rectangle cause = page.one("#cause").getRect();
      assertThat(cause.y + cause.height - page.one("#heading").getRect().y)
          .isLessThanOrEqualTo(720);
      assertThat(page.one("#own").isDisplayed()).isFalse();
      AccessibilityTest.assertAccessible(page);

      page.one("#whole-game > summary").click();
      assertThat(page.one("#own").isDisplayed()).isTrue();
    }
  }

  @Test
  void the_fold_with_the_try_that_only_the_other_program_makes_is_open() throws Exception {
    String moves = "give n0;deliver n0-n2;deliver n2-n0;" + "drop n0-n1;wait;".repeat(3) + "end";
    try (PlayServer free = freeGame("docs/mistakes/3c-three-tries", 3);
        Browser page = Browser.open(free.address() + "?against=3c-flood&moves=" + moves)) {
      assertThat(page.one("#other details[open]").getText())
          .contains("1.500 s", "sends broadcast 101 to n1");
    }
  }

  @Test
  void only_the_author_of_a_program_is_told_to_change_it() throws Exception {
    try (PlayServer free = freeGame("3c-flood", 3);
        Browser page =
            Browser.open(free.address() + "?moves=give n0;deliver all;deliver all;crash n1;end")) {
      assertThat(page.one(".ending").getText())
          .contains("You win.")
          .doesNotContain("Change the program");
    }
  }

  @Test
  void one_click_plays_the_same_moves_against_another_program() {
    try (Browser page = Browser.open(server.address() + "?puzzle=4&moves=give n0;drop n0-n1;end")) {
      page.one("#against-3b").click();
      assertThat(page.texts(".outcome strong")).containsExactly("You have not won.", "You win.");
    }
  }

  @Test
  void the_keyboard_keeps_its_place_and_back_is_undo() {
    try (Browser page = Browser.open(server.address())) {
      page.one("#move-give-n0").sendKeys(Keys.ENTER);
      assertThat(focused(page).getText()).isEqualTo("give n0");
      for (int tabs = 0; tabs < 20 && !focused(page).getText().equals("drop n0-n2"); tabs++) {
        focused(page).sendKeys(Keys.TAB);
      }
      focused(page).sendKeys(Keys.SPACE);
      assertThat(focused(page).getDomAttribute("id")).isEqualTo("flight");
      assertThat(page.count("#flight li")).isEqualTo(1);
      page.back();
      page.waitUntil("return document.querySelectorAll('#flight li').length === 2");
    }
  }

  @Test
  void a_move_keeps_the_scroll_position_even_if_the_page_gets_shorter() {
    try (Browser page =
        Browser.open(server.address() + "?puzzle=4&moves=give n0" + ";wait".repeat(25))) {
      for (String move : List.of("#move-drop-n0-n1", "#move-deliver-n0-n2", "#undo", "#restart")) {
        Object before = page.run("scrollTo(0, 1200); return scrollY");
        page.run("document.querySelector(arguments[0]).click()", move);
        assertThat(page.run("return scrollY")).as(move).isEqualTo(before).isEqualTo(1200L);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "?puzzle=4&moves=give n0;fly;cut n0-n1;wait;deliver n0-n2",
        "?puzzle=6&moves=give n0;drop n0-n1;crash n0;end",
        "?puzzle=5&moves=give n0;wait;give n0;end",
        "?puzzle=3&moves=give n0;end"
      })
  void the_page_is_accessible_and_fits_a_phone(String query) throws Exception {
    try (Browser page = Browser.open(server.address() + query)) {
      AccessibilityTest.assertAccessible(page);
      page.size(400, 800);
      assertThat(page.run("return document.documentElement.scrollWidth <= innerWidth"))
          .isEqualTo(true);
    }
  }

  @Test
  void markup_in_a_program_and_in_its_output_stays_text() throws Exception {
    String source =
        Files.readString(Programs.HOME.resolve("docs/mistakes/3c-three-tries/BroadcastNode.java"));
    String markup = "</script><b id=mine>";
    Files.writeString(
        directory.resolve("BroadcastNode.java"),
        source.replace("values.add(value);", "node.log(\"" + markup + "\");"));
    Opponent own = Opponent.of(new ProgramWord(".", directory).program(), List.of(), Rules.FREE);
    try (PlayServer free = PlayServer.start(Optional.of(own));
        Browser page = Browser.open(free.address() + "?moves=give n0")) {
      assertThat(page.one(".events").getText()).contains(markup);
      assertThat(page.one(".source").getText()).contains(markup);
      assertThat(page.count("#mine")).isZero();
    }
  }

  @Test
  void a_player_who_gives_up_is_shown_a_win_or_told_what_was_covered() throws Exception {
    try (PlayServer free = freeGame("docs/mistakes/3c-three-tries", 2);
        Browser page = Browser.open(free.address())) {
      assertThat(page.texts(".lane-names span")).containsExactly("n0", "n1");
      assertThat(page.texts("button.cut")).containsExactly("cut n0-n1");
      page.one("#search").click();
      page.waitUntil("return document.querySelector('#show-found') !== null");
      assertThat(page.one("#found").getText()).contains("the shortest has 3 moves");
      AccessibilityTest.assertAccessible(page);
      page.one("#show-found").click();
      assertThat(page.one(".ending").getText())
          .contains("give n0; cut n0-n1; wait long; end", "You win.");
    }
    try (PlayServer free = freeGame("3c", 1);
        Browser page = Browser.open(free.address() + "?moves=give n0;wait long;end")) {
      page.one("#search").click();
      page.waitUntil("return document.querySelector('#found').textContent.includes('no win')");
      assertThat(page.one("#found").getText()).contains("up to 5 moves on 1 node");
      assertThat(page.count("#show-found")).isZero();
      assertThat(page.complaints()).isEmpty();
    }
  }

  static PlayServer freeGame(String word, int nodes) throws Exception {
    NamedProgram program = new ProgramWord(word, Programs.HOME).program();
    return PlayServer.start(
        Optional.of(Opponent.of(program, List.of(), Rules.free(nodes, Topology.GRID))));
  }

  /** Also takes the README's picture, which differs with the machine's fonts. */
  @Test
  void the_diagram_draws_what_is_lost_and_what_is_in_flight() throws Exception {
    try (PlayServer fresh = PlayServer.start(Optional.empty());
        Browser page =
            Browser.open(
                fresh.address() + "?puzzle=2&moves=give n0;cut n0-n1;deliver n0-n2;wait")) {
      assertThat(page.count(".wire.lost-message")).isEqualTo(2);
      assertThat(page.count(".wire.flying")).isEqualTo(page.count("#flight li")).isEqualTo(2);
      page.run(
          "document.querySelector('.code').remove(); document.querySelector('main').style.paddingBottom = '8px'");
      Files.write(Path.of("target/play.png"), page.one("main").getScreenshotAs(OutputType.BYTES));
    }
  }

  private static void click(Browser page, String text) {
    page.all("button").stream()
        .filter(it -> it.getText().equals(text))
        .findFirst()
        .orElseThrow()
        .click();
  }

  private static WebElement focused(Browser page) {
    return (WebElement) page.run("return document.activeElement");
  }
}
