package glomers.workbench.compare;

import static java.math.RoundingMode.HALF_UP;

import glomers.workbench.checker.Verdict;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.report.ProgramSweep.Run;
import glomers.workbench.report.RunFigures;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The page data for one program's runs with many seeds. {@code spread.js} draws it. Immutable.
 *
 * @param valid how many runs were valid
 * @param half the strip for the median stable latency
 * @param all the strip for the maximum stable latency
 * @param cost the strip for the messages per value
 * @param bytes the strip for the bytes per value; null if they were not counted
 */
record SweepStrips(int runs, long valid, Strip half, Strip all, Strip cost, Strip bytes) {
  private static final int MAX_DOTS = 200;

  /** How many of the first invalid runs, and of the first unknown ones, always get a dot. */
  private static final int MIN_FAILURES = 20;

  /** A figure of many runs. */
  record Strip(Figure median, List<Dot> dots) {}

  /** One run. The seed is text, because JavaScript would round a large one. */
  record Dot(String seed, String verdict, Figure figure) {}

  /**
   * A figure's text, as in the terminal's table, and its position on the axis.
   *
   * @param number rounded like the text; null if the figure is infinite or unknown
   */
  record Figure(String text, BigDecimal number, boolean isInfinite) {
    static Figure of(double exact, int decimals) {
      BigDecimal rounded =
          Double.isFinite(exact) ? BigDecimal.valueOf(exact).setScale(decimals, HALF_UP) : null;
      return new Figure(RunFigures.text(exact, decimals), rounded, Double.isInfinite(exact));
    }
  }

  static SweepStrips of(ProgramSweep sweep) {
    return new SweepStrips(
        sweep.runs().size(),
        sweep.runs().size() - sweep.summary().failures(),
        strip(sweep, RunFigures::medianDelay, 0),
        strip(sweep, RunFigures::longestDelay, 0),
        strip(sweep, RunFigures::messagesPerValue, 1),
        Double.isNaN(sweep.median(RunFigures::bytesPerValue))
            ? null
            : strip(sweep, RunFigures::bytesPerValue, 0));
  }

  private static Strip strip(
      ProgramSweep sweep, ToDoubleFunction<RunFigures> figure, int decimals) {
    ToDoubleFunction<Run> ofRun = run -> figure.applyAsDouble(run.figures());
    List<Dot> dots =
        sample(sweep.runs(), ofRun).stream()
            .map(run ->
                new Dot(
                    Long.toString(run.seed()),
                    run.verdict().name().toLowerCase(Locale.ROOT),
                    Figure.of(ofRun.applyAsDouble(run), decimals)))
            .toList();
    return new Strip(Figure.of(sweep.median(figure), decimals), dots);
  }

  /**
   * Chooses the extremes and the first failures, and fills up with the first seeds, which are a
   * fair sample.
   */
  private static List<Run> sample(List<Run> runs, ToDoubleFunction<Run> figure) {
    Comparator<Run> byFigure = Comparator.comparingDouble(figure);
    return Stream.of(
            runs.stream().min(byFigure).stream(),
            runs.stream().max(byFigure).stream(),
            runs.stream()
                .filter(run -> Double.isFinite(figure.applyAsDouble(run)))
                .max(byFigure)
                .stream(),
            runs.stream().filter(run -> run.verdict() == Verdict.INVALID).limit(MIN_FAILURES),
            runs.stream().filter(run -> run.verdict() == Verdict.UNKNOWN).limit(MIN_FAILURES),
            runs.stream())
        .flatMap(some -> some)
        .distinct()
        .limit(MAX_DOTS)
        .sorted(Comparator.comparingLong(Run::seed))
        .toList();
  }
}
