package glomers.workbench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.Source;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
class ServedGameTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"play,--moves,give n0; end", "simulate,--exhaustive"})
  void open_serves_the_game_in_its_own_cluster(String command) throws Exception {
    Path mine = Files.createDirectory(directory.resolve("mine"));
    Files.writeString(mine.resolve("Mine.java"), Source.program("", ""));
    String[] words = (command + ",mine,--node-count,2,--open").split(",", -1);
    Path pipe = CommandLineRun.pipeIn(directory);
    String browser = "echo %s > '" + pipe + "'";
    Process process =
        CommandLineRun.process(directory, Map.of("BROWSER", browser), List.of(), words).start();
    try {
      String page =
          process
              .inputReader(UTF_8)
              .lines()
              .filter(it -> it.startsWith("http"))
              .findFirst()
              .orElseThrow();

      String secret = URI.create(page).getPath();
      assertThat(Files.readString(pipe)).startsWith("http://127.0.0.1:").doesNotContain(secret);
      JsonNode data = get(page.replace("/?", "/game?"));

      assertThat(data.get("moves").toString()).isEqualTo("[\"give n0\",\"end\"]");
      assertThat(data.at("/games/0/position/nodes")).hasSize(2);
      assertThat(data.at("/games/0/headline").asString()).isEqualTo("You win.");
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private static JsonNode get(String address) throws Exception {
    try (InputStream in =
        URI.create(address).toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
      return JsonMapper.shared().readTree(in);
    }
  }
}
