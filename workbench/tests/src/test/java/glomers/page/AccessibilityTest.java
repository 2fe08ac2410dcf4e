package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each kind of page passes the checks of axe-core, in both themes. */
@Tag("slow")
class AccessibilityTest {
  @TempDir private Path directory;

  @Test
  void a_comparison_is_accessible() throws Exception {
    CommandRun.of(
        directory, "compare", "--nemesis", "partition", "--time-limit", "5", "--seeds", "3");
    assertAccessible(directory.resolve("store/comparison/latest/comparison.html"));
  }

  @Test
  void the_report_of_a_run_is_accessible() throws Exception {
    assertAccessible(Report.of("simulate", "3b", "--nemesis", "partition", "--seed", "7").page());
  }

  @Test
  void the_page_of_learn_is_accessible() throws Exception {
    String practice = Path.of("../../docs/practice").toAbsolutePath().toString();
    CommandRun.of(directory, "new", "3c", "mine", "--from", practice);
    CommandRun.of(directory, "learn", "mine", "--once");
    assertAccessible(directory.resolve("mine/target/learn/index.html"));
  }

  private static void assertAccessible(Path file) throws Exception {
    try (Browser page = Browser.open(file)) {
      assertAccessible(page);
    }
  }

  static void assertAccessible(Browser page) throws Exception {
    try (InputStream axe = AccessibilityTest.class.getResourceAsStream("/axe.min.js")) {
      page.run(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
      for (String theme : List.of("light", "dark")) {
        page.prefer("color-scheme", theme);
        Object violations =
            page.run(
                """
                return axe.run({ preload: false, resultTypes: ["violations"] }).then((results) =>
                    results.violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`));
                """);
        assertThat((List<?>) violations).as(theme).isEmpty();
      }
    }
  }
}
