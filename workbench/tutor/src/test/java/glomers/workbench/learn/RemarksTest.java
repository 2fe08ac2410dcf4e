package glomers.workbench.learn;

import static glomers.workbench.learn.Climbs.failure;
import static glomers.workbench.learn.Climbs.text;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.faulty.FaultyNode;
import glomers.workbench.finding.Finding;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A habit that only costs messages stops no program. */
class RemarksTest {
  /** The steps of 3a and 3b that a process needs the least time for. */
  private static final Ladder LADDER =
      Climbs.only(Ladder.to(Challenge.C3B), "stores", "peers", "duplicates", "storm");

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sends each new value to all its peers | duplicates | echo | n1 sent value 1000059 back to n0, the node it came from
          compares names with !=                | duplicates | echo | back to n0, the node it came from
          """)
  void a_simulated_program_passes_with_one_remark(
      String habit, String step, String kind, String words) throws Exception {
    assertRemark(Subjects.mistaken(habit), step, kind, words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          answers-twice    | stores | answered-again            | that had already been answered
          sends-to-itself  | peers  | sends-to-itself           | sent itself a message
          sends-back       | duplicates | echo                  | back to n0, the node it came from
          omits-empty-lists | stores | messages-left-out        | had shown no values
          greets-clients   | stores | reply-without-in-reply-to | without in_reply_to
          answers-too-much | stores | reply-to-no-request       | matches no request from
          """)
  void a_process_passes_with_one_remark(String habit, String step, String kind, String words)
      throws Exception {
    assertRemark(Subjects.lines(() -> new FaultyNode(habit)), step, kind, words);
  }

  @Test
  void what_only_a_later_challenge_asks_for_is_a_remark() throws Exception {
    assertThat(remarkOfFirstStep(Subjects.mistaken("shows each value twice")))
        .contains("more than once")
        .endsWith(". A later step, in challenge 3b, expects no duplicate values in a read");
  }

  @Test
  void a_habit_that_fails_no_later_step_is_not_said_to() throws Exception {
    assertThat(remarkOfFirstStep(Subjects.lines(() -> new FaultyNode("sends-to-itself"))))
        .contains("sent itself a message")
        .doesNotContain("A later step");
  }

  /** The step must pass, with exactly one remark. */
  private String remarkOfFirstStep(Subject subject) throws Exception {
    Ladder first = new Ladder(Challenge.C3A, LADDER.steps().subList(0, 1));
    List<StepReport> reports = Climbs.climb(first, subject, directory);
    assertThat(reports).singleElement().matches(StepReport::passed);
    assertThat(reports.get(0).remarks()).hasSize(1);
    return reports.get(0).remarks().get(0).message();
  }

  private void assertRemark(Subject subject, String step, String kind, String words)
      throws Exception {
    List<StepReport> reports = Climbs.climb(LADDER, subject, directory);
    assertThat(reports).as(reports.toString()).hasSize(4).allMatch(StepReport::passed);
    List<StepReport> remarked =
        reports.stream().filter(report -> !report.remarks().isEmpty()).toList();
    assertThat(remarked).extracting(report -> report.step().id()).containsExactly(step);
    assertThat(remarked.get(0).remarks()).extracting(Finding::kind).containsExactly(kind);
    assertThat(text(remarked.get(0)).lines())
        .singleElement()
        .asString()
        .startsWith("          remark    ")
        .contains(words);
  }

  @Test
  void a_habit_that_leaves_a_client_without_its_answer_is_the_reason_of_the_failure()
      throws Exception {
    List<StepReport> reports =
        Climbs.climb(LADDER, Subjects.lines(() -> new FaultyNode("no-in-reply-to")), directory);
    assertThat(failure(reports.get(0)).got().text()).contains("without in_reply_to");
  }
}
