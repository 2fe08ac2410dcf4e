package glomers.workbench.run;

import glomers.workbench.checker.SetFull;
import glomers.workbench.run.TargetsResult.Status;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Setting;
import glomers.workbench.scenario.Settings;
import glomers.workbench.scenario.Targets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Checks a test against the targets of its challenge. Thread-safe. */
final class TargetsCheck {
  private TargetsCheck() {}

  /**
   * Checks a test.
   *
   * @param messages messages between nodes per operation
   * @param replies those of them that are replies
   * @param inDoubt whether messages were delivered so late that the latencies are not reliable
   */
  static TargetsResult check(
      Targets targets,
      Scenario scenario,
      double messages,
      double replies,
      SetFull.Result workload,
      boolean inDoubt) {
    List<String> otherSettings = otherSettings(targets, scenario);
    if (!otherSettings.isEmpty()) {
      return new TargetsResult(Status.NOT_JUDGED, otherSettings, List.of(), false);
    }
    Map<String, String> misses = misses(targets, messages, replies, workload.stableLatencies());
    boolean isCertain = !inDoubt || targets.areFarExceededBy(messages);
    Status status = misses.isEmpty() ? Status.MET : isCertain ? Status.MISSED : Status.IN_DOUBT;
    return new TargetsResult(
        status,
        List.copyOf(misses.values()),
        List.copyOf(misses.keySet()),
        targets.areMissedBy(workload.stableLatencies()));
  }

  /** Maps each missed target to a description of the miss. */
  private static Map<String, String> misses(
      Targets targets, double messages, double replies, Map<String, Long> latencies) {
    Map<String, String> misses = new LinkedHashMap<>();
    if (messages >= targets.messagesPerOperation()) {
      misses.put(
          String.format(
              Locale.ROOT, "under %.0f messages per operation", targets.messagesPerOperation()),
          String.format(
              Locale.ROOT,
              "%.1f messages per operation, but the target is under %.0f"
                  + (replies > 0 ? " (replies account for %.1f)" : ""),
              messages,
              targets.messagesPerOperation(),
              replies));
    }
    if (latencies.isEmpty()) {
      misses.put("measurable delays", "no read showed a value, so no delay was measured");
    } else {
      checkLatency(latencies.get("0.5"), targets.medianMillis(), "median", misses);
      checkLatency(latencies.get("1"), targets.maxMillis(), "longest", misses);
    }
    return misses;
  }

  private static void checkLatency(
      long millis, long targetMillis, String which, Map<String, String> misses) {
    if (millis >= targetMillis) {
      misses.put(
          which + " delay under " + targetMillis + " ms",
          "the %s delay is %s ms, but the target is under %s ms"
              .formatted(which, millis, targetMillis));
    }
  }

  /** The settings in which a scenario differs from the challenge with these targets. */
  private static List<String> otherSettings(Targets targets, Scenario scenario) {
    Scenario challenge =
        ScenarioBuilder.of(Challenge.withTargets(targets).orElse(Challenge.NONE)).build();
    List<String> others = new ArrayList<>();
    for (Setting<?> setting : Settings.ALL) {
      String given = setting.word(scenario);
      String wanted = setting.word(challenge);
      if (setting.isForTargets() && !given.equals(wanted)) {
        others.add(setting.flag() + " is " + given + ", not " + wanted);
      }
    }
    if (!scenario.faults().isEmpty()) {
      others.add("the network has faults");
    }
    if (scenario.repeatShare() > 0) {
      others.add("clients broadcast some values more than once");
    }
    if (scenario.schedule().operations().isPresent()) {
      others.add("the operations follow a fixed schedule");
    }
    return others;
  }
}
