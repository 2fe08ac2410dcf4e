package glomers.workbench.threads.interleaving;

import glomers.workbench.instrumentation.Field;
import glomers.workbench.instrumentation.IdentityTable;
import java.util.IdentityHashMap;

/**
 * Remembers which field each thread obtained an object from, so that a failure's explanation can
 * name that field. Each instance serves one run; confined to the thread whose turn it is.
 */
final class ReferenceSources {
  private final IdentityTable<Slot> writes = new IdentityTable<>(Slot::new);
  private final IdentityHashMap<ControlledThread, IdentityHashMap<Object, Source>> sources =
      new IdentityHashMap<>();

  /** Holds the most recent write to one field. */
  private static final class Slot {
    private ExecutedLine last; // null until the field is first written
  }

  /**
   * The field from which a thread read a reference.
   *
   * @param write the last write to the field before the read, or null if there was none
   */
  private record Source(Object owner, Field field, ExecutedLine write) {}

  void onWrite(ControlledThread current, Object owner, Field field) {
    writes.get(owner, field.name()).last = current.line;
  }

  /** Records that the current thread read {@code value} from the given field. */
  void onRead(ControlledThread current, Object owner, Field field, Object value) {
    ExecutedLine write = writes.get(owner, field.name()).last;
    sources
        .computeIfAbsent(current, any -> new IdentityHashMap<>())
        .put(value, new Source(owner, field, write));
  }

  /**
   * Called when a thread reads a stale value from the object. If the object came from a
   * non-volatile field, that field is blamed for publishing the object unsafely.
   */
  void onOldValueRead(ControlledThread current, Object object) {
    Source source = sourceOf(current, object);
    if (source != null && !source.field.isVolatile()) {
      current.line.publishingField = source.field.name();
    }
  }

  /**
   * Called when a thread modifies an object that it may have read from a field. If another thread
   * has since reassigned that field, the reassignment is noted on the current line.
   */
  void onModify(ControlledThread current, Object object) {
    Source source = sourceOf(current, object);
    ExecutedLine last = source == null ? null : writes.get(source.owner, source.field.name()).last;
    if (last != null && last != source.write && last.thread != current.number()) {
      current.line.replacedField = source.field.name();
      current.line.replacedBy = last;
    }
  }

  private Source sourceOf(ControlledThread current, Object object) {
    return sources.getOrDefault(current, new IdentityHashMap<>()).get(object);
  }
}
