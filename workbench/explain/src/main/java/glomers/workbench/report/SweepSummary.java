package glomers.workbench.report;

import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Phrases;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.TargetsResult;
import glomers.workbench.text.Lines;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** The summary of many runs, as text and as JSON. Not thread-safe. */
public final class SweepSummary {
  /** Maximum number of different failures that are described; the seeds of all are listed. */
  private static final int FAILURES_DESCRIBED = 5;

  private static final JsonMapper JSON = new JsonMapper();

  private final Map<Verdict, Long> counts = new EnumMap<>(Verdict.class);
  private final List<SeedResult> described = new ArrayList<>();
  private final SeedRanges failed = new SeedRanges();
  // The number of valid runs with each kind of finding, and with each missed target.
  private final Map<String, Long> findings = new LinkedHashMap<>();
  private final Map<String, Long> missedTargets = new LinkedHashMap<>();
  private long serverMessages;
  private long affected;
  private long runs;
  private Verdict verdict = Verdict.VALID;
  private Verdict targetsVerdict = Verdict.VALID;
  private long passedByMaelstrom;

  /** Adds a run. Runs must be added in the order of their seeds. */
  public void add(SeedResult result) {
    runs++;
    counts.merge(result.verdict(), 1L, Long::sum);
    verdict = verdict.and(result.verdict());
    serverMessages += result.serverMessages();
    affected += result.affected();
    passedByMaelstrom += result.passesOnlyMaelstrom() ? 1 : 0;
    if (result.verdict() != Verdict.VALID) {
      failed.add(result.seed());
      if (described.size() < FAILURES_DESCRIBED
          && described.stream().noneMatch(it -> it.findings().equals(result.findings()))) {
        described.add(result);
      }
    } else {
      result.strictFindings().forEach(kind -> findings.merge(kind, 1L, Long::sum));
      result.targets().ifPresent(it -> targetsVerdict = targetsVerdict.and(it.verdict()));
      result.targets().stream()
          .filter(targets -> targets.status() == TargetsResult.Status.MISSED)
          .flatMap(targets -> targets.missed().stream())
          .forEach(target -> missedTargets.merge(target, 1L, Long::sum));
    }
  }

  /** The number of runs so far. */
  public long runs() {
    return runs;
  }

  /** The number of runs so far that were not valid. */
  public long failures() {
    return failed.count();
  }

  /** The first run that was not valid. */
  public Optional<SeedResult> firstFailure() {
    return described.stream().findFirst();
  }

  /** The verdict on all runs together. */
  public Verdict verdict() {
    return verdict;
  }

  /** The verdict on the targets of the valid runs. */
  public Verdict targetsVerdict() {
    return targetsVerdict;
  }

  /** The summary as text, without the last line. */
  public String block() {
    List<Row> rows = new ArrayList<>();
    described.forEach(result -> rows.add(new Row("seed " + result.seed(), result.summary())));
    rows.addAll(remarks());
    if (passedByMaelstrom > 0) {
      rows.add(
          new Row(
              ResultRows.MAELSTROM,
              "would have passed " + Phrases.count(passedByMaelstrom, "invalid run")));
    }
    if (described.isEmpty()) {
      rows.add(new Row("messages", serverMessages + " between nodes"));
      rows.add(
          new Row("faults", "affected a message or a node " + Phrases.count(affected, "time")));
    }
    return Lines.wrapped(sentence()) + "\n" + Row.block(rows);
  }

  /** Returns the lines with the command for the first run that was not valid, if there is one. */
  public String next() {
    return firstFailure().map(it -> VerdictText.next("see why", it.command())).orElse("");
  }

  private String sentence() {
    if (described.isEmpty()) {
      return (runs == 1 ? "The run is valid" : "All " + runs + " runs are valid")
          + (missedTargets.isEmpty() ? "." : ", but a target is missed.");
    }
    List<String> parts =
        Stream.of(Verdict.INVALID, Verdict.UNKNOWN)
            .filter(it -> count(it) > 0)
            .map(it ->
                "%s of %s %s %s"
                    .formatted(
                        count(it),
                        runs,
                        count(it) == 1 ? "is" : "are",
                        it.name().toLowerCase(Locale.ROOT)))
            .toList();
    return "Expected every run to be valid, but %s (%s%s %s)."
        .formatted(
            String.join(", and ", parts),
            parts.size() > 1 ? "together " : "",
            failed.count() == 1 ? "seed" : "seeds",
            failed);
  }

  /** Returns what the verdict leaves out: the findings and the missed targets of valid runs. */
  public List<Row> remarks() {
    List<Row> rows = new ArrayList<>();
    findings.forEach((kind, count) -> rows.add(new Row("finding", kind + inValidRuns(count))));
    missedTargets.forEach(
        (target, count) -> rows.add(new Row("missed target", target + inValidRuns(count))));
    return rows;
  }

  private static String inValidRuns(long count) {
    return ", in " + Phrases.count(count, "valid run");
  }

  /**
   * One run as a JSON object on one line, without the newline.
   *
   * @param more further keys
   */
  public static String json(SeedResult result, Map<String, Object> more) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("seed", result.seed());
    map.put("valid?", result.verdict().toJson());
    map.put("attempt-count", result.attempts());
    map.put("lost-count", result.lost());
    map.put("never-read-count", result.neverRead());
    map.put("server-messages", result.serverMessages());
    map.put("affected", result.affected());
    map.put("findings", result.findings());
    result.targets().ifPresent(targets -> map.put("targets-met?", targets.status().toJson()));
    map.putAll(more);
    if (result.verdict() != Verdict.VALID) {
      map.put("command", result.command());
    }
    return JSON.writeValueAsString(map);
  }

  private long count(Verdict kind) {
    return counts.getOrDefault(kind, 0L);
  }
}
