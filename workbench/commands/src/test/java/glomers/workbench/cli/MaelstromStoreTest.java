package glomers.workbench.cli;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.text.Directories;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.fressian.FressianWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code analyze} on whole stores of the real Maelstrom. Their README says where they are from. */
@Tag("golden")
class MaelstromStoreTest {
  static final Path LOST = Path.of("../../docs/stores/3b-partition").toAbsolutePath().normalize();
  private static final Path STORES = Path.of("src/test/resources/journals");

  @TempDir private Path directory;

  @Test
  void a_loss_is_explained_with_its_nodes_its_message_and_its_partition() throws Exception {
    copy(LOST, run());
    CommandLineRun run = CommandLineRun.of(directory, "analyze", "run");
    assertGolden("partition", run.out());
    assertThat(run.status()).isEqualTo(1);
    Path page = directory.resolve(run.out().replaceFirst("(?s).*report +(\\S+).*", "$1"));
    assertThat(page).content(UTF_8).contains("\"messages\":{").doesNotContain("\"seed\"");
    assertThat(page.resolveSibling("messages.svg")).content(UTF_8).contains("partition 1");
  }

  @Test
  void a_write_error_suggests_skipping_the_report_only_if_one_was_wanted() throws Exception {
    copy(LOST, run());
    Files.createFile(directory.resolve("file"));
    assertThat(CommandLineRun.of(directory, "analyze", "run", "--store", "file/store").err())
        .contains("To skip the report, use `analyze --no-report`.");
    List<String> unwritable = List.of("-Djava.io.tmpdir=file");
    CommandLineRun run =
        CommandLineRun.ofProcess(directory, Map.of(), unwritable, "analyze", "run", "--no-report");
    assertThat(run.err()).contains("can't create a temporary file").doesNotContain("--no-report");
  }

  @Test
  void a_value_that_nobody_sent_to_a_node_is_not_blamed_on_the_network() throws Exception {
    assertGolden("never-sent", analyze("practice").out());
    assertThat(directory.resolve("store")).doesNotExist();
  }

  @Test
  void the_counts_are_maelstroms_and_partitions_explain_every_missing_receipt() throws Exception {
    JsonNode results = new JsonMapper().readTree(analyze("3c-partition", "--json").out());
    assertThat(results.at("/net/servers/send-count").asLong()).isEqualTo(613);
    assertThat(results.at("/net/servers/recv-count").asLong()).isEqualTo(332);
    assertThat(results.at("/net/clients/recv-count").asLong()).isEqualTo(172);
    assertThat(results.at("/nemesis/cut-messages").asLong()).isEqualTo(281);
    assertThat(results.path("valid?").asBoolean()).isTrue();
    assertThat(results.path("findings")).isEmpty();
  }

  @Tag("slow")
  @Test
  void a_run_of_25_nodes_is_counted() throws Exception {
    CommandLineRun run = analyze("3d", "--strict");
    assertThat(run.out()).contains("  messages      30166 between nodes");
    assertThat(run.status()).isZero();
  }

  @Test
  void a_run_that_is_valid_by_luck_gets_a_finding_which_fails_the_command() throws Exception {
    CommandLineRun run = analyze("first-peer-only");
    assertGolden("valid-by-luck", run.out());
    assertThat(run.out()).contains("  finding       not-everywhere, on n1, n2, n3, n4\n");
    assertThat(run.status()).isOne();
    Directories.delete(run().resolve("net-journal"));
    assertGolden("valid-by-luck-without-journal", again().out());
  }

  @Test
  void the_page_of_a_strict_verdict_names_the_flag_instead_of_maelstrom() throws Exception {
    store("first-peer-only", run());
    String out = CommandLineRun.of(directory, "analyze", "--strict", "run").out();
    String page = out.replaceFirst("(?s).*(store/analyzed/\\S+).*", "$1");
    assertThat(Files.readString(directory.resolve(page)))
        .contains("with --strict: ", " analyze --strict ")
        .doesNotContain("under Maelstrom: ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"malformed-reply", "dead-node", "error-text"})
  void a_run_that_crashed_is_invalid_and_says_why(String store) throws Exception {
    CommandLineRun run = analyze(store);
    assertGolden(store, run.out());
    assertThat(run.status()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "missing, net-journal does not exist",
    "empty, net-journal has no init message",
    "cut, net-journal/12.fressian ends in the middle of an event",
    "one file less, Maelstrom's message log (net-journal) is incomplete or damaged near entry",
    "another run, net-journal does not match the operations in this history",
    "another clock, net-journal does not match the operations in this history",
    "text, 12.fressian is not a valid Maelstrom journal",
    "huge list, 12.fressian is not a valid Maelstrom journal",
    "deep nesting, 12.fressian is not a valid Maelstrom journal",
    "references to references, 12.fressian is not a valid Maelstrom journal"
  })
  void a_bad_journal_costs_only_the_messages(String damage, String why) throws Exception {
    copy(LOST, run());
    damage(damage, run().resolve("net-journal"));
    CommandLineRun run = again();
    assertThat(run.out().lines().filter(line -> line.contains("net-journal")))
        .singleElement()
        .asString()
        .startsWith("  no-messages   messages can't be shown: ")
        .contains(why);
    assertThat(run.out()).contains("19 lost", "client process 2");
    assertThat(run.err()).isEmpty();
    assertThat(run.status()).isEqualTo(1);
  }

  private void damage(String damage, Path journal) throws IOException {
    Path file = journal.resolve("12.fressian");
    Path history = journal.resolveSibling("history.edn");
    switch (damage) {
      case "missing" -> Directories.delete(journal);
      case "empty" -> {
        Directories.delete(journal);
        Files.createDirectory(journal);
      }
      case "cut" -> Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 2540));
      case "one file less" -> Files.delete(file);
      case "another run" -> {
        Directories.delete(journal);
        copy(store("3c-partition", directory.resolve("other")).resolve("net-journal"), journal);
      }
      case "another clock" ->
          Files.writeString(history, Files.readString(history).replaceAll("(:time \\d+)", "$10"));
      case "text" -> Files.writeString(file, "hello");
      case "huge list" -> Files.write(file, HexFormat.of().parseHex("ecf8000000007fffffff"));
      case "deep nesting" -> Files.write(file, HexFormat.of().parseHex("e5".repeat(200_000)));
      default -> Files.write(file, doubling());
    }
  }

  /** An event with 2 to the power of 30 numbers: each list refers twice to the one before it. */
  private static byte[] doubling() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    FressianWriter out = new FressianWriter(bytes);
    out.writeTag("ev", 4).writeInt(0).writeInt(0).writeString("send");
    out.writeTag("msg", 4).writeInt(0).writeString("n0").writeString("n1").writeTag("map", 1);
    StringBuilder body = new StringBuilder("e6db61" + "ed" + "cd01"); // {"a": [1, ...
    for (int i = 0; i < 30; i++) {
      body.append("cde6").append("%02x".formatted(0x80 + i).repeat(2));
    }
    bytes.write(HexFormat.of().parseHex(body + "fd"));
    return bytes.toByteArray();
  }

  private Path run() {
    return directory.resolve("run");
  }

  private CommandLineRun analyze(String name, String... flags) throws Exception {
    store(name, run());
    return again(flags);
  }

  private CommandLineRun again(String... flags) throws Exception {
    Stream<String> words =
        Stream.concat(Stream.of("analyze", "run", "--no-report"), Stream.of(flags));
    return CommandLineRun.of(directory, words.toArray(String[]::new));
  }

  static Path store(String name, Path to) throws IOException {
    if (Files.isDirectory(STORES.resolve(name))) {
      return copy(STORES.resolve(name), to);
    }
    try (FileSystem archive = FileSystems.newFileSystem(STORES.resolve(name + ".zip"))) {
      return copy(archive.getPath("/"), to);
    }
  }

  static Path copy(Path from, Path to) throws IOException {
    try (Stream<Path> walk = Files.walk(from)) {
      List<Path> files = walk.toList();
      for (Path file : files) {
        Files.copy(file, to.resolve(from.relativize(file).toString()));
      }
    }
    return to;
  }
}
