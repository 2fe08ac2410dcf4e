package glomers.workbench.journal;

import glomers.workbench.message.Packet;
import glomers.workbench.scenario.NodeNames;

/**
 * Passes the first messages between nodes on to another journal, with the clients' broadcasts among
 * them. So the other journal is bounded. Confined to the event-loop thread.
 */
public final class FirstMessages implements Journal {
  private final Journal journal;
  private long left;

  /**
   * @param most how many messages between nodes are passed on
   */
  public FirstMessages(Journal journal, long most) {
    this.journal = journal;
    left = most;
  }

  @Override
  public void begin(long now) {
    journal.begin(now);
  }

  @Override
  public void add(Entry entry) {
    if (isWanted(entry.packet())) {
      journal.add(entry);
    }
  }

  @Override
  public void underWay(long id, Packet packet, long sent) {
    if (isWanted(packet)) {
      journal.underWay(id, packet, sent);
    }
  }

  private boolean isWanted(Packet packet) {
    boolean betweenNodes = !NodeNames.isClient(packet.src()) && !NodeNames.isClient(packet.dest());
    return betweenNodes ? left-- > 0 : left > 0 && packet.type().equals("broadcast");
  }
}
