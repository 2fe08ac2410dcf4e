package glomers.workbench.run.storm;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingListener;
import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import glomers.workbench.message.SentMessages;
import glomers.workbench.run.watch.Watcher;

/**
 * Detects nodes that answer each other's answers without end. A node that answers requests only
 * sends no more answers than it gets requests, or twice as many if the network duplicates them.
 * Answers without a {@code msg_id} ask for none, and are ignored. Confined to the event-loop
 * thread.
 */
public final class EndlessAnswers implements Watcher {
  private static final int MOST_SURPLUS = 1000;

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
    if (answers.count() > 2 * requests + MOST_SURPLUS) {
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
}
