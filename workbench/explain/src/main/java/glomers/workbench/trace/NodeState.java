package glomers.workbench.trace;

import glomers.common.node.Disk;
import glomers.common.node.Node;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The state of a node from its start until it crashes: the program's instance and static fields,
 * and the variables captured by the running callback. Detects changes by comparing snapshots. Not
 * thread-safe.
 */
final class NodeState {
  private final Set<Class<?>> classes = new LinkedHashSet<>();
  private final Map<String, Object> captured = new LinkedHashMap<>();
  private final Set<Action.Alias> knownAliases = new LinkedHashSet<>();
  private Object program; // null until the program is constructed
  private SnapshotCopier lastCopier;
  private Map<String, Snapshot> fields = Map.of();
  private long copied;

  void setProgram(Object instance) {
    program = instance;
  }

  /**
   * Includes a class's static fields in future snapshots. Returns false if they were already
   * included. The class must already be initialised, or a snapshot would run its initialiser.
   */
  boolean trackStatics(Class<?> type) {
    return classes.add(type);
  }

  /** Includes {@code object} in snapshots until {@link #forgetCaptured} is called. */
  void capture(String name, Object object) {
    Object replaced = captured.put(name, object);
    if (replaced != null
        && replaced != object) { // its snapshot would make the new one look changed
      fields = new LinkedHashMap<>(fields);
      fields.remove(name + " ");
    }
  }

  void forgetCaptured() {
    if (!captured.isEmpty()) {
      Map<String, Snapshot> rest = new LinkedHashMap<>(fields);
      captured.keySet().forEach(name -> rest.remove(name + " "));
      fields = rest;
      captured.clear();
    }
  }

  /** Returns the latest snapshot of each field, keyed by field name. */
  Map<String, Snapshot> fields() {
    return fields;
  }

  boolean isProgram(Object object) {
    return object == program;
  }

  /** Returns where the latest snapshot first found the object, such as {@code pending[n2]}. */
  Optional<String> pathOf(Object object) {
    return lastCopier == null ? Optional.empty() : lastCopier.pathOf(object);
  }

  /** Returns the total number of objects copied for all snapshots so far. */
  long copied() {
    return copied;
  }

  /**
   * Takes a new snapshot, and returns what changed since the previous snapshot. The result also
   * reports fields that have begun to refer to the same collection.
   */
  List<Action> detectChanges() {
    if (program == null) {
      return List.of();
    }
    Map<String, Snapshot> before = fields;
    lastCopier = new SnapshotCopier(program);
    fields = new LinkedHashMap<>();
    // In a compact source file, the fields may belong to the instance that encloses the program.
    for (Object owner = program; owner != null; owner = enclosingInstance(owner)) {
      copy(owner.getClass(), owner);
    }
    for (Class<?> type : classes) {
      if (type.getClassLoader() == program.getClass().getClassLoader() && !type.isEnum()) {
        copy(type, null);
      }
    }
    List<Action.Alias> newAliases =
        lastCopier.aliases().stream().filter(knownAliases::add).toList();
    captured.forEach((name, object) -> {
      if (lastCopier.pathOf(object).isEmpty()) {
        // The trailing space avoids a clash with a field of the same name.
        fields.put(name + " ", lastCopier.copy(object, name));
      }
    });
    copied += lastCopier.copied();
    List<Action> changes = new ArrayList<>();
    for (Map.Entry<String, Snapshot> field : fields.entrySet()) {
      Snapshot old = before.getOrDefault(field.getKey(), field.getValue());
      if (old.equals(field.getValue())) {
        field.setValue(old); // the field is unchanged, so reuse its snapshot to save memory
      } else {
        changes.add(new Action.Change(field.getKey().strip(), old, field.getValue()));
      }
    }
    changes.addAll(newAliases);
    return changes;
  }

  private static Object enclosingInstance(Object inner) {
    return Stream.of(inner.getClass().getDeclaredFields())
        .filter(it -> it.isSynthetic() && it.getName().startsWith("this$") && it.trySetAccessible())
        .findFirst()
        .map(it -> SnapshotCopier.valueOf(it, inner))
        .orElse(null);
  }

  /** Copies the fields of an object, or the static fields of a class if the object is null. */
  private void copy(Class<?> type, Object object) {
    for (Field field : SnapshotCopier.fieldsOf(type)) {
      boolean isIncluded =
          Modifier.isStatic(field.getModifiers())
              ? object == null && field.getDeclaringClass() == type
              : object != null;
      if (isIncluded && field.getType() != Node.class && field.getType() != Disk.class) {
        String name =
            (object != null || type == program.getClass() ? "" : type.getSimpleName() + ".")
                + field.getName();
        fields.put(name, lastCopier.copy(SnapshotCopier.valueOf(field, object), name));
      }
    }
  }
}
