package glomers.workbench.instrumentation;

import java.lang.reflect.RecordComponent;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;

/**
 * Describes how a library method accesses its collection and array arguments. The effects are
 * inferred mainly from the method's name. Immutable.
 *
 * @param reads whether the method reads the contents of its arguments
 * @param usesIterator whether it uses an iterator, which bypasses a synchronized collection's lock
 * @param readsElements whether it also reads the objects inside an array argument, such as varargs
 * @param writtenIndex the index of the argument that the method modifies, or -1 if there is none.
 *     The receiver of an instance method counts as argument 0
 */
public record ArgumentEffects(
    boolean reads, boolean usesIterator, boolean readsElements, int writtenIndex) {
  private static final int NO_ARGUMENT = -1;

  static final ArgumentEffects NONE = new ArgumentEffects(false, false, false, NO_ARGUMENT);

  private static final Pattern READS =
      Pattern.compile(
          "(add|contains|put|remove|retain)All|and(Not)?|append|arraycopy|binarySearch|compare(Unsigned)?"
              + "|copy(Of(Range)?)?|deep\\w+|disjoint|enumeration|equals|format(ted)?|frequency"
              + "|hash(Code)?|(i|lastI)ndexOfSubList|intersects|join|max|min|mismatch|x?or|reply|rpc"
              + "|print(f|ln)?|send|toString|valueOf");

  private static final Pattern ITERATING_METHODS =
      Pattern.compile("containsAll|disjoint|enumeration|frequency|join|max|min");

  /** Matches the classes that use an iterator, not {@code toArray}, to copy a collection. */
  private static final Pattern ITERATING_CLASSES =
      Pattern.compile(
          "java/util/(Set|(Linked)?HashSet|TreeSet|(Linked|Weak|Identity)?HashMap|TreeMap|EnumMap"
              + "|concurrent/(Concurrent(Linked|Skip).*|LinkedBlocking.*|ConcurrentHashMap))");

  private static final Pattern READS_ELEMENTS = Pattern.compile("format(ted)?|hash|printf");

  /** A listener for a library call's accesses to its arguments. */
  public interface AccessListener {
    /**
     * Reports that the call reads or writes {@code target}.
     *
     * @param elements the accessed range, if {@code target} is an array
     */
    void onAccess(Object target, boolean writes, ArrayRange elements);
  }

  /**
   * Infers the effects of {@code method} on its arguments.
   *
   * @param writesFirst whether the method is static and modifies its first argument
   */
  static ArgumentEffects of(Handle method, String owner, boolean writesFirst) {
    String name = method.getName();
    boolean fillsArray =
        method.getDesc().startsWith("([")
            && (name.equals("toArray") || (owner.startsWith("java/nio/") && name.equals("get")));
    int writtenIndex = writesFirst ? 0 : NO_ARGUMENT;
    if (name.equals("arraycopy")) {
      writtenIndex = 2;
    } else if (fillsArray || name.equals("drainTo")) {
      writtenIndex = 1;
    }
    return new ArgumentEffects(
        READS.matcher(name).matches(),
        ITERATING_METHODS.matcher(name).matches()
            || (ITERATING_CLASSES.matcher(owner).matches() && !name.equals("retainAll")),
        READS_ELEMENTS.matcher(name).matches(),
        writtenIndex);
  }

  /** Returns the effects of a copy constructor of the class {@code owner}. */
  static ArgumentEffects ofCopy(String owner) {
    return new ArgumentEffects(
        true, ITERATING_CLASSES.matcher(owner).matches(), false, NO_ARGUMENT);
  }

  /** Reports to {@code listener} each argument that the call accesses, excluding the receiver. */
  public void find(MethodEffects call, Object[] arguments, AccessListener listener) {
    for (int i = call.isStatic() ? 0 : 1; i < arguments.length; i++) {
      if (arguments[i] != null
          && (i == writtenIndex || reads)
          && !printsIdentity(call, arguments[i])) {
        find(
            arguments[i],
            i == writtenIndex,
            ArrayRange.accessedBy(call.name(), arguments, i),
            listener);
      }
    }
  }

  /** Reports the accesses to one argument. For a record, reports the collections inside it. */
  private void find(Object argument, boolean writes, ArrayRange elements, AccessListener listener) {
    if (argument instanceof Record body) {
      for (RecordComponent component : body.getClass().getRecordComponents()) {
        if (Iterable.class.isAssignableFrom(component.getType())
            || Map.class.isAssignableFrom(component.getType())) {
          Object collection = componentValue(component, body);
          if (collection != null) {
            listener.onAccess(collection, writes, elements);
          }
        }
      }
    } else {
      listener.onAccess(argument, writes, elements);
      if (readsElements && argument instanceof Object[] array) {
        Stream.of(array)
            .filter(element -> element != null && !element.getClass().isArray())
            .forEach(element -> find(element, false, ArrayRange.all(element), listener));
      }
    }
  }

  /** Whether the call prints an array's identity, which does not depend on its elements. */
  private static boolean printsIdentity(MethodEffects call, Object argument) {
    return argument.getClass().isArray()
        && !(argument instanceof char[])
        && (call.name().equals("print") || call.name().equals("println"));
  }

  private static Object componentValue(RecordComponent component, Object body) {
    try {
      component.getAccessor().setAccessible(true); // the program's record class may be private
      return component.getAccessor().invoke(body);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
