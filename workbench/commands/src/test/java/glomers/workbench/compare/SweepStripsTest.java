package glomers.workbench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.Verdict;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.report.RunFigures;
import glomers.workbench.run.SeedResult;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SweepStripsTest {
  @Test
  void a_full_strip_keeps_the_extremes_and_the_first_failures_and_its_median_uses_all_runs() {
    ProgramSweep sweep = new ProgramSweep("mine");
    for (int seed = 0; seed <= 1000; seed++) {
      boolean fails = seed > 700;
      double millis = fails ? Double.POSITIVE_INFINITY : seed == 300 ? 0 : seed + 1;
      Verdict verdict = fails ? Verdict.INVALID : Verdict.VALID;
      sweep.add(
          new SeedResult(
              seed, verdict, false, 1, 0, 0, 0, 0, 0, List.of(), List.of(), Optional.empty(), ""),
          new RunFigures(fails ? 1 : 0, millis, millis, 0, 0, true));
    }

    SweepStrips.Strip strip = SweepStrips.of(sweep).all();

    assertThat(strip.median().text()).isEqualTo("501");
    assertThat(strip.dots())
        .hasSize(200)
        .extracting(SweepStrips.Dot::seed)
        .contains("300", "700", "701", "702");
  }
}
