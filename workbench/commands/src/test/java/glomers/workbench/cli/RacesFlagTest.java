package glomers.workbench.cli;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("golden")
class RacesFlagTest {
  private static final String MAP = "unacked = new HashMap<>()";

  private static final String REMARK = "the concurrency checks are incomplete because n";

  @TempDir private Path directory;
  private Path file;
  private String source;

  @BeforeEach
  void copy_the_program() throws IOException {
    file = Files.createDirectory(directory.resolve("mine")).resolve("BroadcastNode.java");
    source = Files.readString(Path.of("../tutor/src/test/resources/races/BroadcastNode.java"));
    Files.writeString(file, source);
  }

  @Test
  void a_missing_lock_is_shown_with_its_lines_and_nothing_is_stored() throws Exception {
    CommandLineRun run = races("--program", "mine");
    assertGolden("missing-lock", run.out());
    assertThat(run.status()).isEqualTo(1);
    assertThat(directory.resolve("store")).doesNotExist();
  }

  @Test
  void json_has_the_same() throws Exception {
    CommandLineRun run = races("--program", "mine", "--json");
    assertThat(run.out())
        .startsWith("{\n  \"valid?\" : false,\n  \"races\" : [ {\n    \"text\" : \"`unacked`, a ")
        .contains("\"source\" : [ \"BroadcastNode.java:50  unacked.put(value, targets);\", ")
        .contains("\"interleavings\" : [ {\n    \"text\" : \"two threads use one HashMap");
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void it_says_so_if_it_finds_nothing() throws Exception {
    replace(MAP, "unacked = new ConcurrentHashMap<>()");
    replace("targets = new HashSet<>(", "targets = new CopyOnWriteArraySet<>(");
    replace("concurrent.ConcurrentHashMap;", "concurrent.*;");
    CommandLineRun run = races("--program", "mine");
    assertThat(run.out())
        .isEqualTo(
            "mine: no data races were found, and the program worked in every interleaving that was"
                + " tried\n");
    assertThat(run.status()).isZero();
  }

  @Tag("slow")
  @Test
  void a_program_that_does_not_end_is_not_called_right() throws Exception {
    replace("unacked.put(", "while (value > 0) { }\nunacked.put(");
    assertUnknown();
  }

  @Test
  void a_program_whose_handler_throws_is_not_called_right() throws Exception {
    replace("if (values.add(value))", "if (value / 0 == 1)");
    assertUnknown();
  }

  @Test
  void a_program_that_fails_is_not_called_right() throws Exception {
    replace("unacked.put(", "if (value > 0) { throw new InternalError(); }\nunacked.put(");
    assertUnknown();
  }

  @Test
  void a_correct_program_whose_callback_throws_if_a_message_is_lost_is_unknown() throws Exception {
    String program = Path.of("src/test/resources/cases/rpc-3b").toAbsolutePath().toString();
    CommandLineRun run = races("--program", program, "--json");
    assertThat(run.out()).contains("\"valid?\" : \"unknown\"", "\"remarks\" : [ \"" + REMARK);
    assertThat(run.status()).isEqualTo(2);
  }

  @Test
  void a_race_counts_even_if_the_check_was_not_complete() throws Exception {
    replace(
        "unacked.put(value, targets);",
        "unacked.put(value, targets); node.runLater(Duration.ZERO, () -> List.of().get(0));");
    CommandLineRun run = races("--program", "mine");
    assertThat(run.out()).contains("mine: 1 race", "mine: " + REMARK);
    assertThat(run.status()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mine.jar  | --program: mine.jar is a file: specify the directory that contains the program's source
          python    | --program: there is no Java source in python/src/main/java or directly in
          none      | --program: none does not exist
          """)
  void what_has_no_java_source_is_refused(String program, String message) throws Exception {
    Files.createFile(directory.resolve("mine.jar"));
    Files.createFile(Files.createDirectory(directory.resolve("python")).resolve("node.py"));
    assertRefused(message, "--program", program);
  }

  @Test
  void other_flags_are_refused() throws Exception {
    assertRefused("specify a program to test: a directory with Java source");
    assertRefused("--seed can't be used with --races, ", "--program", "mine", "--seed", "1");
    assertRefused("--program can't be used with '3a'", "3a", "--program", "mine");
  }

  private void assertUnknown() throws Exception {
    CommandLineRun run = races("--program", "mine");
    assertThat(run.out()).startsWith("mine: " + REMARK).doesNotContain("no data races");
    assertThat(run.err()).isEmpty();
    assertThat(run.status()).isEqualTo(2);
  }

  private void assertRefused(String message, String... words) throws Exception {
    CommandLineRun run = races(words);
    assertThat(run.err()).startsWith("glomers: " + message).doesNotContain("\tat ");
    assertThat(run.out()).isEmpty();
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
  }

  private void replace(String old, String by) throws IOException {
    assertThat(source).contains(old);
    source = source.replace(old, by);
    Files.writeString(file, source);
  }

  private CommandLineRun races(String... words) throws Exception {
    String[] all = new String[words.length + 2];
    all[0] = "simulate";
    System.arraycopy(words, 0, all, 1, words.length);
    all[words.length + 1] = "--races";
    return CommandLineRun.of(directory, all);
  }
}
