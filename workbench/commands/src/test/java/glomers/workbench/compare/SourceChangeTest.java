package glomers.workbench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SourceChangeTest {
  @Test
  void a_change_says_where_lines_are_gone_and_how_many_are_new() {
    assertThat(changes("a\nb\nc", "a\nx\nc\nd"))
        .containsExactly(new SourceChange(1, 1, 1), new SourceChange(3, 0, 1));
    assertThat(changes("a\nb", "a\nb")).isEmpty();
  }

  @Test
  void another_name_of_the_program_s_class_is_no_difference() {
    assertThat(
            changes(
                "final class One implements NodeProgram {\n  One() {}\n  new Two();\n}",
                "final class Mine\n    implements NodeProgram {\n  Mine() {}\n}"))
        .containsExactly(new SourceChange(0, 1, 2), new SourceChange(2, 1, 0));
  }

  @Test
  void a_line_that_is_commented_out_has_changed() {
    assertThat(changes("a\nb", "a\n/*\nb\n*/")).containsExactly(new SourceChange(1, 1, 3));
  }

  private static List<SourceChange> changes(String older, String newer) {
    return SourceChange.between(
        SourceLine.of(older.lines().toList()), SourceLine.of(newer.lines().toList()));
  }
}
