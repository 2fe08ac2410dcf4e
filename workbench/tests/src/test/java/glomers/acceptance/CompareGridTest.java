package glomers.acceptance;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.docs.BrokenPart;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A comparison over several challenges prints one grid, and one table of costs. */
@Tag("slow")
@Tag("golden")
class CompareGridTest {
  @TempDir private Path directory;

  @Test
  void the_first_command_shows_on_one_screen_what_flooding_costs_and_buys() throws Exception {
    CommandRun run = SharedRun.of("./glomers compare").run();

    assertThat(run.output().lines()).hasSizeLessThanOrEqualTo(31).allMatch(it -> it.length() <= 80);
    assertGolden("first-command", run.output());
    assertThat(run.status()).isZero();
  }

  @Test
  void a_failure_is_named_by_the_seed_of_the_grid_if_that_fails_too() throws Exception {
    CommandRun run = launch(classPathWith3cThatRetriesFor(0), "compare", "--no-report");

    assertThat(run.output().replaceAll("\\s+", " "))
        .contains("3c origin fails challenge 3c with seed 1.", "--seed 1 -- --relay origin")
        .doesNotContain("chapter 1");
  }

  private String classPathWith3cThatRetriesFor(int seconds) throws Exception {
    Path source = BrokenPart.source(Path.of("part-3c.md"));
    String givesUp =
        Files.readString(source)
            .replace(
                "unacked.add(pending);",
                "unacked.add(pending); node.runLater(Duration.ofSeconds(%s), () -> unacked.remove(pending));"
                    .formatted(seconds));
    Path copy = Files.writeString(directory.resolve(source.getFileName()), givesUp);
    String path = directory + File.pathSeparator + System.getProperty("java.class.path");
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-cp", path, "-d", directory.toString(), copy.toString()))
        .isZero();
    return path;
  }

  @Test
  void a_3c_that_fails_only_with_other_seeds_is_invalid_except_in_json() throws Exception {
    String path = classPathWith3cThatRetriesFor(8);

    CommandRun run = launch(path, "compare", "--seed", "1");

    assertThat(run.output().replaceAll("\\s+", " "))
        .contains(
            "3c origin valid valid valid",
            "The program 3c origin fails challenge 3c with seed 0.",
            "--seed 0 -- --relay origin",
            "Analysis invalid!")
        .doesNotContain("Each program passes");
    assertThat(run.status()).isEqualTo(1);
    assertThat(directory.resolve("store/comparison/latest/comparison.html"))
        .content(UTF_8)
        .containsPattern("\"valid\\?\":false,\"text\":\"The program 3c \\w+ fails challenge 3c");
    assertThat(launch(path, "compare", "--json", "--no-report").status()).isZero();
  }

  private CommandRun launch(String classPath, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(CommandRun.command(classPath, Part.HOME));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new CommandRun(process.waitFor(), output);
  }
}
