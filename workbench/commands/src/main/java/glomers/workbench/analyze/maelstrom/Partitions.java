package glomers.workbench.analyze.maelstrom;

import glomers.workbench.history.Operation;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Link;
import glomers.workbench.scenario.PartitionShape;
import glomers.workbench.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Extracts the network partitions from a history. Maelstrom logs two lines when a partition starts,
 * and two when it ends. The partition is taken to span all four lines. The workbench logs one line
 * for the start, and one for the end.
 */
public final class Partitions {
  private Partitions() {}

  /** Returns the history's partitions, each with the links that it cut among {@code nodes}. */
  public static List<InjectedFault> of(List<Operation> history, List<String> nodes) {
    List<Operation> lines =
        history.stream().filter(it -> it.function().endsWith("-partition")).toList();
    List<InjectedFault> partitions = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      if (isStart(lines, i) && !isStart(lines, i - 1)) {
        int count = isStart(lines, i + 1) ? 2 : 1;
        Fault cut = cut(lines.get(i), lines.get(i + count - 1), nodes);
        InjectedFault partition =
            new InjectedFault(cut, partitions.size() + 1, lines.get(i).time(), cut.effect());
        lines.stream().skip(i + count).limit(count).forEach(stop -> partition.end(stop.time()));
        partitions.add(partition);
      }
    }
    return partitions;
  }

  private static boolean isStart(List<Operation> lines, int i) {
    return i >= 0 && i < lines.size() && lines.get(i).function().startsWith("start");
  }

  /**
   * Builds a partition fault from the history lines that start it.
   *
   * @param first the line that names the partition's shape, such as {@code majority}
   * @param second the line that lists the blocked senders for each node
   */
  private static Fault cut(Operation first, Operation second, List<String> nodes) {
    List<Link> links = new ArrayList<>();
    Object last =
        second.value().orElse("") instanceof List<?> pair && pair.size() == 2 ? pair.get(1) : "";
    for (String to : nodes) {
      if (last instanceof Map<?, ?> drops && drops.get(to) instanceof List<?> senders) {
        nodes.stream().filter(senders::contains).forEach(from -> links.add(new Link(from, to)));
      }
    }
    String shape = Printable.text(first.value().orElse("").toString(), 200);
    return links.isEmpty()
        ? Fault.cut(FaultKind.PARTITION, shape, links)
        : PartitionShape.partition(shape, nodes, links);
  }
}
