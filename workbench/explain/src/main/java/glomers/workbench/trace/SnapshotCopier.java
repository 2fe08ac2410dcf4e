package glomers.workbench.trace;

import glomers.common.node.Environment;
import glomers.workbench.concurrent.ProgramThread;
import glomers.workbench.guard.Orders;
import glomers.workbench.trace.Snapshot.Form;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Copies a node's objects into snapshots in a single traversal. Copying must not affect the run, so
 * it reads the program's objects by reflection, iterates over collections, and calls {@code
 * toString} only on the JDK's value classes. If copying still reaches one of the program's methods,
 * that method throws {@link CallbackRejectedError} instead of running.
 */
final class SnapshotCopier {
  private static final int MAX_OBJECTS_PER_FIELD = 1000;
  private static final int MAX_PARTS = 256;
  private static final int MAX_DEPTH = 8;
  private static final int MAX_CHARS = 200;

  private static final Pattern VALUE_CLASS =
      Pattern.compile(
          "java\\.(lang\\.(Boolean|Byte|Character|Double|Float|Integer|Long|Short|String\\w*)"
              + "|math\\.Big\\w+|time\\.(Duration|Instant)|util\\.(BitSet|UUID|Optional\\w+"
              + "|concurrent\\.atomic\\.(Atomic(Boolean|Integer|Long)(Array)?|LongAdder)))");

  private static final ClassValue<Boolean> IS_VALUE =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return VALUE_CLASS.matcher(type.getName()).matches();
        }
      };

  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          List<Field> fields = new ArrayList<>();
          for (Class<?> at = type; isInspectable(at); at = at.getSuperclass()) {
            for (Field field : at.getDeclaredFields()) {
              boolean isShown = !field.isSynthetic() || field.getName().startsWith("val$");
              if (isShown && field.trySetAccessible()) {
                fields.add(field);
              }
            }
          }
          return fields;
        }
      };

  private final IdentityHashMap<Object, String> paths = new IdentityHashMap<>();
  private final List<Object> ancestors = new ArrayList<>();
  private final Set<Action.Alias> aliases = new LinkedHashSet<>();
  private int remainingObjects;
  private int copied;

  /** Thrown on entry to a method of the program to keep it from running during a snapshot. */
  static final class CallbackRejectedError extends Error {
    private static final long serialVersionUID = 1L;

    CallbackRejectedError() {
      super(null, null, false, false);
    }
  }

  /**
   * Creates a copier for one snapshot of a node's state.
   *
   * @param program the node's program instance; references back to it are not followed
   */
  SnapshotCopier(Object program) {
    ancestors.add(program);
    paths.put(program, "this");
  }

  /** Returns a class's static and instance fields, including those of non-JDK superclasses. */
  static List<Field> fieldsOf(Class<?> type) {
    return FIELDS.get(type);
  }

  static Object valueOf(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  Snapshot copy(Object root, String name) {
    remainingObjects = MAX_OBJECTS_PER_FIELD;
    return copyObject(root, name);
  }

  Optional<String> pathOf(Object object) {
    return Optional.ofNullable(paths.get(object));
  }

  /** Returns the aliases found so far. An alias is two references to one mutable collection. */
  Set<Action.Alias> aliases() {
    return aliases;
  }

  int copied() {
    return copied;
  }

  private Snapshot copyObject(Object object, String path) {
    copied++;
    if (remainingObjects-- <= 0 || ancestors.size() > MAX_DEPTH) {
      return Snapshot.UNKNOWN;
    }
    if (object == null || object instanceof Enum<?>) {
      return Snapshot.leaf(object == null ? "null" : ((Enum<?>) object).name());
    }
    if (object instanceof Replay.NumberedTimer timer) {
      return Snapshot.timer(timer.number());
    } else if (object instanceof Environment.Timer
        && object.getClass().getPackage() == Environment.class.getPackage()) {
      return Snapshot.leaf("periodic timer");
    }
    if (ancestors.stream().anyMatch(outer -> outer == object)) {
      return Snapshot.leaf("^" + paths.get(object));
    }
    String first = paths.putIfAbsent(object, path);
    if (first != null && isMutableCollection(object) && !first.equals(path)) {
      aliases.add(new Action.Alias(first, path));
    }
    ancestors.add(object);
    try {
      return copyContents(object, path);
    } catch (CallbackRejectedError | RuntimeException e) {
      // Iterating can reach program code or fail on a stale view, so fall back to reflection.
      return isInspectable(object.getClass()) ? copyFields(object, path) : Snapshot.UNKNOWN;
    } finally {
      ancestors.remove(ancestors.size() - 1);
    }
  }

  private Snapshot copyContents(Object object, String path) {
    Class<?> type = object.getClass();
    if (IS_VALUE.get(type)) {
      String text = object.toString();
      return text.length() <= MAX_CHARS
          ? Snapshot.leaf(text.isEmpty() ? "\"\"" : text)
          : new Snapshot(
              Form.LEAF, text.substring(0, MAX_CHARS), List.of(), List.of(), text.length());
    } else if (object instanceof AtomicReference<?> reference) {
      return copyObject(reference.get(), path);
    } else if (object instanceof Optional<?> optional) {
      return optional.isEmpty() ? Snapshot.leaf("empty") : copyObject(optional.get(), path);
    } else if (object instanceof Map.Entry<?, ?> entry) {
      return Snapshot.leaf(
          copyObject(entry.getKey(), path).text()
              + "="
              + copyObject(entry.getValue(), path).text());
    } else if (object instanceof Map<?, ?> map) {
      return copyMap(map, path);
    } else if (object instanceof Collection<?> elements) {
      return copyCollection(elements, path);
    } else if (type.isArray()) {
      return copyArray(object, path);
    } else if (type.isHidden()) {
      return Snapshot.leaf("lambda");
    }
    boolean isRuntimeClass =
        type.getName().startsWith("glomers.common.")
            || type.getName().startsWith("glomers.workbench.");
    return isInspectable(type) && (type.isRecord() || !isRuntimeClass)
        ? copyFields(object, path)
        : Snapshot.leaf((isStandIn(type) ? type.getSuperclass() : type).getSimpleName());
  }

  private Snapshot copyMap(Map<?, ?> map, String path) {
    List<Map.Entry<String, Snapshot>> entries = new ArrayList<>();
    // Iterate instead of calling get, which reorders an access-ordered map.
    Iterator<? extends Map.Entry<?, ?>> iterator = map.entrySet().iterator();
    while (iterator.hasNext() && entries.size() < MAX_PARTS && remainingObjects > 0) {
      Map.Entry<?, ?> entry = iterator.next();
      String key = copyObject(entry.getKey(), path).text();
      entries.add(Map.entry(key, copyObject(entry.getValue(), path + "[" + key + "]")));
    }
    if (!(map instanceof LinkedHashMap || map instanceof SortedMap)) {
      entries.sort(Map.Entry.comparingByKey());
    }
    return new Snapshot(
        Form.MAP,
        "",
        entries.stream().map(Map.Entry::getKey).toList(),
        entries.stream().map(Map.Entry::getValue).toList(),
        map.size() - entries.size());
  }

  private Snapshot copyCollection(Collection<?> elements, String path) {
    List<Snapshot> parts = new ArrayList<>();
    Iterator<?> iterator = elements.iterator();
    while (iterator.hasNext() && parts.size() < MAX_PARTS && remainingObjects > 0) {
      parts.add(copyObject(iterator.next(), path + "[" + parts.size() + "]"));
    }
    if (elements instanceof Set
        && !(elements instanceof LinkedHashSet || elements instanceof SortedSet)) {
      parts.sort(Comparator.comparing(Snapshot::text));
    }
    return new Snapshot(Form.LIST, "", List.of(), parts, elements.size() - parts.size());
  }

  /** Copies an array as a map from index to element, so that a change is shown with its index. */
  private Snapshot copyArray(Object array, String path) {
    List<String> indexes = new ArrayList<>();
    List<Snapshot> parts = new ArrayList<>();
    for (int i = 0; i < Math.min(Array.getLength(array), MAX_PARTS) && remainingObjects > 0; i++) {
      indexes.add(Integer.toString(i));
      parts.add(copyObject(Array.get(array, i), path + "[" + i + "]"));
    }
    return new Snapshot(Form.MAP, "", indexes, parts, Array.getLength(array) - parts.size());
  }

  private Snapshot copyFields(Object object, String path) {
    List<String> names = new ArrayList<>();
    List<Snapshot> parts = new ArrayList<>();
    for (Field field : fieldsOf(object.getClass())) {
      if (!Modifier.isStatic(field.getModifiers())) {
        String name = field.getName().replace("val$", "");
        names.add(name);
        parts.add(copyObject(valueOf(field, object), path + "." + name));
      }
    }
    return new Snapshot(Form.OBJECT, nameOf(object.getClass()), names, parts, 0);
  }

  static String nameOf(Class<?> type) {
    return type.isAnonymousClass() ? "task" : type.getSimpleName();
  }

  private static boolean isInspectable(Class<?> type) {
    return type != null && !isStandIn(type) && !type.getModule().isNamed();
  }

  /** Whether a class of ours stands in for its superclass in the JDK. */
  private static boolean isStandIn(Class<?> type) {
    return type == Orders.Identity.class || type.getPackage() == ProgramThread.class.getPackage();
  }

  private static boolean isMutableCollection(Object object) {
    return (object instanceof Collection || object instanceof Map || object instanceof BitSet)
        && Stream.of("Immutable", "Unmodifiable", "Empty")
            .noneMatch(object.getClass().getName()::contains);
  }
}
