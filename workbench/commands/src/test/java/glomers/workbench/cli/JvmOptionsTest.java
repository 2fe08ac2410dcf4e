package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A JVM echoes its options, which may include a password. */
@Tag("slow")
class JvmOptionsTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
  void no_stored_file_has_the_options(String variable) throws Exception {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    CommandLineRun.script(directory.resolve("node"), "'" + java + "' -version\n");
    CommandLineRun run =
        CommandLineRun.ofProcess(
            directory,
            Map.of(variable, "-Da=CANARY\n-Db=CANARY"),
            "test",
            "./node",
            "--challenge",
            "3a");

    assertThat(run.out()).doesNotContain("CANARY");
    assertThat(directory.resolve("store/latest/node-logs/n0.log"))
        .content(StandardCharsets.UTF_8)
        .contains("Picked up " + variable, "version");
    try (Stream<Path> all = Files.walk(directory.resolve("store"))) {
      List<Path> files = all.filter(Files::isRegularFile).toList();
      assertThat(files)
          .anyMatch(file -> file.endsWith("report.html"))
          .allSatisfy(
              file -> assertThat(file).content(StandardCharsets.UTF_8).doesNotContain("CANARY"));
    }
  }
}
