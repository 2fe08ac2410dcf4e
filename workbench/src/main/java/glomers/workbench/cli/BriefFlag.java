package glomers.workbench.cli;

import glomers.workbench.finding.Finding;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.Outcome;
import java.util.List;
import picocli.CommandLine.Option;

/** The flag for results in a few lines, by which people compare programs. */
final class BriefFlag {
  @Option(
      names = "--brief",
      description =
          "Print only the verdict, what was lost and why, how long values took, and the messages."
              + " If a small scenario lists its operations, simulate still prints its events and last reads.")
  private boolean brief;

  /** Refuses it together with another flag. */
  void refuse(ScenarioFlags flags, String other) {
    if (brief) {
      throw flags.bad("--brief would have no effect: " + other + " prints its own results");
    }
  }

  /**
   * Prints the results of a test.
   *
   * @param more further lines of the whole text
   */
  void show(StoredRun run, String more, StoreFlags store) {
    Outcome outcome = run.recording().outcome();
    if (!brief || outcome.stopped()) {
      store.show(run, more);
      return;
    }
    Paint paint = Paint.stdout();
    List<String> found = outcome.findings().stream().map(Finding::kind).toList();
    String block = VerdictText.brief(outcome, run.explanations());
    System.out.print(paint.block(block, outcome.verdict(), found));
    System.out.println(paint.lastLine(outcome.verdict()));
  }
}
