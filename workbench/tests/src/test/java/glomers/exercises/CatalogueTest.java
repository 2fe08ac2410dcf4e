package glomers.exercises;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import glomers.docs.Shell;
import glomers.workbench.gallery.Catalogue;
import glomers.workbench.gallery.Catalogue.Row;
import glomers.workbench.learn.steps.Ladder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What a learner sees for each project in the catalogue. */
@Tag("slow")
@Tag("golden")
class CatalogueTest {
  private static final Path MISTAKES = Path.of("../../docs/mistakes");
  private static final String FILE = "BroadcastNode.java";

  @TempDir Path directory;

  static Stream<Row> mistakes() {
    return Catalogue.DOCS.rows();
  }

  static Stream<Row> traced() {
    return Catalogue.WRONG.rows();
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void a_mistake_fails_its_step(Row row) throws Exception {
    String name = row.mistake();
    String output = learn(name);
    assertGolden(MISTAKES.resolve(name).resolve("learn.txt"), output);
    String title =
        Ladder.all().stream()
            .filter(it -> it.id().equals(row.step()))
            .findAny()
            .orElseThrow()
            .sentence();
    assertThat(output).contains("  fails   " + title);
    Matcher mark = Pattern.compile("(?m)^ +> (\\d+)  ").matcher(output);
    assertThat(mark.find() ? mark.group(1) : "").as(name).isEqualTo(row.marked());
  }

  @ParameterizedTest
  @MethodSource("traced")
  void the_trace_shows_the_faulty_line_and_marks_it_or_another_or_none(Row row) throws Exception {
    Path source = copyWrong(row.mistake());
    CommandRun run =
        CommandRun.of(directory, "learn", ".", "--challenge", "3c", "--once", "--json");
    JsonNode result = JsonMapper.shared().readTree(run.output());
    JsonNode mark = result.findPath("marked");
    List<String> lines = Files.readAllLines(source);
    assertThat(run.status()).isEqualTo(1);
    int faulty =
        IntStream.range(0, lines.size()).filter(i -> lines.get(i).endsWith("// the mistake")).sum()
            + 1;
    assertThat(result.findPath("trace"))
        .hasSizeLessThanOrEqualTo(20)
        .anyMatch(line -> line.asString().matches("[ >]+" + faulty + "  .*"));
    assertThat(
            mark.isMissingNode()
                ? "none"
                : lines.get(mark.get("line").asInt() - 1).endsWith("// the mistake")
                    ? "faulty"
                    : "another")
        .isEqualTo(row.marked());
  }

  @Test
  void the_condition_that_keeps_a_receiver_from_relaying_is_shown_without_a_mark()
      throws Exception {
    copyWrong("tree-no-relay");
    assertThat(CommandRun.of(directory, "learn", ".", "--challenge", "3d", "--once").output())
        .containsSubsequence(
            "n1: broadcast 100 from n0", "  56  false: !request.src().equals(neighbours().get(0))");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3a-endless-loop", "3a-unlocked-log-line", "3d-missing-child"})
  void an_umlaut_in_the_name_of_the_class_changes_nothing(String name) throws Exception {
    assertThat(learnWithUmlaut(name).replace("BroadcästNode", "BroadcastNode"))
        .isEqualTo(Files.readString(MISTAKES.resolve(name).resolve("learn.txt")));
  }

  @Test
  void the_node_of_chapter_5_passes_without_its_limit() throws Exception {
    String source = Files.readString(MISTAKES.resolve("3c-three-tries/BroadcastNode.java"));
    Files.writeString(directory.resolve(FILE), source.replace(" && tries < 3", ""));
    CommandRun run = CommandRun.of(directory, "learn", ".", "--challenge", "3c", "--once");
    assertThat(run.status()).as(run.output()).isZero();
  }

  private Path copyWrong(String name) throws Exception {
    return Files.copy(Path.of("src/test/resources/wrong", name, FILE), directory.resolve(FILE));
  }

  /** Tests a copy of the program, and returns the output without the steps' times. */
  private String learn(String name) throws Exception {
    String source = Files.readString(MISTAKES.resolve(name).resolve(FILE));
    Path copy = Files.createDirectories(Files.createTempDirectory(directory, "").resolve(name));
    Files.writeString(copy.resolve(FILE), source);
    String challenge = name.substring(0, name.indexOf('-'));
    CommandRun run =
        CommandRun.of(copy.getParent(), "learn", name, "--challenge", challenge, "--once");
    assertThat(run.status()).as(run.output()).isOne();
    return withoutTimes(run.output());
  }

  /**
   * Tests a renamed copy in a shell, because this JVM may lack the locale that the launcher
   * ensures.
   */
  private String learnWithUmlaut(String name) throws Exception {
    Path copy = Files.createTempDirectory(directory, "");
    Files.writeString(
        copy.resolve("learn.sh"),
        """
        mkdir %1$s
        sed s/BroadcastNode/BroadcästNode/g docs/mistakes/%1$s/BroadcastNode.java >%1$s/BroadcästNode.java
        LC_ALL=C.UTF-8 ./glomers learn %1$s --challenge %1$.2s --once
        """
            .formatted(name));
    return withoutTimes(Shell.in(copy, Optional.empty()).run("sh learn.sh"));
  }

  private static String withoutTimes(String output) {
    return output.replaceAll(",? +\\d+\\.\\d\\d s\n", "\n");
  }
}
