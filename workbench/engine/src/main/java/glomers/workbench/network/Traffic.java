package glomers.workbench.network;

import glomers.workbench.message.Packet;
import glomers.workbench.scenario.NodeNames;

/** The category of a message, determined by its sender and receiver. */
public enum Traffic {
  /** Between a client and a node. */
  CLIENTS,
  /** Between two nodes, or a node and a service. */
  SERVERS,
  /**
   * Between servers, but possibly triggered by a read from the workbench's {@linkplain
   * Network#OBSERVER monitoring client}. Such messages are excluded from the message counts.
   */
  PROVOKED,
  OBSERVER;

  /**
   * Classifies a message.
   *
   * @param betweenNodes the category to return if no client is involved
   */
  public static Traffic of(Packet packet, Traffic betweenNodes) {
    if (packet.src().equals(Network.OBSERVER) || packet.dest().equals(Network.OBSERVER)) {
      return OBSERVER;
    }
    boolean involvesClient = NodeNames.isClient(packet.src()) || NodeNames.isClient(packet.dest());
    return involvesClient ? CLIENTS : betweenNodes;
  }

  boolean isBetweenNodes() {
    return this == SERVERS || this == PROVOKED;
  }
}
