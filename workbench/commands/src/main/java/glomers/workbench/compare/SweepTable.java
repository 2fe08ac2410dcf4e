package glomers.workbench.compare;

import glomers.workbench.checker.Verdict;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.report.Row;
import glomers.workbench.report.RunFigures;
import glomers.workbench.run.SeedResult;
import java.util.List;

/** The table of a comparison over many seeds: a row for each program, at most 80 columns wide. */
public final class SweepTable {
  private static final String CELLS = " %12s %10s %10s %9s %9s %10s";

  private static final String LEGEND =
      """
      The figures are medians over all runs. Only messages between nodes count.
      bytes: the size of these messages' bodies, as compact JSON
      %s
      for ever: values were missing at the end
      """
          .formatted(RunFigures.DELAY);

  private SweepTable() {}

  /** Returns the table with its legend. A program's failure and remarks follow its row. */
  public static String of(List<ProgramSweep> programs) {
    int width = ComparisonTable.nameWidth(programs.stream().map(ProgramSweep::name));
    boolean hasTargets = programs.get(0).targetsMet().isPresent();
    StringBuilder table =
        new StringBuilder(
            line("", width, "", "messages", "bytes", "median", "longest", hasTargets ? "met" : ""));
    table.append(
        line(
            "",
            width,
            "valid runs",
            "per value",
            "per value",
            "delay",
            "delay",
            hasTargets ? "targets" : ""));
    for (ProgramSweep program : programs) {
      table.append(
          line(
              program.name(),
              width,
              program.valid(),
              RunFigures.text(program.median(RunFigures::messagesPerValue), 1),
              RunFigures.text(program.median(RunFigures::bytesPerValue), 0),
              RunFigures.millis(program.median(RunFigures::medianDelay)),
              RunFigures.millis(program.median(RunFigures::longestDelay)),
              program.targetsMet().orElse("")));
      table.append(Row.block(program.summary().remarks()));
      program
          .first(Verdict.INVALID)
          .or(() -> program.first(Verdict.UNKNOWN))
          .map(run -> failure("", run))
          .ifPresent(table::append);
    }
    return table + "\n" + LEGEND;
  }

  /**
   * Formats a failed run's seed and summary, and the command that repeats it. The summary follows
   * {@code prefix}.
   */
  static String failure(String prefix, SeedResult run) {
    return new Row("seed " + run.seed(), prefix + run.summary())
        + "\n"
        + Row.repeating(run.command())
        + "\n";
  }

  private static String line(String name, int width, Object... cells) {
    return ComparisonTable.nameCell(name, width) + CELLS.formatted(cells).stripTrailing() + "\n";
  }
}
