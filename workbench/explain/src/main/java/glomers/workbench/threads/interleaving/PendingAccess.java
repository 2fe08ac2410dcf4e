package glomers.workbench.threads.interleaving;

/**
 * An access to shared state that a thread is about to perform. Immutable.
 *
 * @param state the object being accessed
 * @param part a field's name, {@code "monitor"} for the object's monitor, {@code "positions"} for
 *     the positions of a list's elements, or empty for the whole object
 * @param writes whether the access modifies the state; acquiring a lock counts as a write
 * @param needsLock whether {@code state} is a non-thread-safe JDK object, such as a {@code
 *     HashMap}; false for accesses to fields and arrays
 * @param monitor the monitor that the called method acquires internally, or null if there is none
 * @param waits whether the access blocks until the object, such as a lock, is available
 * @param keyHash if the access concerns one key and leaves the map's structure alone, the key's
 *     hash code; otherwise null
 */
record PendingAccess(
    Object state,
    String part,
    boolean writes,
    boolean needsLock,
    Object monitor,
    boolean waits,
    Integer keyHash) {
  /** Creates an access to a field or to an array's elements. */
  static PendingAccess of(Object owner, String part, boolean writes) {
    return new PendingAccess(owner, part, writes, false, null, false, null);
  }

  /** Returns the same access to a list's positions. A reader releases the lock between elements. */
  PendingAccess toPositions() {
    return new PendingAccess(
        state, "positions", writes, needsLock, writes ? monitor : null, false, null);
  }

  boolean hasSameTarget(PendingAccess other) {
    return state == other.state && part.equals(other.part);
  }

  /** Whether the accesses are to different keys' values, which threads may use at the same time. */
  boolean hasOtherKey(PendingAccess other) {
    return keyHash != null && other.keyHash != null && !keyHash.equals(other.keyHash);
  }

  boolean conflictsWith(PendingAccess other) {
    return hasSameTarget(other) && (writes || other.writes);
  }
}
