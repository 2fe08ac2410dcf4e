package glomers.workbench.trace;

import java.util.Map;
import java.util.Optional;

/**
 * An action in a recorded run. Immutable.
 *
 * @param id its number in the run
 * @param moment where a replay can skip or reverse it; empty if it can't
 * @param state the node's fields afterwards
 */
record Effect(
    int id,
    Event event,
    Place place,
    Action action,
    Optional<Moment> moment,
    Map<String, Snapshot> state) {
  /**
   * A node reaches a site of its code.
   *
   * @param site the number of a site that uses state, the point of a condition, or the place that
   *     cancels a timer
   * @param count how often the node has reached it, from 1
   */
  record Moment(Object site, int count) {}

  String node() {
    return event.node();
  }

  /** Whether it happened on the same node as another, and later. */
  boolean follows(Effect other) {
    return id > other.id && node().equals(other.node());
  }
}
