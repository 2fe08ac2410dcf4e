package glomers.workbench.maelstrom;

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
 * The partitions in a history. Maelstrom writes a line before it changes the network and one
 * afterwards, so a partition lasts from the first of its four lines to the last. We write two.
 */
public final class Partitions {
  private Partitions() {}

  /** The partitions, with the links that they cut between these nodes. */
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

  /** The first line has the shape. In the second, each node has the senders that it drops. */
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
    String detail = links.isEmpty() ? shape : PartitionShape.describe(shape, nodes, links);
    return Fault.cut(FaultKind.PARTITION, detail, links);
  }
}
