package glomers.workbench.learn.steps;

import glomers.workbench.journal.Journal;
import glomers.workbench.journal.RetransmissionCounter;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Traffic;
import glomers.workbench.text.Columns;
import glomers.workbench.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts a simulation's messages between nodes by type, and stops the simulation at a limit.
 * Confined to the event-loop thread until the run ends.
 */
final class MessageTally implements Journal {
  private static final int MAX_TYPE_CHARS = 40;

  private final EventLoop loop;
  private final long limit;
  private final Map<String, Long> byType = new TreeMap<>();
  private final RetransmissionCounter repeats = new RetransmissionCounter();
  private long requests;
  private long total;

  MessageTally(EventLoop loop, long limit) {
    this.loop = loop;
    this.limit = limit;
  }

  boolean hasReachedLimit() {
    return total >= limit;
  }

  @Override
  public void sent(long id, Packet packet, long now) {
    if (Traffic.of(packet, Traffic.SERVERS) == Traffic.SERVERS) {
      byType.merge(packet.type(), 1L, Long::sum);
      repeats.sent(id, packet, now);
      requests += packet.isReply() ? 0 : 1;
      if (++total == limit) {
        loop.stop();
      }
    }
  }

  @Override
  public void add(Entry entry) {}

  /** Returns a line with the share of repeats if the target is met without them; otherwise "". */
  String repeats(long operations, double target) {
    double share = repeats.counts().retries() / (double) requests;
    boolean isDecisive = share > 0 && total * (1 - share) / operations < target;
    String text = "% of the requests between nodes repeat an earlier one.";
    return isDecisive ? "\n" + Math.round(100 * share) + text : "";
  }

  /** Returns the lines of a table with a row for each type, the most frequent first. */
  List<String> table(long operations) {
    List<List<String>> rows = new ArrayList<>(List.of(List.of("type", "messages per operation")));
    byType.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .map(type ->
            List.of(
                Printable.text(type.getKey(), MAX_TYPE_CHARS),
                String.format(Locale.ROOT, "%.1f", type.getValue() / (double) operations)))
        .forEach(rows::add);
    return Columns.ofFigures(rows);
  }
}
