package glomers.workbench.report;

import glomers.workbench.finding.Phrases;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.Setting;
import glomers.workbench.scenario.Setting.Subject;
import glomers.workbench.scenario.Settings;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Describes a scenario in one line. */
public final class ScenarioText {
  private ScenarioText() {}

  /** All settings of a scenario except its seed. */
  public static String settings(Scenario scenario) {
    return text(scenario, setting -> true);
  }

  /** The settings that decide what happens in a run, without those that only its verdict needs. */
  public static String runSettings(Scenario scenario) {
    return text(scenario, setting -> setting.subject() != Subject.VERDICT);
  }

  /** Such as {@code , latency 100 ms, topology line}; omits each setting that has its default. */
  public static String latencyAndTopology(Scenario scenario) {
    String text =
        text(
            scenario,
            List.of(Settings.LATENCY, Settings.TOPOLOGY, Settings.TOPOLOGY_DELAY)::contains);
    return text.isEmpty() ? "" : ", " + text;
  }

  private static String text(Scenario scenario, Predicate<Setting<?>> chosen) {
    return Settings.BY_SUBJECT.stream()
        .filter(chosen)
        .map(setting -> setting.text(scenario))
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** Names what makes a challenge's scenario hard, in a word or two. */
  public static String difficulty(Scenario scenario) {
    if (scenario.hasCrashes()) {
      return "crashes";
    }
    return scenario.faults().contains(FaultKind.PARTITION)
        ? "partitions"
        : Phrases.count(scenario.nodeCount(), "node");
  }
}
