package glomers.workbench.learn;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;

/** The steps to the challenge {@code crash}, after those to 3c. */
final class CrashSteps {
  static final List<Step> ALL =
      List.of(
          step("restart", "has its values again after a crash", runs(4, CrashScenarios::restart)),
          step(
              "received", "keeps what other nodes sent it, too", runs(4, CrashScenarios::received)),
          step("resend", "sends again what others may lack", runs(3, CrashScenarios::oneByOne)),
          step(
              "safe",
              "acknowledges only what a crash can't take",
              Check.All.of(runs(18, CrashScenarios::atOnce), runs(2, CrashScenarios::beforeSync))),
          step(
              "replies",
              "ignores replies from before a crash",
              runs(3, CrashScenarios::oldReplies),
              FindingKind.ROUNDED_ID),
          step(
              "blackout",
              "survives a crash of all nodes at once",
              runs(10, CrashScenarios::blackout)));

  private CrashSteps() {}

  private static Step step(String id, String sentence, Check check, FindingKind... kinds) {
    return new Step(id, Challenge.CRASH, sentence, check, Set.of(kinds));
  }

  private static Check runs(int seeds, LongFunction<Scenario> scenario) {
    return new ScenarioCheck(seeds, scenario, List.of(RealRun.of(scenario.apply(0))));
  }
}
