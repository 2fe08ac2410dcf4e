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
 * Gives each node of a run its own static fields, as a process has. The run borrows one copy of the
 * program's classes, and exchanges the values of their fields whenever another node's code runs.
 * Confined to the thread that runs the program's code.
 */
public final class Statics {
  private final IdentityHashMap<Thread, OfNode> paused = new IdentityHashMap<>();
  private OfNode entered; // whose values the fields have; null before the first node
  private Copy copy; // null unless it has borrowed one
  private Queue<Copy> pool;

  Statics() {}

  /** A copy of a program's classes, which one run at a time uses. */
  public static final class Copy {
    private final Class<?> program;
    private final Field[] fields;
    private final Object[] blank;

    /**
     * @param classes those whose static fields each node has for itself
     */
    public Copy(Class<?> program, List<Class<?>> classes) {
      this.program = program;
      fields =
          classes.stream()
              .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
              .filter(field -> (field.getModifiers() & (STATIC | FINAL)) == STATIC)
              .toArray(Field[]::new);
      AccessibleObject.setAccessible(fields, true);
      blank = new Object[fields.length];
      Arrays.setAll(blank, i -> Array.get(Array.newInstance(fields[i].getType(), 1), 0));
    }

    /** Makes the fields those of a process that has just started. Returns whether they were. */
    public boolean reset() {
      Object[] old = blank.clone();
      exchange(old, blank);
      return Arrays.equals(blank, old);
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

  /** The static fields of a node, from its start to its crash. */
  public final class OfNode {
    private final IdentityHashMap<Object, Object> standIns = new IdentityHashMap<>(2);
    private Object[] values; // while another node runs; null until they are needed

    /** The node's code is about to run. */
    public void enter() {
      if (entered != this && copy != null) {
        copy.exchange(entered.values(), values());
      }
      entered = this;
    }

    private Object[] values() {
      values = values == null ? copy.blank.clone() : values;
      return values;
    }
  }

  /**
   * The class of the program for the node that is starting on this thread, with fresh static
   * fields. Empty if no node is.
   *
   * @param pool the copies that no run uses; thread-safe
   */
  public static Optional<Class<?>> borrow(Queue<Copy> pool, Supplier<Copy> another) {
    Statics run = ProgramGuard.running().map(ProgramGuard::statics).orElse(null);
    if (run == null || run.entered == null) {
      return Optional.empty();
    }
    if (run.copy == null) {
      run.copy = Optional.ofNullable(pool.poll()).orElseGet(another);
      run.pool = pool;
    }
    return Optional.<Class<?>>of(run.copy.program).filter(program -> run.pool == pool);
  }

  /**
   * What an object is to the node that is running. A class is a lock, and the owner of its static
   * fields, so each node gets another object in its place.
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

  /** One thread stops, perhaps within a node's code, and another goes on where it had stopped. */
  void handOver(Thread from, Thread to) {
    paused.put(from, entered);
    Optional.ofNullable(paused.remove(to)).ifPresent(OfNode::enter);
  }

  /** The run is over, and none of its code runs any more. */
  void giveBack() {
    if (copy != null) {
      copy.reset();
      pool.add(copy);
    }
  }
}
