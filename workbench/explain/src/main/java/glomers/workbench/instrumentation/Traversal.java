package glomers.workbench.instrumentation;

import glomers.common.protocol.Body;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** How a library method that reads an object reaches the objects inside it. */
public enum Traversal {
  /** Reads the object itself, or a record's components, as {@code equals} does. */
  SHALLOW,
  /** Calls {@code toString} at any depth, which takes a synchronized wrapper's lock. */
  PRINTING,
  /**
   * Writes a message as JSON, at any depth. Jackson reads a {@code RandomAccess} list by index, and
   * iterates over any other collection, which takes no wrapper's lock.
   */
  ENCODING;

  private static final Pattern PRINTS =
      Pattern.compile("append|format(ted)?|print(f|ln)?|toString|valueOf");

  static Traversal of(String owner, String method) {
    if (owner.equals("glomers/common/node/Node")) {
      return ENCODING;
    }
    return PRINTS.matcher(method).matches() ? PRINTING : SHALLOW;
  }

  /** Whether the object is read by the program's own code, which reports its accesses. */
  boolean leavesToProgram(Object object) {
    return ThreadSafety.isReadByProgram(object)
        || (this == PRINTING && ThreadSafety.hasProgramMethod(object, "toString", "()"))
        || (this == SHALLOW
            && object instanceof Record
            && (ThreadSafety.hasProgramMethod(object, "hashCode", "()")
                || ThreadSafety.hasProgramMethod(object, "equals", "(Ljava/lang/Object;)")));
  }

  /** Returns the objects directly inside {@code object} that are read, and may hold state. */
  List<Object> inside(Object object) {
    List<Object> parts = new ArrayList<>();
    try {
      if (object instanceof Record && !(object instanceof Body.Predefined)) {
        addFields(object, parts);
      } else if (this != SHALLOW) {
        addContents(object, parts);
      }
    } catch (IllegalAccessException | ConcurrentModificationException e) {
      return List.of(); // the call itself will fail in the same way
    }
    // Only encoding reads a nested array's elements.
    parts.removeIf(part ->
        part == null
            || part instanceof Long
            || part instanceof String
            || (this != ENCODING && part.getClass().isArray()));
    return parts;
  }

  private void addContents(Object object, List<Object> parts) throws IllegalAccessException {
    if (object instanceof Collection<?> collection) {
      collection.iterator().forEachRemaining(parts::add);
    } else if (object instanceof Map<?, ?> map) {
      addContents(map.values(), parts);
    } else if (object instanceof Optional<?> optional) {
      optional.ifPresent(parts::add);
    } else if (this == ENCODING && object instanceof Object[] array) {
      Collections.addAll(parts, array);
    } else if (object instanceof Map.Entry<?, ?> entry && isOfJdk(entry)) {
      parts.add(entry.getValue());
    } else if (this == ENCODING
        && !isOfJdk(object)
        && !(object instanceof Enum<?> || object instanceof Body)) {
      addFields(object, parts);
    }
  }

  private static boolean isOfJdk(Object object) {
    return object.getClass().getModule().isNamed();
  }

  /** Neither the codec nor a record's generated methods call accessors. */
  private static void addFields(Object object, List<Object> parts) throws IllegalAccessException {
    // The model would miss the ordering that comes from reading a volatile field.
    int skipped = Modifier.STATIC | Modifier.TRANSIENT | Modifier.VOLATILE;
    for (Field field : object.getClass().getDeclaredFields()) {
      if ((field.getModifiers() & skipped) == 0
          && !field.isSynthetic()
          && field.trySetAccessible()) {
        parts.add(field.get(object));
      }
    }
  }
}
