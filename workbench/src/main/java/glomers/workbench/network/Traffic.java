package glomers.workbench.network;

import glomers.workbench.message.Packet;
import glomers.workbench.scenario.NodeNames;

/** The class of a message, by its sender and receiver. */
public enum Traffic {
  /** Between a client and a node. */
  CLIENTS,
  /** Between two nodes, or a node and a service. */
  SERVERS,
  /** Between two nodes, because of the observer's read. */
  PROVOKED,
  OBSERVER;

  /**
   * The class of a message.
   *
   * @param betweenNodes that of messages between nodes now
   */
  public static Traffic of(Packet packet, Traffic betweenNodes) {
    if (packet.src().equals(Network.OBSERVER) || packet.dest().equals(Network.OBSERVER)) {
      return OBSERVER;
    }
    boolean ofClient = NodeNames.isClient(packet.src()) || NodeNames.isClient(packet.dest());
    return ofClient ? CLIENTS : betweenNodes;
  }

  boolean isBetweenNodes() {
    return this == SERVERS || this == PROVOKED;
  }
}
