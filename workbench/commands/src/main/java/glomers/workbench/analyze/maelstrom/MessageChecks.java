package glomers.workbench.analyze.maelstrom;

import glomers.workbench.finding.Findings;
import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import glomers.workbench.message.SentMessages;
import glomers.workbench.run.Analysis;
import glomers.workbench.run.Recovery;
import glomers.workbench.run.Timeouts;
import glomers.workbench.run.storm.EndlessAnswers;
import glomers.workbench.run.storm.MessageStormDetector;
import glomers.workbench.run.storm.RepeatIntervals;
import glomers.workbench.run.storm.Retransmissions;
import glomers.workbench.run.watch.Watcher;
import glomers.workbench.scenario.Scenario;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Checks the messages between nodes for endless traffic: message storms, endless replies and
 * endless retransmission. Times are in nanoseconds and never negative. Not thread-safe.
 */
final class MessageChecks {
  private static final long RECOVERY_NANOS = Timeouts.MAELSTROM.recoveryNanos();

  private final SentMessages messages = new SentMessages(SentMessages.MAX_PER_RUN);
  private final RepeatIntervals intervals = new RepeatIntervals();
  private final Retransmissions retransmissions = Recovery.retransmissions(RECOVERY_NANOS);
  private final MessageStormDetector storms;
  private final List<Watcher> watchers;
  private final Analysis analysis;
  private final long finalReadsBegin;
  private long sentInRecovery;
  private long lastSent;

  /**
   * Creates the checks for one run.
   *
   * @param finalReadsBegin when the first final read began; {@code Long.MAX_VALUE} if there was
   *     none
   * @param clientMessages supplies the number of messages sent to and from clients so far
   */
  MessageChecks(
      Scenario scenario, long finalReadsBegin, LongSupplier clientMessages, Findings findings) {
    this.finalReadsBegin = finalReadsBegin;
    analysis = new Analysis(scenario, findings);
    int nodes = scenario.nodeIds().size();
    storms = new MessageStormDetector(nodes, false, true, messages, clientMessages, findings::add);
    watchers = List.of(storms, new EndlessAnswers(messages, findings::add), intervals);
  }

  void sent(Packet packet, long now) {
    SentMessage sent = messages.sent(packet, now);
    watchers.forEach(watcher -> watcher.sentToNode(packet.src(), packet, sent, now));
    if (isInRecovery(now)) {
      retransmissions.sent(packet, now);
      sentInRecovery++;
      lastSent = now;
    }
  }

  /** Records that a node received a message from a peer, a client or a service. */
  void received(Packet packet, long now) {
    storms.delivering(packet, now);
    if (isInRecovery(now)) {
      retransmissions.arrived(packet, now);
    }
  }

  /** Reports the messages that were still being retransmitted when the final reads began. */
  void end() {
    long silence = Math.min(finalReadsBegin - lastSent, RECOVERY_NANOS);
    analysis.reportRetransmissions(
        Recovery.decide(
            RECOVERY_NANOS, RECOVERY_NANOS, silence, sentInRecovery, intervals, retransmissions),
        node -> false);
  }

  private boolean isInRecovery(long now) {
    return finalReadsBegin - RECOVERY_NANOS <= now && now < finalReadsBegin;
  }
}
