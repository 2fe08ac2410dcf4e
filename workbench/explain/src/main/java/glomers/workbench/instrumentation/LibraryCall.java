package glomers.workbench.instrumentation;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;

/**
 * One call of a library method. Combines the method's {@link MethodEffects} with the classes that
 * its receiver and arguments have at run time, to find what the call accesses and locks. Not
 * thread-safe.
 */
public final class LibraryCall {
  private final MethodEffects effects;
  private final Object[] arguments;
  private final Views views;
  private IdentityHashMap<Object, Object> visited; // nested objects may form a cycle; null if none
  private List<Operand>
      operands; // computed on demand, because many calls have no concurrent thread

  /** How a call uses an object's contents. */
  public enum Use {
    /** The call is not known to access the contents. It may store the object, or make a view. */
    UNKNOWN,
    READ,
    /**
     * The call reads a synchronized list's size, and then each element, taking the lock each time.
     */
    READ_BY_INDEX,
    WRITE
  }

  /**
   * The receiver of a call, an argument, or a collection inside an argument.
   *
   * @param state the object that backs {@code object} if that is a view; otherwise {@code object}
   * @param monitor the monitor that the library acquires to use the object, or null
   * @param elements the accessed range, if the object is an array
   */
  public record Operand(
      Object object,
      Object state,
      boolean isReceiver,
      Use use,
      Object monitor,
      ArrayRange elements) {}

  /**
   * Describes a call that is about to be made.
   *
   * @param arguments the receiver, if any, followed by the arguments
   */
  public LibraryCall(MethodEffects effects, Object[] arguments, Views views) {
    this.effects = effects;
    this.arguments = arguments;
    this.views = views;
  }

  public MethodEffects effects() {
    return effects;
  }

  public Object[] arguments() {
    return arguments;
  }

  /** Returns the receiver, or null if the call has none. */
  public Object receiver() {
    return effects.isStatic() ? null : arguments[0];
  }

  /** Returns the monitor that the receiver holds during the call and its callbacks, or null. */
  public Object receiverMonitor() {
    return effects.makesIterator() ? null : views.monitor(receiver());
  }

  /** Whether the call only reads or replaces the value of a key that a map already has. */
  public boolean usesExistingKey() {
    Object state = views.backingObject(receiver());
    return effects.onExistingKey() != MethodEffects.ExistingKeyEffect.SAME_AS_ABSENT
        && receiver() instanceof Map<?, ?> map
        && views.writes(effects, state) == effects.writes()
        && ThreadSafety.of(state) != ThreadSafety.CONCURRENT
        && map.containsKey(arguments[1]);
  }

  /** Returns the operands that are mutable objects of the JDK, with the receiver first. */
  public List<Operand> operands() {
    if (operands == null) {
      operands = new ArrayList<>();
      if (receiver() != null && !effects.isMonitorMethod()) {
        add(
            receiver(),
            true,
            receiverUse(),
            receiverMonitor(),
            ArrayRange.all(views.backingObject(receiver())));
        if (effects.name().equals("toString") && !traversal().leavesToProgram(receiver())) {
          addParts(receiver(), receiverMonitor());
        }
      }
      effects.onArguments().find(effects, arguments, this::addArgument);
    }
    return operands;
  }

  /**
   * Whether the call relies on the positions of a list's elements, or may change them. An append
   * under the list's own lock does neither, so it does not disturb a read by index.
   */
  public boolean usesPositions(Operand operand) {
    return operand.use == Use.READ_BY_INDEX
        || (operand.use == Use.WRITE
            && operand.state instanceof RandomAccess
            && (operand.monitor == null || !effects.keepsPositions()));
  }

  /** Whether {@code result} is a thread-safe object of the JDK, or a view of one. */
  public boolean isThreadSafe(Object result) {
    return result != null
        && (views.monitor(result) != null
            || ThreadSafety.of(views.backingObject(result)) == ThreadSafety.CONCURRENT);
  }

  private Use receiverUse() {
    if (effects.returnsView() && !effects.makesIterator()) {
      return Use.UNKNOWN;
    }
    return views.writes(effects, views.backingObject(receiver())) ? Use.WRITE : Use.READ;
  }

  private void addArgument(Object argument, Use use, ArrayRange elements) {
    addArgument(argument, use, elements, null);
  }

  /**
   * Adds an object, and the objects inside it that the call reads.
   *
   * @param outerMonitor the monitor of an enclosing collection that the call holds, or null
   */
  private void addArgument(Object argument, Use use, ArrayRange elements, Object outerMonitor) {
    Object monitor = effects.returnsView() ? null : views.monitor(argument);
    if (monitor == null || (use == Use.READ && bypassesLock(argument))) {
      monitor = outerMonitor;
    }
    boolean isLeftToProgram =
        traversal().leavesToProgram(argument)
            || traversal().leavesToProgram(views.backingObject(argument));
    if (use == Use.READ && !isLeftToProgram && readsByIndex(argument)) {
      add(argument, false, Use.READ_BY_INDEX, views.monitor(argument), elements);
    } else {
      add(argument, false, isLeftToProgram ? Use.UNKNOWN : use, monitor, elements);
    }
    if (use == Use.READ && !isLeftToProgram) {
      addParts(argument, monitor);
    }
  }

  private void addParts(Object object, Object monitor) {
    for (Object part : traversal().inside(object)) {
      visited = visited == null ? new IdentityHashMap<>() : visited;
      if (visited.put(part, part) == null) {
        addArgument(part, Use.READ, ArrayRange.all(part), monitor);
      }
    }
  }

  /**
   * Whether the use is {@link Use#READ_BY_INDEX}. An append invalidates a sublist, however it is
   * read.
   */
  private boolean readsByIndex(Object argument) {
    return traversal() == Traversal.ENCODING
        && argument instanceof RandomAccess
        && views.monitor(argument) != null
        && !views.isSublist(argument);
  }

  private boolean bypassesLock(Object argument) {
    return !(argument instanceof CharSequence)
        && (traversal() == Traversal.ENCODING
            || ArgumentEffects.usesIterator(effects, receiver(), views.backingObject(receiver())));
  }

  private Traversal traversal() {
    return effects.onArguments().traversal();
  }

  private void add(
      Object object, boolean isReceiver, Use use, Object monitor, ArrayRange elements) {
    Object state = views.backingObject(object);
    if (ThreadSafety.of(state) != ThreadSafety.OTHER) {
      operands.add(new Operand(object, state, isReceiver, use, monitor, elements));
    }
  }
}
