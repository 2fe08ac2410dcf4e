package glomers.workbench.learn.steps;

import glomers.common.node.LogEntry;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.message.Packet;
import glomers.workbench.run.watch.Coverage;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.trace.LibraryDecisions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Detects nodes that are still exchanging values ten seconds after all values were delivered.
 * Confined to the event-loop thread.
 */
final class EndlessValues implements HabitCheck.Detector {
  /**
   * The values to broadcast. They are large, so they can't be mistaken for counts. The detector
   * ignores the minimum and maximum, because a node may keep sending them to summarise its state.
   */
  static final List<Long> VALUES = List.of(1_000_357L, 1_001_317L, 1_000_037L, 1_000_677L);

  private static final Pattern MIDDLE_VALUES =
      Pattern.compile("(?<!\\d)(" + VALUES.get(0) + "|" + VALUES.get(3) + ")(?!\\d)");

  /** A process takes time to answer. What it sends this soon after a request counts as prompted. */
  static final long PROMPT_NANOS = Scenario.millis(5);

  private static final String IF_RETRIES =
      "If these messages are retries, they should stop once acknowledged.";
  static final String IF_GOSSIP = "That is fine if your nodes gossip on purpose. " + IF_RETRIES;

  private final List<String> nodes;
  private final Coverage coverage;
  // Counting stops at the first read, because a read may prompt nodes to exchange values.
  private boolean hasSeenRead;
  private long completeAt; // the time at which all nodes first had all values
  private int count; // the number of messages that resent values after delivery was complete
  private Entry last;
  private Response response; // for a late message that expects a reply; null until there is one
  private long promptNanos = PROMPT_NANOS; // 0 in a simulation, where work takes no time
  private Decision decision = Decision.NONE; // what the library did with that message
  private Decision latestDecision = Decision.NONE; // the same for the message that was handled last
  private final Map<String, LibraryDecisions> libraries = new TreeMap<>(); // by node

  /** What the library did with a message, as a sentence, and whether it rejected the message. */
  private record Decision(String text, boolean isRejection) {
    static final Decision NONE = new Decision("", false);
  }

  EndlessValues(List<String> nodes) {
    this.nodes = nodes;
    coverage = new Coverage(nodes);
  }

  @Override
  public void add(Entry entry) {
    Packet packet = entry.packet();
    hasSeenRead |= NodeNames.isClient(packet.src()) && packet.type().equals("read");
    if (!coverage.isComplete(Set.of())) {
      completeAt = entry.arrived();
      count = 0;
    } else if (!hasSeenRead
        && nodes.containsAll(List.of(packet.src(), packet.dest()))
        && MIDDLE_VALUES.matcher(new String(packet.json(), StandardCharsets.UTF_8)).find()) {
      count++;
      last = entry;
      // This leaves the receiver at least five seconds to reply.
      boolean isLate = entry.sent() - completeAt >= Scenario.seconds(5);
      if (response == null && isLate && packet.hasMsgId() && !packet.isReply()) {
        response = new Response(entry);
      }
    }
    if (response != null && response.offer(entry, promptNanos)) {
      decision = latestDecision;
    }
    coverage.delivering(packet, entry.arrived());
  }

  /** A simulated node handles a message right before the message enters the journal. */
  @Override
  public void handles(String node, Packet packet, Runnable code) {
    promptNanos = 0;
    latestDecision = Decision.NONE;
    code.run();
  }

  @Override
  public void debug(String node, LogEntry entry) {
    libraries
        .computeIfAbsent(node, any -> new LibraryDecisions())
        .read(entry)
        .map(line -> " The library in " + node + " reports: " + line + ".")
        .ifPresent(
            text -> latestDecision = new Decision(text, !(entry instanceof LogEntry.Completed)));
  }

  /** The library logs a refusal at the usual level. */
  @Override
  public void reports(String node, LogEntry entry) {
    if (entry instanceof LogEntry.Refused) {
      debug(node, entry);
    }
  }

  /** Whether the quoted request failed: it got an error, or the library rejected its reply. */
  private boolean hasFailed() {
    return (response != null && response.isError()) || decision.isRejection;
  }

  @Override
  public Optional<Finding> finding() {
    if (count == 0 || last.sent() - completeAt < Scenario.seconds(10)) {
      return Optional.empty();
    }
    double seconds = (last.sent() - completeAt) / 1e9;
    String text =
        String.format(
            Locale.ROOT,
            "nodes were still exchanging values %.0f s after all values had reached all nodes. They sent"
                + " %.1f such messages per second, for example: %s\n"
                + "%s",
            seconds,
            count / seconds,
            response == null ? last.packet().text() : response.text() + decision.text,
            hasFailed() ? IF_RETRIES : IF_GOSSIP);
    return Optional.of(new Finding(FindingKind.ENDLESS_VALUES, text));
  }
}
