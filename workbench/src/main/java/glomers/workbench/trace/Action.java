package glomers.workbench.trace;

import glomers.workbench.message.Packet;
import java.util.List;

/** Something that the program's code did. Immutable. */
sealed interface Action {
  /**
   * State changed.
   *
   * @param name the field, or the variable that a callback has captured
   */
  record Change(String name, Snapshot before, Snapshot after) implements Action {
    /**
     * Whether a timer only counts, or keeps its successor. That makes no tick differ from others.
     */
    boolean onlyCounts(Event event) {
      return event.kind() == Event.Kind.TIMER
          && before.withoutCounts().equals(after.withoutCounts());
    }
  }

  /** Two paths begin to lead to the same collection. */
  record Share(String first, String second) implements Action {}

  /**
   * A condition was evaluated.
   *
   * @param words what it looked at
   * @param isOfLoop whether it asked an iterator for more
   */
  record Test(boolean jumps, String words, boolean isOfLoop) implements Action {}

  /**
   * A message was sent.
   *
   * @param id the network's number for the message
   */
  record Send(long id, Packet packet) implements Action {}

  record SetTimer(int timer, long delayMillis) implements Action {}

  record Cancel(int timer) implements Action {}

  record Log(String line) implements Action {}

  /**
   * An exception left the program's code.
   *
   * @param exception the simple name of its class
   */
  record Throw(String exception, Place place) implements Action {}

  record Append(String record) implements Action {}

  /** A sync has returned. */
  record Sync() implements Action {}

  record ReadDisk(List<String> records) implements Action {}
}
