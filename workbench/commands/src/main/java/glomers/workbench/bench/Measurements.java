package glomers.workbench.bench;

import glomers.workbench.text.Figures;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measured values by metric and program, in the order in which they were added. The figure of a
 * metric is the median of its values. Not thread-safe.
 */
final class Measurements {
  private final Map<Metric, Map<String, List<Double>>> values = new LinkedHashMap<>();

  /** Adds a value of the program of that name; NaN if the system does not report it. */
  void add(Metric metric, String name, double value) {
    values
        .computeIfAbsent(metric, m -> new LinkedHashMap<>())
        .computeIfAbsent(name, n -> new ArrayList<>())
        .add(value);
  }

  /** The metrics of a group that were measured. */
  List<Metric> metrics(Metric.Group group) {
    return values.keySet().stream().filter(metric -> metric.group() == group).toList();
  }

  /** The median; NaN if nothing was measured. */
  double of(Metric metric, String name) {
    return Figures.median(values.getOrDefault(metric, Map.of()).getOrDefault(name, List.of()));
  }

  /** The value divided by another program's; NaN if one is missing, or the other's is 0. */
  double ratio(Metric metric, String name, String other) {
    double base = of(metric, other);
    return base == 0 ? Double.NaN : of(metric, name) / base;
  }
}
