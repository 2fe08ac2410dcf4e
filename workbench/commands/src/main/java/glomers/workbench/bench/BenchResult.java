package glomers.workbench.bench;

import glomers.workbench.finding.Phrases;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.text.Columns;
import glomers.workbench.text.Figures;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The result of a bench, as text and as a map for JSON. Immutable. */
public record BenchResult(
    List<SystemUnderTest> systems,
    BenchConfig config,
    Platform platform,
    Measurements measurements) {
  private static final int RATIO_DECIMALS = 2;

  public BenchResult {
    systems = List.copyOf(systems);
  }

  /** Tables of at most 100 columns, and the machine that they were measured on. */
  public String text() {
    StringBuilder text = new StringBuilder();
    for (Metric.Group group : Metric.Group.values()) {
      text.append(group.title()).append('\n').append(table(group)).append('\n');
    }
    return text.append(legend()).toString();
  }

  /** The same as a map for JSON. */
  public Map<String, Object> toMap() {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("quick", config.quick());
    map.put("setting", platform.toMap());
    map.put("messages", config.messages());
    map.put("window", config.window());
    map.put("starts", config.starts());
    map.put("rounds", config.rounds());
    map.put("programs", systems.stream().map(this::program).toList());
    return map;
  }

  private String table(Metric.Group group) {
    List<Metric> metrics = measurements.metrics(group);
    List<List<String>> rows = new ArrayList<>();
    List<String> heads = new ArrayList<>(List.of(""));
    metrics.forEach(metric -> heads.addAll(List.of(metric.label(), "ratio")));
    rows.add(heads);
    for (SystemUnderTest system : systems) {
      List<String> row = new ArrayList<>(List.of("  " + system.label()));
      for (Metric metric : metrics) {
        row.add(Figures.text(measurements.of(metric, system.label()), metric.decimals()));
        row.add(Figures.text(ratio(metric, system), RATIO_DECIMALS));
      }
      rows.add(row);
    }
    return String.join("\n", Columns.ofFigures(rows)) + "\n";
  }

  private Map<String, Object> program(SystemUnderTest system) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("name", system.label());
    map.put("command", system.command());
    Map<String, Object> ratios = new LinkedHashMap<>();
    for (Metric.Group group : Metric.Group.values()) {
      for (Metric metric : measurements.metrics(group)) {
        double median = measurements.of(metric, system.label());
        map.put(metric.key(), Figures.json(median, metric.decimals()));
        ratios.put(metric.key(), Figures.json(ratio(metric, system), RATIO_DECIMALS + 1));
      }
    }
    map.put("ratio-to-first", ratios);
    return map;
  }

  private double ratio(Metric metric, SystemUnderTest system) {
    return measurements.ratio(metric, system.label(), systems.get(0).label());
  }

  private String legend() {
    String memory =
        platform.reportsMemory() ? "" : "Memory was not measured: this system has no /proc.\n";
    String quick = config.quick() ? "This was a quick run, so the figures are not reliable.\n" : "";
    return String.format(
        Locale.ROOT,
        "%s%sRatios are relative to %s.%nStart times are medians (%d rounds with one node, %s with"
            + " %d nodes at once).%nMemory, throughput and round trips are medians of %s.%nRead"
            + " latency after one new broadcast is the median of %d reads.%nFor throughput, a new"
            + " process gets two batches of %,d broadcasts, with up to %,d in flight.%n"
            + "\"filled MB\" is measured after the"
            + " first batch. Peak memory and CPU time cover both batches.%nMachine: %d cores, load"
            + " %s before the run, %s%nJava: %s%n",
        quick,
        memory,
        systems.get(0).label(),
        config.starts(),
        Phrases.count(config.concurrentStartRounds(), "round"),
        config.concurrentStarts(),
        Phrases.count(config.rounds(), "round"),
        config.reads(),
        config.messages(),
        config.window(),
        platform.cores(),
        Figures.text(platform.load(), 1),
        platform.system(),
        platform.java());
  }
}
