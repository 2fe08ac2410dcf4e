package glomers.common.testing;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds a missing {@code synchronized} without luck, even on one thread. The rule: if a collection
 * changes and is not thread-safe, one and the same lock must be held in all calls to it. Not
 * thread-safe.
 */
public final class LockCheck {
  private static final String NOT_THREAD_SAFE =
      "java\\.util\\.(Array|Hash|Linked|LinkedHash|Tree)(List|Set|Map|Deque)";

  private LockCheck() {}

  /**
   * Wraps the collections in a program's fields, so that a call that breaks the rule throws an
   * {@link AssertionError}. The lock may be the program, its class, or one of its fields. Only
   * instance fields that are declared with an interface, such as {@code List}, are wrapped.
   *
   * <p>Calls to a collection inside a wrapped one are invisible. So if the program fetches such a
   * collection with a lock and changes it, each later fetch needs a lock, too.
   *
   * <p>Assignments to fields are also invisible. Once the program replaces a collection, neither
   * the old one nor the new one is checked, even if the replacement happened without a lock.
   */
  public static void install(Object program) throws IllegalAccessException {
    List<Object> locks = new ArrayList<>(List.of(program, program.getClass()));
    for (Field field : program.getClass().getDeclaredFields()) {
      field.setAccessible(true);
      Object value = field.get(program);
      if (value != null) {
        if (field.getType().isInterface()
            && !Modifier.isStatic(field.getModifiers())
            && value.getClass().getName().matches(NOT_THREAD_SAFE)) {
          field.set(program, wrap(program, field, locks));
        }
        locks.add(field.get(program));
      }
    }
  }

  private static Object wrap(Object program, Field field, List<Object> locks)
      throws IllegalAccessException {
    Guard guard = new Guard(program, field, locks);
    return Proxy.newProxyInstance(null, new Class<?>[] {field.getType()}, guard);
  }

  /** Not all of the JDK's explicit locks reveal their holder, so they always count as held. */
  private static boolean mayBeHeld(Object lock) {
    return Thread.holdsLock(lock) || lock.getClass().getPackageName().endsWith("concurrent.locks");
  }

  /** Passes each call on to one collection, and checks the rule before and after it. */
  private static final class Guard implements InvocationHandler {
    private final Object program;
    private final Field field;
    private final Object collection;
    private final List<Object> original;
    private final List<Object> locks;
    private final BitSet ruledOut = new BitSet(); // indexes of locks that some call did not hold
    // The contents of each inner collection when it was first fetched with a lock.
    private final IdentityHashMap<Object, String> contents = new IdentityHashMap<>();
    private boolean hasChanged; // stays true even if the change is undone

    Guard(Object program, Field field, List<Object> locks) throws IllegalAccessException {
      this.program = program;
      this.field = field;
      this.collection = field.get(program);
      this.original = elements();
      this.locks = locks;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] args) throws Throwable {
      check(proxy);
      try {
        Object result = method.invoke(collection, args);
        check(proxy);
        if (result != null
            && result.getClass().getName().matches(NOT_THREAD_SAFE)
            && field.get(program) == proxy) {
          checkInner(result);
        }
        return result;
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }

    private void check(Object proxy) throws IllegalAccessException {
      if (field.get(program) != proxy) {
        return; // the program has swapped it out, so it may belong to a single thread
      }
      for (int i = 0; i < locks.size(); i++) {
        ruledOut.set(i, ruledOut.get(i) || !mayBeHeld(locks.get(i)));
      }
      hasChanged = hasChanged || !original.equals(elements());
      if (hasChanged && ruledOut.cardinality() == locks.size()) {
        throw new AssertionError("no single lock guards all uses of " + field.getName());
      }
    }

    private void checkInner(Object inner) {
      if (locks.stream().anyMatch(LockCheck::mayBeHeld)) {
        contents.putIfAbsent(inner, inner.toString());
      } else if (contents.containsKey(inner) && !contents.get(inner).equals(inner.toString())) {
        throw new AssertionError(
            "LockCheck requires a lock for each fetch from %s once the program has fetched an inner collection with a lock and changed it. Locking that collection does not count"
                .formatted(field.getName()));
      }
    }

    /**
     * Returns a shallow copy, because a change inside an element does not change the collection.
     */
    private List<Object> elements() {
      return collection instanceof Map<?, ?> map
          ? List.of(new ArrayList<>(map.keySet()), new ArrayList<>(map.values()))
          : new ArrayList<>((Collection<?>) collection);
    }
  }
}
