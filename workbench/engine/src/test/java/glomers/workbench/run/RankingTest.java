package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RankingTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          INVALID | 0 | SENDS_TO_ITSELF WRONG_SRC NO_ANSWER | WRONG_SRC
          INVALID | 0 | NOT_EVERYWHERE NO_FINAL_READ        | NO_FINAL_READ
          INVALID | 0 | EXCEPTION NOT_EVERYWHERE            | NOT_EVERYWHERE
          INVALID | 0 | ODD_LINE VACUOUS EXCEPTION          | EXCEPTION
          INVALID | 2 | NOT_EVERYWHERE NO_ANSWER            | NO_ANSWER
          INVALID | 2 | EXCEPTION NOT_EVERYWHERE            |
          INVALID | 2 | EXCEPTION                           |
          UNKNOWN | 2 | NO_ANSWER NOTHING_STABLE UNFINISHED | UNFINISHED
          UNKNOWN | 0 | NO_ANSWER SLOW_FINAL_READ           | SLOW_FINAL_READ
          UNKNOWN | 0 | BUSY_MACHINE NO_ANSWER              | NO_ANSWER
          VALID   | 0 | EXCEPTION                           |
          """)
  void the_weightiest_cause_decides(Verdict verdict, int missing, String kinds, FindingKind first) {
    List<Finding> findings =
        Stream.of(kinds.split(" +")).map(it -> new Finding(FindingKind.valueOf(it), "")).toList();
    assertThat(
            Ranking.unlessOutweighed(Ranking.first(verdict, findings), verdict, missing)
                .map(Finding::what)
                .orElse(null))
        .isEqualTo(first);
  }
}
