package glomers.common.testing;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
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
   * instance fields that are declared with an interface, such as {@code List}, are wrapped. So is a
   * collection that such a map returns, which may also be its own lock.
   *
   * <p>Assignments to fields are invisible to this check. Once the program replaces a collection,
   * neither the old one nor the new one is checked, even if the replacement happened without a
   * lock.
   */
  public static void install(Object program) throws IllegalAccessException {
    List<Object> locks = new ArrayList<>(List.of(program, program.getClass()));
    for (Field field : program.getClass().getDeclaredFields()) {
      field.setAccessible(true);
      Object value = field.get(program);
      if (value != null) {
        if (!Modifier.isStatic(field.getModifiers()) && canWrap(value, field.getGenericType())) {
          Guard guard =
              new Guard(
                  field.getName(),
                  value,
                  field.getGenericType(),
                  locks,
                  it -> field.get(program) == it);
          field.set(program, guard.proxy);
        }
        locks.add(field.get(program));
      }
    }
  }

  private static boolean canWrap(Object value, Type declared) {
    return rawClass(declared).isInterface() && value.getClass().getName().matches(NOT_THREAD_SAFE);
  }

  private static Class<?> rawClass(Type type) {
    Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    return raw instanceof Class<?> known ? known : Object.class;
  }

  /** The field or the map that holds a collection. */
  private interface Owner {
    boolean stillHolds(Object proxy) throws IllegalAccessException;
  }

  /** Not all of the JDK's explicit locks reveal their holder, so they always count as held. */
  private static boolean mayBeHeld(Object lock) {
    return Thread.holdsLock(lock) || lock.getClass().getPackageName().endsWith("concurrent.locks");
  }

  /** Passes each call on to one collection, and checks the rule before and after it. */
  private static final class Guard implements InvocationHandler {
    private final String name;
    private final Type type;
    private final Owner owner;
    private final Object proxy;
    private final Map<Object, Object> wrappedValues = new IdentityHashMap<>();
    private final Object collection;
    private final List<Object> original;
    private final List<Object> locks;
    private final BitSet ruledOut = new BitSet(); // indexes of locks that some call did not hold
    private boolean hasChanged; // stays true even if the change is undone

    Guard(String name, Object collection, Type type, List<Object> locks, Owner owner) {
      this.name = name;
      this.type = type;
      this.owner = owner;
      this.collection = collection;
      this.proxy = Proxy.newProxyInstance(null, new Class<?>[] {rawClass(type)}, this);
      this.original = elements();
      this.locks = locks;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] args) throws Throwable {
      check(proxy);
      try {
        Object result = method.invoke(collection, args);
        check(proxy);
        return result != null && hasValue(result)
            ? wrappedValues.computeIfAbsent(result, this::wrap)
            : result;
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }

    private boolean hasValue(Object value) {
      return collection instanceof Map<?, ?> map
          && map.values().stream().anyMatch(it -> it == value);
    }

    /** Wraps a value of this map, if the value is a collection that needs a lock. */
    private Object wrap(Object value) {
      Type declared =
          type instanceof ParameterizedType map ? map.getActualTypeArguments()[1] : Object.class;
      if (!canWrap(value, declared)) {
        return value;
      }
      List<Object> candidates = new ArrayList<>(locks);
      Guard inner =
          new Guard(
              name, value, declared, candidates, any -> owner.stillHolds(proxy) && hasValue(value));
      candidates.addAll(List.of(value, inner.proxy));
      return inner.proxy;
    }

    private void check(Object proxy) throws IllegalAccessException {
      if (!owner.stillHolds(proxy)) {
        return; // the program has swapped it out, so it may belong to a single thread
      }
      for (int i = 0; i < locks.size(); i++) {
        ruledOut.set(i, ruledOut.get(i) || !mayBeHeld(locks.get(i)));
      }
      hasChanged = hasChanged || !original.equals(elements());
      if (hasChanged && ruledOut.cardinality() == locks.size()) {
        throw new AssertionError("no single lock guards all uses of " + name);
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
