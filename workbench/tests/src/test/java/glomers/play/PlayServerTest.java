package glomers.play;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.ProgramWord;
import glomers.workbench.console.Programs;
import glomers.workbench.game.Rules;
import glomers.workbench.play.Opponent;
import glomers.workbench.play.PlayServer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class PlayServerTest {
  private static final String RESULT = "/games/0/position/verdict/result";

  @TempDir private Path directory;

  @Test
  void a_request_needs_the_secret_and_a_loopback_name() throws Exception {
    try (ServedGame game = puzzles();
        ServedGame other = puzzles()) {
      assertThat(game.server().address()).matches("http://127\\.0\\.0\\.1:\\d+/[0-9a-f]{32}/");
      for (String host : List.of("localhost", "127.0.0.1:9", "[::1]:80")) {
        assertThat(game.get(game.root(), host))
            .startsWith("HTTP/1.1 200")
            .containsIgnoringCase("Content-Security-Policy: default-src 'self'");
      }
      for (String host : List.of("example.org", "localhost.example.org", "")) {
        assertThat(game.get(game.root(), host)).startsWith("HTTP/1.1 403");
      }
      for (String path :
          List.of("/", "/game", "/play.js", other.root(), game.root().substring(0, 20))) {
        assertThat(game.get(path, "localhost"))
            .startsWith("HTTP/1.1 403")
            .doesNotContain(game.root());
      }
    }
  }

  @Test
  void an_invitation_leads_to_the_page_only_once() throws Exception {
    try (ServedGame game = puzzles()) {
      String path = URI.create(game.server().invitation("?puzzle=2")).getPath();
      assertThat(game.get(path, "example.org")).startsWith("HTTP/1.1 403");
      assertThat(game.get(path, "localhost"))
          .startsWith("HTTP/1.1 303")
          .contains(game.root() + "?puzzle=2");
      assertThat(game.get(path, "localhost"))
          .startsWith("HTTP/1.1 403")
          .doesNotContain(game.root());
    }
  }

  @Test
  void a_request_can_name_no_other_file_and_no_other_program() throws Exception {
    try (ServedGame game = puzzles()) {
      for (String name :
          List.of("puzzles.json", "../pom.xml", "%2e%2e/page/run.js", "PlayServer.class")) {
        assertThat(game.get(game.root() + name, "localhost")).startsWith("HTTP/1.1 404");
      }
      JsonNode data = game.play("end", "&against=docs/mistakes/3b-echo");
      assertThat(data.get("games")).hasSize(1);
      assertThat(data.get("errors").toString())
          .contains("is not one of the programs that this page offers");
    }
  }

  @Test
  void a_wrong_word_in_the_address_is_named_and_the_game_goes_on() throws Exception {
    try (ServedGame game = puzzles()) {
      JsonNode data = game.play("give n0; fly; drop n0-n1; end", "&puzzle=99");
      assertThat(data.get("errors").toString())
          .contains("'fly' is not a move", "There is no puzzle '99'");
      assertThat(data.at(RESULT).asString()).isEqualTo("WON");
    }
  }

  @Test
  void the_same_moves_are_played_against_each_save_that_compiles() throws Exception {
    String wrong =
        Files.readString(Programs.HOME.resolve("docs/mistakes/3c-three-tries/BroadcastNode.java"));
    Path file = Files.writeString(directory.resolve("BroadcastNode.java"), wrong);
    Opponent own = Opponent.of(new ProgramWord(".", directory).program(), List.of(), Rules.FREE);
    try (ServedGame game = new ServedGame(PlayServer.start(Optional.of(own)))) {
      String moves = "give n0; cut n0-n1; wait; wait; end";
      Files.writeString(file, wrong.replace("tries < 3", "tries <"));
      for (int reload = 0; reload < 2; reload++) {
        JsonNode broken = game.play(moves, "");
        assertThat(broken.at("/games/0/problem").asString())
            .contains("does not compile", "BroadcastNode.java:52");
        assertThat(broken.at(RESULT).asString()).isEqualTo("WON");
      }
      Files.writeString(file, wrong.replace(" && tries < 3", ""));
      JsonNode mended = game.play(moves, "");
      assertThat(mended.at("/games/0/problem").isNull()).isTrue();
      assertThat(mended.at(RESULT).asString()).isEqualTo("NOT_WON");
    }
  }

  private static ServedGame puzzles() throws Exception {
    return new ServedGame(PlayServer.start(Optional.empty()));
  }
}
