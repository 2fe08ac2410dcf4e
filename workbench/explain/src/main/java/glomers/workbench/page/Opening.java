package glomers.workbench.page;

import glomers.workbench.finding.Finding;
import glomers.workbench.report.Judgement;
import glomers.workbench.report.Row;
import glomers.workbench.report.VerdictText;
import glomers.workbench.values.Explanation;
import java.util.List;

/**
 * The first lines of a report, which are those of the terminal. Immutable.
 *
 * @param rows the cause, below the sentence
 * @param finding the message of the finding that these lines tell; empty if they tell none
 * @param values the value that these lines are about, if there is one
 * @param isDisputed whether the workbench would fail this run, which Maelstrom has passed
 */
public record Opening(
    String sentence, List<Row> rows, String finding, List<Long> values, boolean isDisputed) {

  public static Opening of(Judgement judged, List<Explanation> explanations) {
    List<Long> named = judged.decisive().map(Opening::valueOf).orElse(List.of());
    return new Opening(
        judged.sentence(),
        VerdictText.cause(judged, explanations),
        judged.decisive().map(Finding::message).orElse(""),
        judged.example(explanations).map(it -> List.of(it.value())).orElse(named),
        false);
  }

  /** Opens the report of a step that failed, which has its own expectation. */
  public static Opening ofStep(String expected, String got, Finding failure) {
    List<Row> rows = List.of(new Row("expected", expected), new Row("got", got));
    return new Opening("", rows, "", valueOf(failure), false);
  }

  public Opening disputed() {
    return new Opening(sentence, rows, finding, values, true);
  }

  private static List<Long> valueOf(Finding finding) {
    return finding.value().stream().boxed().toList();
  }
}
