package glomers.docs;

import static glomers.workbench.golden.GoldenFile.REWRITE;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import glomers.acceptance.SharedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The output of commands on the pages is what those commands print: exactly for simulations, except
 * for numbers with real processes. CONTRIBUTING.md has the command that rewrites them. {@code
 * -Dglomers.docs.page=part-3a} limits this test to the pages with this in their names.
 */
@Tag("golden")
class OutputsTest {

  private static final String PAGE = System.getProperty("glomers.docs.page", "");

  /** A command that needs no shell. It runs in this JVM, which is warm. */
  private static final Pattern PLAIN = Pattern.compile("\\./glomers( [\\w,./-]+)+");

  /** A long command about our own programs, which other pages or tests also run. */
  private static final Pattern SHARED = Pattern.compile("\\./glomers (compare|learn 3\\S+ --once)");

  @TempDir Path directory;

  static Stream<Output> outputs() throws IOException {
    return Output.all().stream().filter(output -> output.fence().page().name().contains(PAGE));
  }

  @Test
  @DisabledIfSystemProperty(named = "glomers.docs.page", matches = ".+")
  void there_are_outputs_to_check() throws IOException {
    assertThat(outputs()).hasSizeGreaterThan(20).anyMatch(Output::isReal);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("outputs")
  void a_command_prints_what_its_page_shows(Output shown) throws Exception {
    if (shown.command().contains(".py")) {
      Shell.assumeRuns("python3 --version");
    }
    Optional<Path> broken = BrokenPart.of(shown.fence(), directory.resolve("broken"));
    Shell shell = Shell.in(directory, broken);
    if (shown.fence().info().startsWith("console")) {
      EditedProject.make(shown.fence(), shown.index() - 1, directory);
    }
    String printed =
        PLAIN.matcher(shown.command()).matches() && broken.isEmpty() && !shown.isReal()
            ? inThisJvm(shown.command()).output()
            : shell.run(shown.command());
    if (REWRITE) {
      Output.rewrite(shown, shown.corrected(printed));
    } else {
      assertThat(shown.problem(printed)).as(printed).isEmpty();
    }
  }

  private CommandRun inThisJvm(String command) throws Exception {
    return SHARED.matcher(command).matches()
        ? SharedRun.of(command).run()
        : CommandRun.typed(directory, command);
  }
}
