package glomers.workbench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SourceLineTest {
  @Test
  void comments_imports_and_the_empty_lines_after_them_stand_aside() {
    List<String> source =
        List.of(
            "package p;",
            "",
            "import java.util.List;",
            "",
            "/** What it",
            " * does. */",
            "class C { // a note",
            "",
            "  // why",
            "  int x;",
            "  /* one line */",
            "}");
    assertThat(SourceLine.of(source))
        .filteredOn(line -> !line.aside())
        .extracting(SourceLine::text)
        .containsExactly("class C { // a note", "", "  int x;", "}");
  }

  @Test
  void code_after_a_comment_in_its_line_is_not_hidden_and_neither_is_the_next_line() {
    assertThat(
            SourceLine.of(
                List.of("/* why */ int x;", "int y;", "/* a", "b */ int z;", "}", "/* a */ // b")))
        .filteredOn(line -> !line.aside())
        .extracting(SourceLine::number)
        .containsExactly(1, 2, 4, 5);
  }
}
