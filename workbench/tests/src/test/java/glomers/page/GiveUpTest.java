package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.Programs;
import glomers.workbench.play.PlayServer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search that a player starts by giving up. */
@Tag("slow")
class GiveUpTest {
  @Test
  void a_result_belongs_to_one_version_and_a_broken_version_is_not_searched(@TempDir Path directory)
      throws Exception {
    String source =
        Files.readString(Programs.HOME.resolve("docs/mistakes/3c-three-tries/BroadcastNode.java"));
    Path file = Files.writeString(directory.resolve("BroadcastNode.java"), source);
    try (PlayServer server = PlayPageTest.freeGame(directory.toString(), 2);
        Browser page = Browser.open(server.address())) {
      search(page, "There is a win");

      Files.writeString(file, source.replace(" && tries < 3", ""));
      page.one("#move-give-n0").click();
      assertThat(page.texts("#found")).containsExactly("");

      Files.writeString(file, source.replace("values.add(value);", "values.ad(value);"));
      search(page, "cannot find symbol");
      assertThat(page.texts("#found").get(0)).doesNotContain("There is a win");
    }
  }

  @Test
  void a_save_during_the_search_ends_it(@TempDir Path directory) throws Exception {
    String source =
        Files.readString(Programs.HOME.resolve("docs/mistakes/3c-three-tries/BroadcastNode.java"));
    Path file =
        Files.writeString(
            directory.resolve("BroadcastNode.java"), source.replace(" && tries < 3", ""));
    try (PlayServer server = PlayPageTest.freeGame(directory.toString(), 3);
        Browser page = Browser.open(server.address())) {
      search(page, "% of the games");

      Files.writeString(file, source);

      page.waitUntil("return document.getElementById('stop') === null");
      assertThat(page.one("#found").getText()).startsWith("The program has changed");
    }
  }

  @Test
  void a_search_that_gives_up_says_that_first_and_then_why() throws Exception {
    try (PlayServer server = PlayPageTest.freeGame("docs/mistakes/3b-echo", 3);
        Browser page = Browser.open(server.address())) {
      search(page, "Show a game");

      assertThat(page.one("#found").getText())
          .startsWith("The search could not finish.")
          .contains("Messages kept causing");
    }
  }

  @Test
  void a_search_shows_its_progress_and_ends_on_request_or_when_another_begins() throws Exception {
    try (PlayServer server = PlayPageTest.freeGame("crash-disk", 3);
        Browser page = Browser.open(server.address())) {
      search(page, "% of the games");
      page.one("#stop").click();
      assertThat(page.one("#found").getText()).isEqualTo("You have stopped the search.");

      search(page, "% of the games");
      page.runAsync("await (await fetch('search')).body.cancel()");
      page.waitUntil("return found.textContent.includes('another one has begun')");
    }
  }

  private static void search(Browser page, String awaited) {
    page.one("#search").click();
    page.waitUntil(
        "return document.getElementById('found').textContent.includes('" + awaited + "')");
  }
}
