package glomers.workbench.page;

import glomers.workbench.finding.Finding;
import glomers.workbench.report.Judgement;
import glomers.workbench.report.Row;
import glomers.workbench.report.VerdictText;
import glomers.workbench.values.Explanation;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The first lines of a report, which are those of the terminal. Immutable.
 *
 * @param rows the cause, below the sentence
 * @param finding the message of the finding that these lines tell; empty if they tell none
 * @param values the value that these lines are about, if there is one
 */
public record Opening(String sentence, List<Row> rows, String finding, List<Long> values) {
  private static final Pattern NAMED_VALUE = Pattern.compile("\\bvalue (-?\\d{1,15})\\b");

  public static Opening of(Judgement judged, List<Explanation> explanations) {
    Optional<Long> value =
        judged.example(explanations).map(Explanation::value).or(() -> named(judged.sentence()));
    return new Opening(
        judged.sentence(),
        VerdictText.cause(judged, explanations),
        judged.decisive().map(Finding::message).orElse(""),
        value.stream().toList());
  }

  /** Opens the report of a step that failed, which has its own expectation. */
  public static Opening ofStep(String expected, String got) {
    List<Row> rows = List.of(new Row("expected", expected), new Row("got", got));
    return new Opening("", rows, "", named(got).stream().toList());
  }

  /** Returns this opening with one more row. */
  public Opening and(Row row) {
    return new Opening(
        sentence, Stream.concat(rows.stream(), Stream.of(row)).toList(), finding, values);
  }

  /** Finds the value that a sentence names. A finding has only its message, also in a store. */
  private static Optional<Long> named(String sentence) {
    Matcher value = NAMED_VALUE.matcher(sentence);
    return value.find() ? Optional.of(Long.valueOf(value.group(1))) : Optional.empty();
  }
}
