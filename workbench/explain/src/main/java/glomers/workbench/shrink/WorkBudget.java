package glomers.workbench.shrink;

import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;

/**
 * Stops a simulation that schedules too many events or sends too many bytes. The limit of events
 * also applies to messages, because one event can deliver many. It does not measure time, so every
 * machine stops the same runs. Confined to the event-loop thread until the run ends.
 */
public final class WorkBudget implements Journal {
  private final EventLoop loop;
  private final long maxEvents;
  private final long maxBytes;
  private long messages;
  private long bytes;

  public WorkBudget(EventLoop loop, long maxEvents, long maxBytes) {
    this.loop = loop;
    this.maxEvents = maxEvents;
    this.maxBytes = maxBytes;
    loop.stopAfter(maxEvents);
  }

  public boolean isExceeded() {
    return Math.max(loop.events(), messages) > maxEvents || bytes > maxBytes;
  }

  public long bytes() {
    return bytes;
  }

  @Override
  public void sent(long id, Packet packet, long now) {
    messages++;
    // Encoding takes time. Of the messages that are not encoded yet, only read_ok can be large.
    bytes += packet.hasMessages() ? packet.measureBytes() : packet.heldBytes();
    if (isExceeded()) {
      loop.stop();
    }
  }

  @Override
  public void add(Journal.Entry entry) {}
}
