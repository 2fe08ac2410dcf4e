package glomers.workbench.report;

import glomers.workbench.checker.Verdict;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.TargetsResult;
import glomers.workbench.text.Figures;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Collects the runs of one program in a comparison over many seeds. Not thread-safe. */
public final class ProgramSweep {
  private final String name;
  private final SweepSummary summary = new SweepSummary();
  private final List<Run> runs = new ArrayList<>();
  private final Map<Verdict, SeedResult> first = new EnumMap<>(Verdict.class);
  private Optional<TargetsResult> targets = Optional.empty(); // of the latest run
  private long targetsMet;
  private boolean hangs; // whether a handler did not end in the latest run
  private Optional<String> whyCutShort = Optional.empty();

  /** What is kept of each run. */
  public record Run(long seed, Verdict verdict, RunFigures figures) {}

  public ProgramSweep(String name) {
    this.name = name;
  }

  /** Adds a run. Runs must be added in the order of their seeds. */
  public void add(SeedResult result, RunFigures figures) {
    summary.add(result);
    runs.add(new Run(result.seed(), result.verdict(), figures));
    first.putIfAbsent(result.verdict(), result);
    targets = result.targets();
    hangs = result.isHandlerTimeout();
    if (result.verdict() == Verdict.VALID && hasTargets(TargetsResult.Status.MET)) {
      targetsMet++;
    }
  }

  /** Makes a run stand for its verdict instead of the first such run, if there is one. */
  public void prefer(SeedResult result) {
    first.replace(result.verdict(), result);
  }

  /** Records why the program gets no further seeds. Its medians would not be comparable then. */
  void cutShort(String why) {
    whyCutShort = Optional.of(why);
  }

  /** Returns why the program did not run all seeds; empty if it did. */
  public Optional<String> whyCutShort() {
    return whyCutShort;
  }

  public boolean hangs() {
    return hangs;
  }

  public String name() {
    return name;
  }

  public SweepSummary summary() {
    return summary;
  }

  public List<Run> runs() {
    return Collections.unmodifiableList(runs);
  }

  /** Returns the first run with this verdict, unless another is {@linkplain #prefer preferred}. */
  public Optional<SeedResult> first(Verdict verdict) {
    return Optional.ofNullable(first.get(verdict));
  }

  /**
   * Returns the median of a figure over all runs, or NaN if they were cut short. Infinity and NaN
   * sort last.
   */
  public double median(ToDoubleFunction<RunFigures> figure) {
    return whyCutShort.isPresent()
        ? Double.NaN
        : Figures.median(runs.stream().map(Run::figures).map(figure::applyAsDouble).toList());
  }

  /** Says how many runs were valid, such as {@code 98 of 100}. */
  public String valid() {
    return (runs.size() - summary.failures()) + " of " + runs.size();
  }

  /** Says how many runs were valid and met the targets; empty if there are no targets. */
  public Optional<String> targetsMet() {
    return targets.map(any ->
        hasTargets(TargetsResult.Status.NOT_JUDGED) ? "not judged" : Long.toString(targetsMet));
  }

  private boolean hasTargets(TargetsResult.Status status) {
    return targets.filter(it -> it.status() == status).isPresent();
  }

  /** Returns one run as a line of JSON. A latency without a number is null. */
  public String json(SeedResult result, RunFigures figures) {
    Map<String, Object> more = new LinkedHashMap<>();
    more.put("node", name);
    more.put(Results.MISSING_COUNT, figures.missing());
    more.put("half-ms", Double.isFinite(figures.halfMillis()) ? (long) figures.halfMillis() : null);
    more.put("all-ms", Double.isFinite(figures.allMillis()) ? (long) figures.allMillis() : null);
    more.put("msgs-per-value", Ratio.of(result.serverMessages(), Math.max(1, result.attempts())));
    more.put("bytes-per-value", Math.round(figures.bytesPerValue() * 1000) / 1000.0);
    return SweepSummary.json(result, more);
  }
}
