package glomers.workbench.threads.interleaving;

import glomers.workbench.instrumentation.IdentityTable;
import java.util.Optional;

/**
 * Tracks the last write to each non-volatile field, so that stale reads can be simulated. Without a
 * happens-before edge from the write, a read may see the previous value. Not thread-safe.
 */
final class NonVolatileFields {
  private final IdentityTable<Slot> slots = new IdentityTable<>(Slot::new);

  private static final class Slot {
    Write last;
  }

  /** A write, and the value that it replaced. */
  static final class Write {
    final ControlledThread thread;
    final int time;
    final Object old;
    private int seenBy; // bit mask of the threads that have read the new value

    private Write(ControlledThread thread, Object old) {
      this.thread = thread;
      this.time = thread.clock().time();
      this.old = old;
    }

    void markSeenBy(ControlledThread reader) {
      seenBy |= 1 << reader.number();
    }
  }

  void write(ControlledThread thread, Object owner, String field, Object old) {
    slots.get(owner, field).last = new Write(thread, old);
  }

  /**
   * Returns the field's last write if it may still be invisible to {@code thread}. A write becomes
   * visible through a happens-before edge, or once the thread has read the new value.
   */
  Optional<Write> unseenWrite(ControlledThread thread, Object owner, String field) {
    Write last = slots.get(owner, field).last;
    boolean seen =
        last == null
            || thread.clock().isOrderedAfter(last.thread.number(), last.time)
            || (last.seenBy & 1 << thread.number()) != 0;
    return seen ? Optional.empty() : Optional.of(last);
  }
}
