package glomers.workbench.analyze.maelstrom;

import glomers.workbench.analyze.maelstrom.JournalSummary.Start;
import glomers.workbench.history.Operation;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts Maelstrom's kills and pauses to the workbench's faults. Times are on the history's
 * clock. Not thread-safe.
 *
 * <p>The history has two lines for each action of the nemesis, and the action takes effect between
 * them. Like a partition, a pause is taken to span all four of its lines. A crash needs better
 * times, because they decide which values it erased. So it begins with the last message that a
 * killed node sent, and ends for each node when its new {@code init} arrives.
 */
final class Outages {
  /** The crashes and pauses that hit at least one node, in order. */
  final List<InjectedFault> faults = new ArrayList<>();

  private final Map<String, List<Start>> starts;
  private final long origin;

  /**
   * Reads the faults.
   *
   * @param starts the starts of each node, on the journal's clock
   * @param origin the journal's time at the history's time 0
   */
  Outages(List<Operation> history, Map<String, List<Start>> starts, long origin) {
    this.starts = starts;
    this.origin = origin;
    long previous = 0;
    for (Operation line : history.stream().filter(it -> !it.byClient()).toList()) {
      if (line.value().orElse("") instanceof Map<?, ?> states) { // the action's second line
        switch (line.function()) {
          case "kill" -> add(CrashKind.CRASH, states, "killed", previous);
          case "pause" -> add(FaultKind.PAUSE, states, "paused", previous);
          case "resume" -> openPauses().forEach(pause -> pause.end(line.time()));
          default -> {}
        }
      }
      previous = line.time();
    }
  }

  /** Adds a fault that hit the nodes which {@code states} maps to {@code hit}, if there are any. */
  private void add(Fault.Kind kind, Map<?, ?> states, String hit, long from) {
    List<String> nodes = starts.keySet().stream().filter(it -> hit.equals(states.get(it))).toList();
    if (nodes.isEmpty()) {
      return;
    }
    Fault fault = Fault.stop(kind, nodes, 0);
    int number = 1 + (int) faults.stream().filter(it -> it.is(kind)).count();
    InjectedFault injected = new InjectedFault(fault, number, from, fault.effect());
    faults.add(injected);
    nodes.forEach(node -> injected.affect());
    for (String node : fault.crashed()) {
      openPauses().forEach(pause -> pause.endFor(node, from));
      for (Start start : restart(node, from).stream().toList()) {
        injected.begin(Math.max(injected.begin(), start.lastSent() - origin));
        injected.end(Math.min(injected.end().orElse(Long.MAX_VALUE), start.time() - origin));
        injected.endFor(node, start.time() - origin);
      }
    }
  }

  private List<InjectedFault> openPauses() {
    return faults.stream().filter(it -> it.is(FaultKind.PAUSE) && it.end().isEmpty()).toList();
  }

  /** Returns the node's first start after a time, with times on the journal's clock. */
  Optional<Start> restart(String node, long after) {
    return starts.getOrDefault(node, List.of()).stream()
        .filter(it -> it.time() - origin > after)
        .findFirst();
  }

  /** Returns the last fault that may have affected {@code node} at some time in an interval. */
  Optional<InjectedFault> during(String node, long from, long to) {
    return faults.stream()
        .filter(
            it -> it.fault().nodes().contains(node) && it.from() <= to && from <= it.endFor(node))
        .reduce((earlier, later) -> later);
  }
}
