package glomers.workbench.learn.steps;

import glomers.workbench.finding.Phrases;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The first and the last messages of a run, as lines for people. It can stop the run at a message
 * of some type. Confined to the event-loop thread.
 */
final class Transcript implements Journal {
  private static final int MOST_FIRST = 7;
  private static final int MOST_LAST = 5;
  private static final int MOST_CHARS = 160;

  private final List<Entry> first = new ArrayList<>();
  private final Deque<Entry> latest = new ArrayDeque<>();
  private final Optional<String> last;
  private final EventLoop loop;
  private final boolean setup;
  private boolean began;
  private int between;

  private Transcript(EventLoop loop, Optional<String> last, boolean setup) {
    this.loop = loop;
    this.last = last;
    this.setup = setup;
  }

  /** A transcript from the first message on; the first one of a type ends the run. */
  static Transcript until(String type, EventLoop loop) {
    return new Transcript(loop, Optional.of(type), true);
  }

  /** A transcript of the operations. */
  static Transcript ofOperations(EventLoop loop) {
    return new Transcript(loop, Optional.empty(), false);
  }

  @Override
  public void begin(long now) {
    began = true;
  }

  @Override
  public void add(Entry entry) {
    Packet packet = entry.packet();
    if (last.isPresent() && packet.type().equals(last.get())) {
      loop.stop();
    } else if (setup || began && !packet.type().equals("topology_ok")) {
      if (first.size() < MOST_FIRST) {
        first.add(entry);
      } else {
        latest.add(entry);
        if (latest.size() > MOST_LAST) {
          latest.remove();
          between++;
        }
      }
    }
  }

  List<String> lines() {
    Set<Long> ids = new HashSet<>();
    List<String> lines = new ArrayList<>();
    first.forEach(entry -> lines.add(line(entry, ids.add(entry.id()))));
    if (between > 0) {
      lines.add("… " + Phrases.count(between, "message") + " omitted …");
    }
    latest.forEach(entry -> lines.add(line(entry, ids.add(entry.id()))));
    return lines;
  }

  private static String line(Entry entry, boolean isNew) {
    Packet packet = entry.packet();
    String body = packet.bodyText();
    String shown = body.length() > MOST_CHARS ? body.substring(0, MOST_CHARS) + "…" : body;
    String lost = entry.lostBy().map(fault -> "  (" + fault + ")").orElse("");
    return packet.src()
        + " -> "
        + packet.dest()
        + "  "
        + shown
        + lost
        + (isNew ? "" : "  (duplicated by the network)");
  }
}
