package glomers.workbench.journal;

import glomers.workbench.message.Packet;
import glomers.workbench.text.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Collects a run's messages and its processes' STDERR lines, so that an HTML page can show them
 * side by side. Long runs are truncated. Confined to the event-loop thread.
 */
public final class LoggedRun implements Journal {
  private static final int MAX_ENTRIES = 10_000;
  private static final int MAX_BODY_BYTES = 160;

  private final List<LoggedMessage> messages = new ArrayList<>();
  private final List<LoggedLine> lines = new ArrayList<>();
  private long begin;

  private record LoggedMessage(
      String src, String dest, long sent, long arrived, boolean isLost, String body) {}

  private record LoggedLine(String node, long time, String line) {}

  /**
   * The STDERR lines and messages in the form that the HTML page reads. Times are in microseconds
   * since the operations began.
   *
   * @param lines one row per line: the node, time and text
   * @param messages one row per message: the source, destination, send time, arrival time, whether
   *     it was lost, and its body
   * @param isCut whether the lines or messages were truncated at the limit
   */
  public record PageData(List<List<Object>> lines, List<List<Object>> messages, boolean isCut) {}

  @Override
  public void begin(long now) {
    begin = now;
  }

  @Override
  public void add(Entry entry) {
    if (messages.size() < MAX_ENTRIES) {
      Packet packet = entry.packet();
      String body = Printable.text(packet.json(), MAX_BODY_BYTES);
      boolean isLost = entry.lostBy().isPresent();
      messages.add(
          new LoggedMessage(
              packet.src(), packet.dest(), entry.sent(), entry.arrived(), isLost, body));
    }
  }

  @Override
  public void logged(String node, long time, String line) {
    lines.add(new LoggedLine(node, time, line));
  }

  public PageData pageData() {
    return new PageData(
        lines.stream()
            .sorted(Comparator.comparingLong(LoggedLine::time))
            .limit(MAX_ENTRIES)
            .map(entry -> List.<Object>of(entry.node, micros(entry.time), entry.line))
            .toList(),
        messages.stream()
            .map(entry ->
                List.<Object>of(
                    entry.src,
                    entry.dest,
                    micros(entry.sent),
                    micros(entry.arrived),
                    entry.isLost,
                    entry.body))
            .toList(),
        messages.size() == MAX_ENTRIES || lines.size() > MAX_ENTRIES);
  }

  /** Whether any process wrote to STDERR. */
  public boolean hasLines() {
    return !lines.isEmpty();
  }

  private long micros(long time) {
    return TimeUnit.NANOSECONDS.toMicros(time - begin);
  }
}
