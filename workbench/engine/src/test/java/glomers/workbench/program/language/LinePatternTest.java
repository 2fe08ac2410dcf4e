package glomers.workbench.program.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinePatternTest {
  private static final List<String> LINES =
      List.of("", "e", "error", "ERROR", "errors", "an error", "échec", " at a", "\tat a", "at");

  @ParameterizedTest
  @ValueSource(
      strings = {"e", "(?i)error", "\\s+at .+", ".*\\berror", "(?!errors)e.*", "(échec)?", "e$|at"})
  void it_matches_the_same_lines_as_its_regular_expression(String expression) {
    LinePattern pattern = new LinePattern(Pattern.compile(expression));
    assertThat(LINES.stream().filter(line -> pattern.match(line).isPresent()))
        .isNotEmpty()
        .isEqualTo(LINES.stream().filter(line -> line.matches(expression)).toList());
  }
}
