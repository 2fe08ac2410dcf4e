package glomers.workbench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InternalErrorsTest {
  private final Throwable bug = new IllegalStateException("x".repeat(100_000));

  @TempDir Path directory;

  @Test
  void two_short_lines_name_the_error_and_the_file_with_its_stack_trace() throws Exception {
    List<String> lines = InternalErrors.report(bug, directory);
    try (Stream<Path> files = Files.list(directory)) {
      Path file = files.findFirst().orElseThrow();
      assertThat(lines).hasSize(2).allMatch(line -> line.length() < 500);
      assertThat(lines.get(1)).endsWith(file.toString());
      assertThat(file).content(UTF_8).contains("\tat glomers.workbench.cli.InternalErrorsTest");
    }
  }

  @Test
  void without_a_file_the_lines_say_where_it_was_thrown() {
    assertThat(InternalErrors.report(bug, directory.resolve("missing")).get(1))
        .contains("InternalErrorsTest.java:");
  }
}
