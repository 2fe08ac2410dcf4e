package glomers.workbench.trace;

import glomers.workbench.instrumentation.IdentityTable;
import glomers.workbench.trace.Action.Lookup;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Tracks the state that the running code reads, and the effects that last wrote that state. Local
 * variables are not tracked, so a condition is assumed to depend on everything read since the
 * previous condition.
 */
final class ReadTracker {
  /** The placeholder result of a call that threw an exception. */
  static final Object NO_RESULT = new Object();

  private static final int MAX_WRITERS = 8;
  private static final Pattern NODE = Pattern.compile("n\\d+");
  private static final Pattern VIEW = Pattern.compile("entrySet|iterator|keySet|subList|values");
  private static final Pattern LOOKUP = Pattern.compile("get(OrDefault)?|peek\\w*|poll\\w*");

  private final IdentityTable<int[]> lastWrites = new IdentityTable<>(() -> new int[] {-1});
  // Maps each view, such as a key set, to its backing collection.
  private final IdentityHashMap<Object, Object> backingObjects = new IdentityHashMap<>();
  private final Set<Integer> writers = new LinkedHashSet<>();
  private final Set<String> initialized = new LinkedHashSet<>(); // the nodes that have got init
  private String node = "";
  private String peer = "";
  private Object writeOwner; // the object that the program is writing to
  private String writeField = "";
  private String lastCall = "";
  private boolean isInEmptyForEach;
  private String callBeforeLast = "";
  private final Function<Object, String> describeKey;
  private final boolean reportsAdds;

  /**
   * Creates a tracker.
   *
   * @param describeKey describes a compound key that a call failed to add or remove
   * @param reportsAdds whether an {@code add} that returns false is a {@link Lookup}
   */
  ReadTracker(Function<Object, String> describeKey, boolean reportsAdds) {
    this.reportsAdds = reportsAdds;
    this.describeKey = describeKey;
  }

  void begin(Event event) {
    node = event.node();
    if (event.kind() == Event.Kind.RESTART) {
      initialized.remove(node);
    } else if (event.packet().filter(packet -> packet.type().equals("init")).isPresent()) {
      initialized.add(node);
    }
    peer = "";
    writers.clear();
    backingObjects.clear();
  }

  String peer() {
    return peer;
  }

  List<Integer> writers() {
    return List.copyOf(writers);
  }

  void onCondition() {
    writers.clear();
  }

  /** Remembers {@code value} as the current peer if it is another node's id, such as "n2". */
  void notePeer(Object value) {
    peer =
        value instanceof String name && NODE.matcher(name).matches() && !name.equals(node)
            ? name
            : peer;
  }

  /**
   * Records a read by noting which effect last wrote the field.
   *
   * @param field the field's name; empty for the contents of a collection or an array
   */
  void read(Object owner, String field) {
    int writer = lastWrite(owner, field)[0];
    if (writer >= 0 && writers.size() < MAX_WRITERS) {
      writers.add(writer);
    }
  }

  /** Notes which field the program is writing, for {@link #recordWriter}. */
  void setWriteTarget(Object owner, String field) {
    writeOwner = owner;
    writeField = field;
  }

  void recordWriter(int effectId) {
    lastWrite(writeOwner, writeField)[0] = effectId;
  }

  void beforeCall(String name, Object[] arguments) {
    callBeforeLast = lastCall;
    lastCall = name;
    isInEmptyForEach = name.equals("forEach") && arguments.length > 0 && isEmpty(arguments[0]);
    for (Object argument : arguments) {
      notePeer(argument);
    }
  }

  /**
   * Records that a completed call has read its arguments. Returns a {@link Lookup} if the call was,
   * for example, a {@code get} or an unsuccessful {@code remove}.
   *
   * @param path the receiver's path in the node's state, such as {@code pending[n2]}, if any
   */
  Optional<Lookup> afterCall(
      String name, Object[] arguments, Object result, Optional<String> path) {
    notePeer(result);
    for (Object argument : arguments) {
      if (!isSimpleValue(argument)) {
        read(argument, "");
      }
    }
    if (arguments.length > 0 && result != null && VIEW.matcher(name).matches()) {
      backingObjects.put(result, backingObjects.getOrDefault(arguments[0], arguments[0]));
    }
    boolean hadNoIteration = isInEmptyForEach;
    isInEmptyForEach = false;
    boolean isFalse = Boolean.FALSE.equals(result);
    boolean isCollectionCall =
        arguments.length > 0 && (arguments[0] instanceof Collection || arguments[0] instanceof Map);
    if (name.equals("peers")
        && result instanceof List<?> peers
        && peers.isEmpty()
        && !initialized.contains(node)) {
      return Optional.of(Lookup.NO_PEERS);
    } else if ((name.equals("hasNext") && isFalse && callBeforeLast.equals("iterator"))
        || (hadNoIteration && result == null)) {
      return Optional.of(new Lookup("the loop has nothing to iterate over", true));
    } else if ((name.equals("notify") || name.equals("signal")) && result != NO_RESULT) {
      return Optional.of(new Lookup(name + "() wakes at most one of the waiting threads", true));
    } else if (path.isEmpty() || !isCollectionCall) {
      return Optional.empty();
    }
    boolean removesNothing =
        name.startsWith("remove") && (isFalse || (result == null && arguments[0] instanceof Map));
    boolean addsNothing = reportsAdds && name.startsWith("add") && isFalse;
    Function<Object, String> describe =
        addsNothing || (removesNothing && !name.equals("removeIf")) ? describeKey : any -> "…";
    Object key = arguments.length < 2 ? "" : arguments[1];
    String keyText = isSimpleValue(key) ? text(key) : describe.apply(key);
    String callText =
        path.get().strip() + "." + name + "(" + keyText + (arguments.length > 2 ? ", …)" : ")");
    if (removesNothing) {
      return Optional.of(new Lookup(callText + " removes nothing", true));
    } else if (name.startsWith("offer") && isFalse) {
      return Optional.of(new Lookup(callText + " returns false: the queue has no room", true));
    } else if (addsNothing) {
      return Optional.of(new Lookup(callText + " returns false: nothing is new", true));
    } else if (name.equals("putIfAbsent") && result != null && result != NO_RESULT) {
      return Optional.of(new Lookup(callText + " keeps the old value", true));
    }
    return isSimpleValue(result) && LOOKUP.matcher(name).matches()
        ? Optional.of(new Lookup(callText + " is " + text(result), false))
        : Optional.empty();
  }

  /** Formats both sides of a comparison; empty unless both are simple, non-null values. */
  static String sides(Object left, Object right) {
    return left != null && right != null && isSimpleValue(left) && isSimpleValue(right)
        ? " (" + text(left) + " vs " + text(right) + ")"
        : "";
  }

  /**
   * Names the type of an error or a record that did not match a pattern, because the code does not
   * show, for example, whether the error is wrapped. Empty for other objects.
   */
  static String typeOf(Object tested) {
    if (!(tested instanceof Throwable || tested instanceof Record)) {
      return "";
    }
    // The library's wrapper is a private subclass, whose name would mean nothing to the user.
    Class<?> type =
        tested instanceof CompletionException ? CompletionException.class : tested.getClass();
    return " (the object's type is " + type.getSimpleName() + ")";
  }

  static String valueOrType(Object tested) {
    return isSimpleValue(tested) ? " (the value is " + text(tested) + ")" : typeOf(tested);
  }

  private int[] lastWrite(Object owner, String field) {
    // Static fields of different nodes may have the same owner, so the key includes the node.
    return lastWrites.get(backingObjects.getOrDefault(owner, owner), node + field);
  }

  /**
   * Whether this is an empty collection or map of the JDK. The program's classes are not called.
   */
  private static boolean isEmpty(Object receiver) {
    if (receiver == null || receiver.getClass().getClassLoader() != null) {
      return false;
    }
    return (receiver instanceof Collection<?> collection && collection.isEmpty())
        || (receiver instanceof Map<?, ?> map && map.isEmpty());
  }

  /** Whether {@code value} has a basic type that can be printed without running program code. */
  private static boolean isSimpleValue(Object value) {
    return value == null
        || value instanceof Enum
        || value instanceof String
        || value instanceof Boolean
        || value instanceof Long
        || value instanceof Integer;
  }

  private static String text(Object value) {
    return value instanceof Enum<?> constant ? constant.name() : String.valueOf(value);
  }
}
