package glomers.workbench.bench;

import static java.util.stream.Collectors.joining;

import glomers.workbench.program.SystemUnderTest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How cost grows with the number of nodes, the rate of requests, and the number of values.
 * Immutable.
 *
 * <p>Simulated figures are the same in every run. Figures of processes depend on the machine.
 */
public record Scaling(List<ScalingTable<?>> tables, boolean quick) {
  private static final String LEGEND =
      """
      The "power of" rows show how each column grows from the first row to the last: 0 is constant,
      1 is linear, and 2 is quadratic. "msgs" counts messages between nodes. "delay" is how long an
      acknowledged value was missing from reads.
      """;

  public Scaling {
    tables = List.copyOf(tables);
  }

  /**
   * Measures programs, simulated in this process and as processes of their own.
   *
   * @param progress follows the tables
   * @throws BenchException if a program fails
   */
  public static Scaling run(
      List<SystemUnderTest> systems, ScalingConfig config, Bench.Progress progress)
      throws BenchException, InterruptedException {
    List<ScalingTable<?>> tables = new ArrayList<>();
    try (NodeLauncher launcher = new NodeLauncher(BenchConfig.TIMEOUT_SECONDS)) {
      ScalingTables all = new ScalingTables(systems, config, launcher);
      List<Table> due =
          List.of(
              all::simulatedByNodes,
              all::simulatedByRate,
              all::simulatedByValues,
              all::started,
              all::processesByNodes,
              all::processesByRate,
              all::processesByValues);
      for (Table table : due) {
        progress.begin("table", tables.size(), due.size());
        launcher.run(() -> tables.add(table.measure()));
      }
    }
    return new Scaling(tables, config.quick());
  }

  /** Measures a table. */
  private interface Table {
    ScalingTable<?> measure() throws BenchException, InterruptedException;
  }

  /** Tables of at most 100 columns. */
  public String text() {
    String note = quick ? "This was a quick run, too short to show a trend.\n" : "";
    return tables.stream().map(ScalingTable::text).collect(joining("\n")) + "\n" + note + LEGEND;
  }

  /** The same as a map for JSON. */
  public Map<String, Object> toMap() {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("quick", quick);
    tables.forEach(table -> map.put(table.key(), table.toList()));
    return map;
  }
}
