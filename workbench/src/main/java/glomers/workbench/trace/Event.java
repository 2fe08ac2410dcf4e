package glomers.workbench.trace;

import glomers.workbench.message.Packet;
import java.util.Optional;

/**
 * What makes a node run its program's code; or its crash. Immutable.
 *
 * @param id its number in the run
 * @param time when, on the loop's clock, in nanoseconds
 * @param packet the message that arrived
 * @param peer the node that sent it, or that did not reply in time; otherwise empty
 * @param cause the number of the timer that fired, or the id of the request that got no reply;
 *     otherwise 0
 */
record Event(
    int id, String node, long time, Kind kind, Optional<Packet> packet, String peer, long cause) {
  enum Kind {
    START,
    RESTART,
    MESSAGE,
    REPLY,
    TIMER,
    TIMEOUT,
    CRASH
  }
}
