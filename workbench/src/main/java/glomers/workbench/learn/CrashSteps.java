package glomers.workbench.learn;

import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;

/** The steps to the challenge {@code crash}, after those to 3c. */
final class CrashSteps {
  static final List<Step> ALL =
      List.of(
          step("restart", "has its values again after a crash", 4, CrashScenarios::restart),
          step("received", "keeps what other nodes sent it, too", 4, CrashScenarios::received),
          step("resend", "sends again what others may lack", 3, CrashScenarios::oneByOne),
          step("safe", "acknowledges only what a crash can't take", 18, CrashScenarios::atOnce),
          step("replies", "ignores replies from before a crash", 3, CrashScenarios::oldReplies),
          step("blackout", "survives a crash of all nodes at once", 10, CrashScenarios::blackout));

  private CrashSteps() {}

  private static Step step(String id, String sentence, int runs, LongFunction<Scenario> scenario) {
    List<RealRun> real = List.of(RealRun.of(scenario.apply(0)));
    return new Step(
        id, Challenge.CRASH, sentence, new ScenarioCheck(runs, scenario, real), Set.of());
  }
}
