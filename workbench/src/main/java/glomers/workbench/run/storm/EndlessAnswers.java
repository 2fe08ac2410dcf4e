package glomers.workbench.run.storm;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingListener;
import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import glomers.workbench.message.SentMessages;
import glomers.workbench.run.watch.Watcher;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Detects nodes that answer each other's answers without end. A node that answers requests only
 * sends no more answers than it gets requests, or twice as many if the network duplicates them.
 * Answers without a {@code msg_id} ask for none, and are ignored. Requests may have an {@code
 * in_reply_to} that answers nothing, such as 0, so the ids must also show a chain of answers.
 * Confined to the event-loop thread.
 */
public final class EndlessAnswers implements Watcher {
  private static final int MOST_SURPLUS = 1000;

  private static final int LONG_CHAIN = 8;
  private static final int MOST_KEPT = 100_000;

  private record Id(String src, String dest, long id) {}

  private final Map<Id, Integer> chains = new LinkedHashMap<>(); // lengths, by their last answer
  private final SentMessages messages;
  private final FindingListener onStorm;
  private boolean found;

  /**
   * @param messages those of the run
   * @param onStorm called at most once
   */
  public EndlessAnswers(SentMessages messages, FindingListener onStorm) {
    this.messages = messages;
    this.onStorm = onStorm;
  }

  @Override
  public void sentToNode(String node, Packet packet, SentMessage answers, long now) {
    if (found || answers.count() <= MOST_SURPLUS || !packet.isReply() || packet.msgId().isEmpty()) {
      return;
    }
    int requests = messages.link(/* src= */ packet.dest(), /* dest= */ packet.src()).requests();
    if (chain(packet) >= LONG_CHAIN && answers.count() > 2 * requests + MOST_SURPLUS) {
      found = true;
      onStorm.add(
          node,
          FindingKind.MESSAGE_STORM,
          "%s and %s answer each other's replies without end: %s got %d requests from %s, and sent"
                  .formatted(node, packet.dest(), node, requests, packet.dest())
              + " it "
              + answers.count()
              + " replies, the last of them "
              + packet.bodyText()
              + ". A message with in_reply_to is a reply, and needs no reply");
    }
  }

  /** Records an answer. Returns the number of answers in a row that end with it. */
  private int chain(Packet answer) {
    long id = answer.msgId().getAsLong();
    long answered = answer.inReplyTo().orElse(id);
    Integer before = chains.remove(new Id(answer.dest(), answer.src(), answered));
    int length = before == null ? 1 : before + 1;
    if (chains.size() == MOST_KEPT) {
      chains.clear();
    }
    if (id != 0 || answered == 0) { // where both fields are always written, 0 stands for none
      chains.put(new Id(answer.src(), answer.dest(), id), length);
    }
    return length;
  }
}
