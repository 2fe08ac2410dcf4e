package glomers.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.cli.Glomers;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code commands.txt} lists exit statuses and keys that scripts use, and what commands make of
 * files that earlier versions wrote.
 */
class CommandLineTest {
  private static final JsonMapper JSON = JsonMapper.shared();

  @TempDir private static Path directory;

  /** A command of the list, and the lines below it. */
  record Command(int status, String words, List<String> output) {
    @Override
    public String toString() {
      return words;
    }
  }

  static List<Command> commands() throws Exception {
    List<Command> commands = new ArrayList<>();
    for (String line : Promises.lines("commands.txt")) {
      if (line.startsWith("  ")) {
        commands.get(commands.size() - 1).output.add(line.strip());
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        String[] words = line.split(" ", 2);
        commands.add(new Command(Integer.parseInt(words[0]), words[1], new ArrayList<>()));
      }
    }
    return commands;
  }

  @BeforeAll
  static void copy_the_files() throws Exception {
    Promises.copyFiles(directory);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void a_command_gives_what_users_rely_on(Command command) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int status = Glomers.run(directory, out, err, command.words.split(" "));
    assertThat(status).as("exit status. %s\n%s", Promises.KEEP, err).isEqualTo(command.status);
    if (!command.output.isEmpty()) {
      JsonNode json = JSON.readTree(out.toByteArray());
      assertThat(command.output.stream().flatMap(line -> missing(json, line)))
          .as(Promises.KEEP)
          .isEmpty();
    }
  }

  private static Stream<String> missing(JsonNode json, String line) {
    List<String> words = List.of(line.split(" "));
    String path = words.get(0);
    JsonNode place = path.equals("/") ? json : json.at(path);
    if (words.get(1).equals("=")) {
      return Stream.of(line).filter(value -> !place.toString().equals(words.get(2)));
    }
    return words.stream().skip(1).filter(key -> !place.has(key)).map(key -> path + " " + key);
  }
}
