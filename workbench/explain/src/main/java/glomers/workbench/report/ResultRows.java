package glomers.workbench.report;

import glomers.workbench.checker.CheckResult;
import glomers.workbench.checker.SetFull;
import glomers.workbench.checker.Stats;
import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Phrases;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.network.Lateness;
import glomers.workbench.network.NetworkStats;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Recovery;
import glomers.workbench.run.TargetsResult;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Targets;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Builds the summary rows that precede a test's findings, both in the terminal and on pages. When
 * adding a row, also add a key to {@link Results} if it belongs in the machine-readable output.
 */
public final class ResultRows {
  private static final int VALUES_SHOWN = 10;
  private static final Set<String> BRIEF =
      Set.of("values", "stable after", "messages", "targets", "lost", "never read");

  private ResultRows() {}

  /** Returns a test's summary rows, or an empty list if the test ended early. */
  public static List<Row> of(Outcome outcome) {
    return of(outcome, outcome.verdict());
  }

  /** Returns the rows for a test whose verdict may be Maelstrom's instead of the workbench's. */
  public static List<Row> of(Outcome outcome, Verdict verdict) {
    if (!outcome.completed()) {
      return List.of();
    }
    int missing = missing(outcome, verdict);
    String values = missing > 0 ? values(outcome.workload()) : values(outcome);
    List<Row> rows = leadingRows(outcome.stats(), outcome.workload(), values, missing);
    rows.add(messages(outcome));
    for (Fault.Kind fault : outcome.scenario().faults()) {
      rows.add(new Row(fault.toString(), fault(outcome, fault)));
    }
    if (outcome.latenciesInDoubt()) {
      rows.add(new Row("delivery", lateness(outcome.lateness())));
    }
    targets(outcome).ifPresent(rows::add);
    outcome
        .quiescence()
        .ifPresent(quiescence -> rows.add(new Row("nodes quiet", quiet(quiescence))));
    return appendTrailingRows(rows, outcome.workload());
  }

  /**
   * Returns the summary rows for a checked history. They include no network statistics.
   *
   * @param missing the number of missing values if the run is invalid and that is known; otherwise
   *     0
   */
  public static List<Row> of(CheckResult checkResult, int missing) {
    return appendTrailingRows(
        leadingRows(
            checkResult.stats(), checkResult.workload(), values(checkResult.workload()), missing),
        checkResult.workload());
  }

  /**
   * Returns the rows that tell programs apart: what came through, after how long, and for how many
   * messages. If values are missing, Maelstrom's counts and delays would mislead, so they are left
   * out.
   */
  static List<Row> brief(Outcome outcome) {
    int missing = missing(outcome, outcome.verdict());
    return missing > 0
        ? List.of(new Row("values", missing + " missing"), messages(outcome))
        : of(outcome).stream().filter(row -> BRIEF.contains(row.name())).toList();
  }

  /** Counts the missing values of a complete run that is invalid. Returns 0 for any other run. */
  private static int missing(Outcome outcome, Verdict verdict) {
    return outcome.completed() && verdict == Verdict.INVALID ? MissingValues.of(outcome).size() : 0;
  }

  /**
   * If values are missing, their number comes first, and the other figures are called Maelstrom's.
   */
  private static List<Row> leadingRows(
      Stats stats, SetFull.Result workload, String values, int missing) {
    List<Row> rows = new ArrayList<>();
    rows.add(new Row("operations", operations(stats)));
    rows.add(
        new Row("values", (missing == 0 ? "" : missing + " missing\nMaelstrom counts ") + values));
    rows.add(new Row("stable after", latencies(workload.stableLatencies(), missing > 0)));
    return rows;
  }

  private static List<Row> appendTrailingRows(List<Row> rows, SetFull.Result workload) {
    if (!workload.lost().isEmpty()) {
      rows.add(new Row("lost", Phrases.values(workload.lost(), VALUES_SHOWN)));
    }
    if (!workload.neverRead().isEmpty()) {
      rows.add(new Row("never read", Phrases.values(workload.neverRead(), VALUES_SHOWN)));
    }
    return rows;
  }

  private static String operations(Stats stats) {
    Stats.Count all = stats.all();
    return String.format(
        Locale.ROOT,
        "%d: %d ok, %d failed, %d unknown",
        stats.invoked(),
        all.ok(),
        all.fail(),
        all.info());
  }

  private static String values(SetFull.Result result) {
    return String.format(
        Locale.ROOT,
        "%d broadcast: %d stable (%d of them stale), %d lost, %d never read",
        result.attempts(),
        result.stableCount(),
        result.stale().size(),
        result.lost().size(),
        result.neverRead().size());
  }

  /**
   * Counts a run's values. A node can lack a stable value because only the read that began last
   * decides what is stable, so Maelstrom's counts alone would understate the damage.
   */
  private static String values(Outcome outcome) {
    List<Long> missing = MissingValues.of(outcome);
    String counts = values(outcome.workload());
    long count =
        missing.stream()
            .filter(value -> !outcome.workload().lost().contains(value))
            .filter(value -> !outcome.workload().neverRead().contains(value))
            .count();
    return count == 0
        ? counts
        : counts + "; at the end, some nodes lacked %s of the stable values".formatted(count);
  }

  private static String latencies(Map<String, Long> quantiles, boolean areValuesMissing) {
    if (quantiles.isEmpty()) {
      return "-";
    }
    return String.format(
        Locale.ROOT,
        (areValuesMissing
                ? "Maelstrom measures %d ms for half of its stable values"
                : "%d ms for half of the values")
            + ", %d for 95%%, %d for 99%%, %d for all",
        quantiles.get("0.5"),
        quantiles.get("0.95"),
        quantiles.get("0.99"),
        quantiles.get("1"));
  }

  private static Row messages(Outcome outcome) {
    NetworkStats.Count servers = outcome.net().servers();
    return new Row(
        "messages",
        String.format(
            Locale.ROOT,
            "%d between nodes (%s per operation), %d with clients",
            servers.sent(),
            messagesPerOperation(outcome),
            outcome.net().clients().sent()));
  }

  public static String messagesPerOperation(Outcome outcome) {
    return Ratio.of(outcome.net().servers().sent(), outcome.stats().invoked())
        .setScale(1, RoundingMode.HALF_UP)
        .toPlainString();
  }

  private static String fault(Outcome outcome, Fault.Kind fault) {
    List<InjectedFault> injected =
        outcome.injectedFaults().stream().filter(candidate -> candidate.is(fault)).toList();
    long affected = injected.stream().mapToLong(InjectedFault::affected).sum();
    String text =
        injected.size() + " in total, affecting " + Phrases.count(affected, fault.touches());
    boolean mayRepeat = fault.target() == FaultKind.Target.NODES && injected.size() > 1;
    return mayRepeat ? text + " (counting a node once per fault)" : text;
  }

  static String lateness(Lateness lateness) {
    long maxMillis = lateness.quantileMillis(1);
    return String.format(
        Locale.ROOT,
        "1%% of the messages arrived at least %d ms late (the worst by %s%d ms). This machine was"
            + " too busy, so the measurements are unreliable",
        lateness.quantileMillis(0.99),
        maxMillis == Lateness.MAX_MILLIS ? "at least " : "",
        maxMillis);
  }

  /** Returns the row that judges a run by its targets; empty if it has none. */
  public static Optional<Row> targets(Outcome outcome) {
    return outcome
        .targets()
        .map(result -> new Row("targets", targets(result, outcome.scenario().targets())));
  }

  /** The row for targets that were not met. */
  public static Row unmetTargets(TargetsResult result) {
    return new Row("targets", targets(result, Optional.empty()));
  }

  private static String targets(TargetsResult result, Optional<Targets> goals) {
    String reasons = String.join("; ", result.reasons());
    return switch (result.status()) {
      case MET -> "met: " + targets(goals.orElseThrow());
      case MISSED -> "missed: " + reasons;
      case IN_DOUBT -> "in doubt, because this machine delivered messages late. Missed: " + reasons;
      case NOT_JUDGED -> "not judged, because these are not the challenge's settings: " + reasons;
    };
  }

  private static String targets(Targets targets) {
    return String.format(
        Locale.ROOT,
        "under %.0f messages per operation, median delay under %d ms, longest under %d ms",
        targets.messagesPerOperation(),
        targets.medianMillis(),
        targets.maxMillis());
  }

  private static String quiet(Recovery.Quiescence quiescence) {
    if (quiescence.undecided()) {
      return "unknown: the nodes were silent at the end, but not for long enough to rule out"
          + " another retry";
    }
    return quiescence.quiet()
        ? quiescence.afterMillis() + " ms after the workload and faults ended"
        : String.format(
            Locale.ROOT,
            quiescence.rate() < 10
                ? "never: nodes still exchange %.1f messages per second"
                : "never: nodes still exchange %.0f messages per second",
            quiescence.rate());
  }
}
