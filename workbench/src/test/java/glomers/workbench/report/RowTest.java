package glomers.workbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RowTest {
  private static final int COLUMN = 16;

  @ParameterizedTest
  @EnumSource(FindingKind.class)
  void the_text_of_a_finding_begins_in_its_column_however_long_the_name_is(FindingKind kind) {
    String row = new Row(kind.toString(), "what was seen").toString();
    String last = row.substring(row.lastIndexOf('\n') + 1);
    assertThat(last.indexOf("what was seen")).isBetween(COLUMN, COLUMN + 1);
    assertThat(row).startsWith("  " + kind).doesNotContain(" \n");
  }

  @Test
  void further_lines_of_a_text_do_not_look_like_rows() {
    assertThat(new Row("no-answer", "STDERR:\n  oops"))
        .hasToString(
            """
            no-answer     STDERR:
                            oops\
            """
                .indent(2)
                .stripTrailing());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EXCEPTION      | 2 | n0 threw ArithmeticException at A.java:7 | n1 threw IndexOutOfBoundsException at A.java:7
          EXCEPTION      | 2 | n0 threw KeyError at node.py:7           | n1 threw KeyError at node.py:8
          EXCEPTION      | 2 | n0 threw KeyError ('peers') at a.py:7    | n1 threw KeyError ('values') at a.py:7
          EXCEPTION      | 1 | n0 threw KeyError ('n1', -3) at a.py:7   | n10 threw KeyError ('c2', 40) at a.py:7
          EXCEPTION      | 1 | n0 threw Error ([1] at 0x7f) at a.py:7   | n1 threw Error ([1, 2] at 0xa3) at a.py:7
          EXCEPTION      | 1 | n0 threw Error at a.py:7                 | n1 threw Error at a.py:7; its code threw 3 more
          EXCEPTION      | 1 | n0 threw Error (['n1']) at a.py:7        | n1 threw Error (['n0', 'n2', ...) at a.py:7
          EXCEPTION      | 2 | n0 threw Error at my-node:7              | n1 threw Error at my-node:8
          NODE_DIED      | 2 | n0 died: File "a.py", line 7, in read    | n1 died: File "a.py", line 8, in read
          NODE_DIED      | 1 | n0 died: index 3, main.go:7 +0x1a        | n1 died: index 12, main.go:7 +0x2b
          MALFORMED_LINE | 1 | n0 printed: got a read                   | n1 printed: got a broadcast
          """)
  void exceptions_and_deaths_are_folded_only_if_they_have_the_same_error_at_the_same_line(
      FindingKind kind, int rows, String first, String second) {
    List<Finding> findings =
        List.of(
            new Finding(kind, Optional.of("n0"), first),
            new Finding(kind, Optional.of("n1"), second));
    assertThat(Row.folded(findings))
        .extracting(Row::text)
        .isEqualTo(
            rows == 2
                ? List.of(first, second)
                : List.of(first + "\nOther nodes with this finding: n1"));
  }
}
