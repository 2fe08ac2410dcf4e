package glomers.workbench.instrumentation;

/**
 * Receives the accesses that a {@linkplain Rewriter rewritten} program performs on one thread. Each
 * {@code site} parameter is an index into {@link Rewriter#sites}. On threads that are not
 * simulated, the rewritten program acquires no monitors, so any mutual exclusion is up to the
 * observer.
 */
public interface Observer {
  /** An observer that neither records nor alters anything. */
  Observer NONE = new Observer() {};

  /** Called when a static initializer begins, and again when it returns normally. */
  default void initialize(boolean begins) {}

  /**
   * Called when the program uses a class that has a static initializer.
   *
   * @param type the class's name, interned
   * @param initializes whether this use is the end of that initializer
   */
  default void useClass(String type, boolean initializes) {}

  default void enter(Object monitor, int site) {}

  default void exit(Object monitor, int site) {}

  /**
   * Called before a non-final field is read, unless a class initializes its own field.
   *
   * @param owner the object that holds the field, or the declaring class if the field is static
   */
  default void read(Object owner, int site) {}

  /** Called after each reported field read. Returns the value that the program should see. */
  default Object value(Object value, int site) {
    return value;
  }

  /**
   * Called before a non-final field is written, unless a class initializes its own field.
   *
   * @param old the field's value before the write
   */
  default void write(Object owner, Object old, int site) {}

  /**
   * Called before a non-null reference is stored in a field, even a final one, so that the observer
   * can name the object after the field.
   */
  default void name(Object value, int site) {}

  /** Called before an array element is read or written. */
  default void element(Object array, int index, int site) {}

  /**
   * Called before each instrumented call to a library method.
   *
   * @param arguments the receiver, if any, followed by the arguments; the observer may replace
   *     references in this array to change what the method receives
   * @return true to skip the call and use {@link #result} as its return value
   */
  default boolean before(Object[] arguments, int site) {
    return false;
  }

  /** Returns the value to use as the result of a call that {@link #before} chose to skip. */
  default Object result() {
    throw new IllegalStateException("no call was skipped");
  }

  /** Called after a library method returns normally. */
  default void after(Object result, Object[] arguments, int site) {}

  /**
   * Called after a library method throws an exception. By default, that counts as returning null.
   */
  default void failed(Object[] arguments, int site) {
    after(null, arguments, site);
  }

  /**
   * Called before a library constructor copies the collection {@code from}. By default, that counts
   * as a call that ends at once.
   */
  default void copy(Object from, int site) {
    Object[] arguments = {from};
    before(arguments, site);
    after(null, arguments, site);
  }

  /** Returns this observer's registry of views, such as key sets, and their backing objects. */
  default Views views() {
    return new Views();
  }
}
