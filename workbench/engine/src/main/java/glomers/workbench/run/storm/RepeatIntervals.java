package glomers.workbench.run.storm;

import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import glomers.workbench.run.watch.Watcher;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The longest time between two equal messages of one node to another; a pause is no such time. A
 * program that sends a message again until it is acknowledged is silent for so long between two
 * attempts. So shorter silence does not show that it has ended. Confined to the event-loop thread.
 */
public final class RepeatIntervals implements Watcher {
  private final Map<String, Long> resumed = new LinkedHashMap<>(); // by node
  private long longest;

  @Override
  public void sentToNode(String node, Packet packet, SentMessage sent, long now) {
    if (sent.interval() > longest
        && !packet.isReply()
        && now - sent.interval() >= resumed.getOrDefault(packet.src(), Long.MIN_VALUE)) {
      longest = sent.interval();
    }
  }

  /** A node goes on after a pause, which made it late, or is started again after a crash. */
  public void resumed(String node, long now) {
    resumed.put(node, now);
  }

  /** The longest interval, in nanoseconds; 0 if no message was repeated. */
  public long longestNanos() {
    return longest;
  }
}
