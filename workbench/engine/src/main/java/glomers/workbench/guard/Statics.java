package glomers.workbench.guard;

import static java.lang.reflect.Modifier.FINAL;
import static java.lang.reflect.Modifier.STATIC;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;

/**
 * Gives each node of a run its own static fields, as if it were a separate process. The run borrows
 * one copy of the program's classes from a pool, and swaps the values of their static fields
 * whenever execution switches to another node. Confined to the thread that runs the program's code.
 */
public final class Statics {
  private final IdentityHashMap<Thread, OfNode> paused = new IdentityHashMap<>();
  private OfNode entered; // the node whose values are in the static fields; initially null
  private Copy copy; // null until the run borrows a copy
  private Queue<Copy> pool;

  Statics() {}

  /** A loaded copy of a program's classes, used by one run at a time. */
  public static final class Copy {
    private final Class<?> program;
    private final Field[] fields;
    private final Object[] defaults;

    /** Creates a copy in which each node has its own static fields for the given classes. */
    public Copy(Class<?> program, List<Class<?>> classes) {
      this.program = program;
      fields =
          classes.stream()
              .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
              .filter(field -> (field.getModifiers() & (STATIC | FINAL)) == STATIC)
              .toArray(Field[]::new);
      AccessibleObject.setAccessible(fields, true);
      defaults = new Object[fields.length];
      Arrays.setAll(defaults, i -> Array.get(Array.newInstance(fields[i].getType(), 1), 0));
    }

    /** Clears the static fields. Returns true if all were already null, zero or false. */
    public boolean reset() {
      Object[] old = defaults.clone();
      exchange(old, defaults);
      return Arrays.equals(defaults, old);
    }

    private void exchange(Object[] saved, Object[] next) {
      try {
        for (int i = 0; i < fields.length; i++) {
          saved[i] = fields[i].get(null);
          fields[i].set(null, next[i]);
        }
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /** The values of one node's static fields, which last until the node crashes. */
  public final class OfNode {
    private final IdentityHashMap<Object, Object> standIns = new IdentityHashMap<>(2);
    private Object[] values; // saved here while another node runs; created lazily

    /** Swaps this node's values into the static fields. Must be called before its code runs. */
    public void enter() {
      if (entered != this && copy != null) {
        copy.exchange(entered.values(), values());
      }
      entered = this;
    }

    private Object[] values() {
      values = values == null ? copy.defaults.clone() : values;
      return values;
    }
  }

  /**
   * Returns the program class for the node that is starting on this thread. The first call in a run
   * takes a {@link Copy} from the pool, or creates one if the pool is empty.
   *
   * @param pool a thread-safe queue of the copies that are not in use
   * @return empty if no node is starting, or if the run already uses a different pool
   */
  public static Optional<Class<?>> borrow(Queue<Copy> pool, Supplier<Copy> newCopy) {
    Statics run = ProgramGuard.running().map(ProgramGuard::statics).orElse(null);
    if (run == null || run.entered == null) {
      return Optional.empty();
    }
    if (run.copy == null) {
      run.copy = Optional.ofNullable(pool.poll()).orElseGet(newCopy);
      run.pool = pool;
    }
    return Optional.<Class<?>>of(run.copy.program).filter(program -> run.pool == pool);
  }

  /**
   * Replaces a {@code Class} with a placeholder for the running node, so that nodes don't appear to
   * share its monitor or static fields. Other objects are returned unchanged, as is a {@code Class}
   * if the run has not borrowed a {@link Copy}.
   */
  public static Object ofRunningNode(Object object) {
    if (!(object instanceof Class)) {
      return object;
    }
    return ProgramGuard.running()
        .map(ProgramGuard::statics)
        .filter(run -> run.copy != null)
        .map(run -> run.entered.standIns.computeIfAbsent(object, type -> new Object()))
        .orElse(object);
  }

  /**
   * Handles a switch between threads, which may be running different nodes. If the new thread was
   * paused earlier, its node's static fields are restored.
   */
  void handOver(Thread from, Thread to) {
    paused.put(from, entered);
    Optional.ofNullable(paused.remove(to)).ifPresent(OfNode::enter);
  }

  /** Clears the borrowed copy's fields, which may fill the heap. The copy is not used again. */
  void discard() {
    if (copy != null) {
      copy.reset();
    }
  }

  /** Resets the borrowed copy and returns it to the pool. All of the run's code must have ended. */
  void giveBack() {
    if (copy != null) {
      copy.reset();
      pool.add(copy);
    }
  }
}
