package glomers.workbench.shrink;

import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Removes nodes, the last first, together with their operations. If the scenario then no longer
 * fails, tries to move the operations to another node instead.
 */
final class FewerNodes implements Reduction {
  /** The sizes to which a large cluster is cut first, to save a costly run for each node. */
  private static final List<Integer> SHORTCUTS = List.of(4, 8, 12);

  @Override
  public Scenario reduce(Scenario scenario, Predicate<Scenario> fails) {
    Scenario best =
        SHORTCUTS.stream()
            .filter(size -> 2 * size <= scenario.nodeCount())
            .map(size -> firstNodes(scenario, size))
            .filter(fails)
            .findFirst()
            .orElse(scenario);
    // A node that is alone can get nothing back from others: another failure, which looks the same.
    int least = scenario.hasCrashes() ? 2 : 1;
    for (int node = best.nodeCount() - 1; node >= 0 && best.nodeCount() > least; node--) {
      Scenario all = best;
      int gone = node;
      int next = (node + 1) % all.nodeCount();
      int previous = (node + all.nodeCount() - 1) % all.nodeCount();
      best =
          Stream.of(gone, next, previous)
              .map(heir -> without(all, gone, heir))
              .filter(fails)
              .findFirst()
              .orElse(all);
    }
    return best;
  }

  private static Scenario firstNodes(Scenario scenario, int count) {
    Scenario rest = scenario;
    for (int node = scenario.nodeCount() - 1; node >= count; node--) {
      rest = without(rest, node, node);
    }
    return rest;
  }

  /**
   * Removes a node and its faults. If the nodes are numbered, those after it are renumbered.
   *
   * @param heir the node that gets its operations; if it is the node itself, they are removed, too
   */
  private static Scenario without(Scenario scenario, int gone, int heir) {
    List<String> others = new ArrayList<>(scenario.nodeIds());
    others.remove(gone);
    List<String> left =
        NodeNames.areNumbered(scenario.nodeIds()) ? NodeNames.numbered(others.size()) : others;
    Map<String, String> names = new LinkedHashMap<>(); // the new names, by the old ones
    others.forEach(name -> names.put(name, left.get(others.indexOf(name))));
    List<ScheduledFault> faults = new ArrayList<>();
    for (ScheduledFault timed : scenario.schedule().scheduledFaults()) {
      timed
          .fault()
          .renamed(names)
          .ifPresent(it -> faults.add(new ScheduledFault(timed.fromNanos(), timed.toNanos(), it)));
    }
    if (heir != gone) {
      names.put(scenario.nodeIds().get(gone), names.get(scenario.nodeIds().get(heir)));
    }
    List<ScheduledOperation> operations =
        scenario.schedule().invocations().stream()
            .filter(operation -> names.containsKey(operation.node()))
            .map(operation ->
                new ScheduledOperation(
                    operation.atNanos(), names.get(operation.node()), operation.broadcast()))
            .toList();
    return ScenarioBuilder.of(scenario)
        .nodes(left)
        .concurrency(Math.max(1, scenario.concurrency() / scenario.nodeCount()) * left.size())
        .schedule(Schedule.of(operations, faults))
        .build();
  }
}
