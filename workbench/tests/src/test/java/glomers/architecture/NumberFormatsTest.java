package glomers.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Some locales have a decimal comma, and some have other digits, which even {@code %d} prints. */
class NumberFormatsTest {
  private static final Pattern LOCALIZED = Pattern.compile("%[-,.$\\d]*[df]");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "common",
        "workbench/commands",
        "workbench/engine",
        "workbench/explain",
        "workbench/tutor"
      })
  void a_statement_that_formats_a_number_names_the_root_locale(String module) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("../..", module, "src/main/java"))) {
      for (Path file : files.filter(it -> it.toString().endsWith(".java")).toList()) {
        assertThat(Files.readString(file).split(";\n", -1))
            .as("%s must pass Locale.ROOT, or format a whole number with %%s", file)
            .filteredOn(LOCALIZED.asPredicate())
            .allMatch(statement ->
                statement.contains("Locale.ROOT") && !statement.contains(".formatted("));
      }
    }
  }
}
