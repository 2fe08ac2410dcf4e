package glomers.workbench.analyze.maelstrom;

import glomers.workbench.finding.Findings;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Lateness;
import glomers.workbench.run.watch.AnswerMonitor;
import glomers.workbench.run.watch.SilencedNodes;
import glomers.workbench.scenario.NodeNames;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * Matches the replies in a journal with the clients' requests. Late replies are not reported,
 * because the journal does not show whether Maelstrom itself caused the delay. Not thread-safe.
 */
final class ReplyMatcher {
  private record Request(String client, OptionalLong msgId) {}

  private final Map<Request, Boolean> isAnswered = new HashMap<>();
  private final AnswerMonitor monitor;

  /**
   * Creates a matcher that reports to {@code findings}.
   *
   * @param hadFault tests whether a fault has been injected so far
   */
  ReplyMatcher(BooleanSupplier hadFault, Findings findings) {
    // AnswerMonitor requires a set of silenced nodes. The set stays empty: only a rejected message
    // silences a node, and the journal contains no rejected messages.
    SilencedNodes unused = new SilencedNodes(0, findings);
    monitor =
        new AnswerMonitor(
            () -> 0, since -> hadFault.getAsBoolean(), findings, any -> {}, new Lateness(), unused);
  }

  /** Records a client's request, or checks a reply to a client. Other messages are ignored. */
  void sent(Packet packet) {
    if (NodeNames.isClient(packet.dest())) {
      Boolean wasAnswered =
          isAnswered.replace(new Request(packet.dest(), packet.inReplyTo()), true);
      if (wasAnswered == null) {
        monitor.unmatched(packet, false);
      } else if (wasAnswered) {
        monitor.again(packet, false);
      }
    } else if (NodeNames.isClient(packet.src())
        && packet.msgId().isPresent()
        && isAnswered.putIfAbsent(new Request(packet.src(), packet.msgId()), false) != null) {
      // This request was seen before. Clients never resend, so a node must have forwarded it.
      monitor.sent("some node", packet);
    }
  }
}
