package glomers.common.testing;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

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
          field.set(program, wrap(field, value, locks));
        }
        locks.add(field.get(program));
      }
    }
  }

  private static Object wrap(Field field, Object collection, List<Object> locks) {
    Guard guard = new Guard(field.getName(), collection, locks);
    return Proxy.newProxyInstance(null, new Class<?>[] {field.getType()}, guard);
  }

  /** Not all of the JDK's explicit locks reveal their holder, so they always count as held. */
  private static boolean mayBeHeld(Object lock) {
    return Thread.holdsLock(lock) || lock.getClass().getPackageName().endsWith("concurrent.locks");
  }

  /** Passes each call on to one collection, and checks the rule before and after it. */
  private static final class Guard implements InvocationHandler {
    private final String name;
    private final Object collection;
    private final String original;
    private final List<Object> locks;
    private final BitSet ruledOut = new BitSet(); // indexes of locks that some call did not hold
    private boolean hasChanged; // stays true even if the change is undone

    Guard(String name, Object collection, List<Object> locks) {
      this.name = name;
      this.collection = collection;
      this.original = collection.toString();
      this.locks = locks;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] args) throws Throwable {
      for (int i = 0; i < locks.size(); i++) {
        ruledOut.set(i, ruledOut.get(i) || !mayBeHeld(locks.get(i)));
      }
      check();
      try {
        Object result = method.invoke(collection, args);
        check();
        return result;
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }

    private void check() {
      hasChanged = hasChanged || !original.equals(collection.toString());
      if (hasChanged && ruledOut.cardinality() == locks.size()) {
        throw new AssertionError("no single lock guards all uses of " + name);
      }
    }
  }
}
