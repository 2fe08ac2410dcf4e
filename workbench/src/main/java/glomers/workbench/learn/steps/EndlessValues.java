package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.message.Packet;
import glomers.workbench.run.watch.Coverage;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.Scenario;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds nodes that still send each other values ten seconds after every node has every value.
 * Confined to the event-loop thread.
 */
final class EndlessValues implements HabitCheck.Detector {
  /**
   * The values are too large to be mistaken for counts. A digest may contain the least and the
   * greatest, so only the other two are looked for.
   */
  static final List<Long> VALUES = List.of(1_000_357L, 1_001_317L, 1_000_037L, 1_000_677L);

  private static final Pattern FIRST_OR_LAST =
      Pattern.compile("(?<!\\d)(" + VALUES.get(0) + "|" + VALUES.get(3) + ")(?!\\d)");

  private final List<String> nodes;
  private final Coverage coverage;
  private boolean isOver; // a program may send values because it is read
  private long complete; // when every node had every value
  private int count; // of the messages with values since then
  private Entry last;

  EndlessValues(List<String> nodes) {
    this.nodes = nodes;
    coverage = new Coverage(nodes);
  }

  @Override
  public void add(Entry entry) {
    Packet packet = entry.packet();
    isOver |= NodeNames.isClient(packet.src()) && packet.type().equals("read");
    if (!coverage.isComplete(Set.of())) {
      complete = entry.arrived();
      count = 0;
    } else if (!isOver
        && nodes.containsAll(List.of(packet.src(), packet.dest()))
        && FIRST_OR_LAST.matcher(new String(packet.json(), StandardCharsets.UTF_8)).find()) {
      count++;
      last = entry;
    }
    coverage.delivering(packet, entry.arrived());
  }

  @Override
  public Optional<Finding> finding() {
    if (count == 0 || last.sent() - complete < Scenario.seconds(10)) {
      return Optional.empty();
    }
    double seconds = (last.sent() - complete) / 1e9;
    String text =
        String.format(
            Locale.ROOT,
            "%.0f s after every node had every value, nodes still sent each other values, in %.1f"
                + " messages a second: %s\nIf they gossip their values on purpose, that is fine. If they"
                + " retry until a value is acknowledged, the acknowledgement has no effect.",
            seconds,
            count / seconds,
            last.packet().text());
    return Optional.of(new Finding(FindingKind.ENDLESS_VALUES, text));
  }
}
