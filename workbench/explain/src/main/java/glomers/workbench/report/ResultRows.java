package glomers.workbench.report;

import glomers.workbench.checker.CheckResult;
import glomers.workbench.checker.SetFull;
import glomers.workbench.checker.Stats;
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

/**
 * Builds the summary rows of a test. A page shows them all, and the terminal shows some. When
 * adding a row, also add a key to {@link Results} if it belongs in the machine-readable output.
 */
public final class ResultRows {
  private static final int VALUES_SHOWN = 10;

  /** The name of the row with Maelstrom's counts. Only that row uses Maelstrom's words. */
  static final String MAELSTROM = "Maelstrom";

  private ResultRows() {}

  /** Returns a test's summary rows, or an empty list if the test ended early. */
  public static List<Row> of(Outcome outcome) {
    if (!outcome.completed()) {
      return List.of();
    }
    List<Long> missing = MissingValues.of(outcome);
    List<Row> rows = leadingRows(outcome.stats(), outcome.workload(), missing.size(), missing);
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
    rows.add(maelstrom(outcome.workload(), missing.size(), VerdictText.luck(outcome, "this run")));
    return rows;
  }

  /**
   * Returns the summary rows for a checked history. They include no network statistics.
   *
   * @param missing the number of missing values, or of lost ones if that is not known
   */
  public static List<Row> of(CheckResult checked, int missing) {
    List<Long> lost = checked.workload().lost();
    List<Row> rows =
        leadingRows(
            checked.stats(),
            checked.workload(),
            missing,
            lost.size() == missing ? lost : List.of());
    rows.add(maelstrom(checked.workload(), missing, Optional.empty()));
    return rows;
  }

  /** If values are missing, there is no delay, because Maelstrom's latencies leave some out. */
  private static List<Row> leadingRows(
      Stats stats, SetFull.Result workload, int missing, List<Long> which) {
    List<Row> rows = new ArrayList<>(List.of(new Row("operations", operations(stats))));
    Map<String, Long> delays = workload.stableLatencies();
    if (missing > 0) {
      String values =
          which.isEmpty()
              ? ""
              : ": " + Phrases.some(which.stream().sorted().toList(), VALUES_SHOWN);
      rows.add(
          new Row(
              "missing", missing + " of " + Phrases.count(workload.attempts(), "value") + values));
    } else if (!delays.isEmpty()) {
      rows.add(
          new Row(
              "delay",
              "%s ms for half of the values, %s for 95%%, %s for all"
                  .formatted(delays.get("0.5"), delays.get("0.95"), delays.get("1"))));
    }
    return rows;
  }

  /** Returns Maelstrom's counts, after the reason why they differ from ours, if they do. */
  private static Row maelstrom(SetFull.Result result, int missing, Optional<String> luck) {
    Optional<String> why =
        luck.or(() ->
            Optional.of("judges by the last read alone")
                .filter(any -> missing != result.lost().size()));
    return new Row(
        MAELSTROM,
        "%s%s stable (%s of them stale), %s lost, %s never read"
            .formatted(
                why.map(it -> it + ": ").orElse(""),
                result.stableCount(),
                result.stale().size(),
                result.lost().size(),
                result.neverRead().size()));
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
