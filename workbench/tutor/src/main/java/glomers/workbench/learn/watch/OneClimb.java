package glomers.workbench.learn.watch;

import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.text.Figures;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Climbs without a terminal: prints plain lines, or JSON, and gives an exit status. */
public final class OneClimb {
  private static final int FAILED = 1;
  private static final int UNKNOWN = 2;

  private OneClimb() {}

  /**
   * Climbs several times in the same JVM, as saves do. Prints the median of the times if there are
   * several.
   *
   * @param json gets each climb as a JSON object
   * @return the exit status of the last climb
   */
  public static int repeat(PrintedClimb climb, int times, Optional<PrintStream> json)
      throws IOException, InterruptedException {
    List<Double> seconds = new ArrayList<>();
    int status = 0;
    for (int i = 0; i < times; i++) {
      long begin = System.currentTimeMillis();
      Optional<List<StepReport>> reports = climb.run(begin, "");
      status = reports.map(OneClimb::status).orElse(FAILED);
      seconds.add((System.currentTimeMillis() - begin) / 1e3);
      if (json.isPresent()) {
        climb.addCostsToJson();
      } else if (i == times - 1) {
        climb.showCostsAndNext();
      }
      if (i == times - 1) {
        climb.lookBeyond();
      }
      json.ifPresent(to -> to.println(climb.json()));
    }
    if (times > 1) {
      climb
          .out()
          .printf(
              Locale.ROOT,
              "time per attempt: median %.2f s, fastest %.2f s, slowest %.2f s (%d runs)%n",
              Figures.median(seconds),
              Collections.min(seconds),
              Collections.max(seconds),
              times);
    }
    return status;
  }

  private static int status(List<StepReport> reports) {
    StepReport last = reports.getLast();
    return !last.stops() ? 0 : last.result() instanceof StepResult.Failed ? FAILED : UNKNOWN;
  }
}
