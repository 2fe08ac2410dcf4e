package glomers.workbench.compare;

import glomers.workbench.journal.Journal;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Traffic;

/**
 * Adds up the bodies of the messages between nodes, as compact JSON. Like the count of messages, it
 * includes lost messages and those of services, but not the network's copies. Not thread-safe.
 */
final class ByteCounter implements Journal {
  private long total;

  long total() {
    return total;
  }

  @Override
  public void sent(long id, Packet packet, long now) {
    if (Traffic.of(packet, Traffic.SERVERS) == Traffic.SERVERS) {
      total += packet.measureBytes();
    }
  }

  @Override
  public void add(Journal.Entry entry) {}
}
