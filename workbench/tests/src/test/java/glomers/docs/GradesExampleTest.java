package glomers.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@code jq} command that makes a table of grades, from the page for teachers. */
class GradesExampleTest {

  @Test
  void no_cell_begins_like_a_formula(@TempDir Path directory) throws Exception {
    Shell.assumeRuns("jq --version");
    Files.writeString(
        directory.resolve("grades.json"),
        """
        {"name": "=1+1", "status": "failed", "passed": 0, "reason": "@A1\\t=2"}
        {"name": "-1+1", "status": "refused", "reason": " +1"}
        {"name": "Émile", "status": "passed", "passed": 9, "costs": {"messages-per-value": 4.5}}
        """);
    String page = Files.readString(Path.of("../../docs/reference/teaching.md"));
    int start = page.indexOf("jq -r ");
    String command = page.substring(start, page.indexOf("```", start));
    Process jq =
        new ProcessBuilder("sh", "-c", command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String table = new String(jq.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(table.lines())
        .containsExactly(
            "'=1+1\tfailed\t0\t\t'@A1\\t=2", "'-1+1\trefused\t\t\t' +1", "Émile\tpassed\t9\t4.5\t");
  }
}
