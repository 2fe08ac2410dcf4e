package glomers.workbench.trace;

import glomers.workbench.message.Packet;
import java.util.Optional;

/**
 * Something that happens to a node, such as a message arriving or a crash. Immutable.
 *
 * @param id the index of this event in the run
 * @param time the simulated time at which the event began, in nanoseconds
 * @param packet the message that arrived, if any
 * @param peer the sender of the message, or the node that did not reply in time; otherwise empty
 * @param cause the number of the timer that fired, or the {@code msg_id} of the request that timed
 *     out; otherwise 0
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
