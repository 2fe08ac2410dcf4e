package glomers.workbench.compare;

import glomers.workbench.compare.ComparisonTable.Row;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * One run of a comparison: a program in a scenario.
 *
 * @param row the row of the table
 * @param json the row for JSON
 * @param journal the file of messages between nodes and their fates, or of the first {@link
 *     #MAX_MESSAGES} of them; empty if no page is to be written
 */
record ComparedRun(Row row, Map<String, Object> json, Optional<Path> journal) {

  /** How many messages between nodes of a run the page looks at. */
  static final long MAX_MESSAGES = 12_000;

  /** Judges a run with targets by another challenge with the same settings. The JSON stays. */
  ComparedRun judgedBy(Challenge challenge) {
    Scenario own = row.outcome().scenario();
    if (own.targets().isEmpty()) {
      return this;
    }
    Outcome outcome = row.outcome().judgedAs(ScenarioBuilder.of(own).challenge(challenge).build());
    return new ComparedRun(
        new Row(
            row.settings(), row.name(), outcome, row.retries(), row.mayLackOnlyTime(), row.cause()),
        json,
        journal);
  }
}
