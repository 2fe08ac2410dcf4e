package glomers.workbench.learn.steps;

import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;

/**
 * Stops a simulation that schedules too many events or sends too many bytes. It does not measure
 * time, so every machine stops the same runs. Confined to the event-loop thread until the run ends.
 */
final class WorkBudget implements Journal {
  // Each limit is about ten times what the most expensive of our solutions needs.
  private static final long MAX_EVENTS = 500_000;
  private static final long MAX_BYTES = 5_000_000;

  private final EventLoop loop;
  private long bytes;

  WorkBudget(EventLoop loop) {
    this.loop = loop;
    loop.stopAfter(MAX_EVENTS);
  }

  boolean isExceeded() {
    return loop.events() > MAX_EVENTS || bytes > MAX_BYTES;
  }

  @Override
  public void sent(long id, Packet packet, long now) {
    // Encoding takes time. Of the messages that are not encoded yet, only read_ok can be large.
    bytes += packet.hasMessages() ? packet.bytes() : packet.heldBytes();
    if (isExceeded()) {
      loop.stop();
    }
  }

  @Override
  public void add(Journal.Entry entry) {}
}
