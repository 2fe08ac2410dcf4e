package glomers.workbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.LoggedException.Source;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Findings;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.run.Analysis;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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
          2 | ArithmeticException  | A.java:7  | IndexOutOfBoundsException | A.java:7  | 1
          2 | KeyError             | node.py:7 | KeyError                  | node.py:8 | 1
          2 | KeyError ('peers')   | a.py:7    | KeyError ('values')       | a.py:7    | 1
          1 | Error (no v3 on n0)  | a.py:7    | Error (no v10 on n1)      | a.py:7    | 1
          1 | Error                | a.py:7    | Error                     | a.py:7    | 4
          2 | Error                | my-node:7 | Error                     | my-node:8 | 1
          """)
  void exceptions_are_folded_only_if_they_have_the_same_error_at_the_same_line(
      int rows, String first, String firstPlace, String second, String secondPlace, int times) {
    List<LoggedException> thrown = new ArrayList<>(List.of(thrown("n0", first, firstPlace)));
    thrown.addAll(Collections.nCopies(times, thrown("n1", second, secondPlace)));
    Findings findings = new Findings();
    Analysis.reportExceptions(thrown, findings);
    List<String> messages = findings.list().stream().map(Finding::message).toList();
    assertThat(Row.folded(findings.list()))
        .extracting(Row::text)
        .isEqualTo(
            rows == 2
                ? messages
                : List.of(messages.get(0) + "\nOther nodes with this finding: n1"));
  }

  @Test
  void other_findings_of_one_kind_are_folded_if_each_is_about_a_node() {
    FindingKind kind = FindingKind.MALFORMED_LINE;
    List<Finding> findings =
        List.of(
            new Finding(kind, Optional.of("n0"), "n0 printed: got a read"),
            new Finding(kind, Optional.of("n1"), "n1 printed: got a broadcast"),
            new Finding(kind, "one line"),
            new Finding(kind, "another line"));
    assertThat(Row.folded(findings))
        .extracting(Row::text)
        .containsExactly(
            "n0 printed: got a read\nOther nodes with this finding: n1",
            "one line",
            "another line");
  }

  private static LoggedException thrown(String node, String error, String place) {
    return new LoggedException(
        node,
        OptionalLong.empty(),
        Source.THREAD,
        "",
        error,
        Optional.of(SourceLocation.of(place.split(":", 2)[0], place.split(":", 2)[1])),
        Optional.empty(),
        true,
        "");
  }
}
