package glomers.workbench.instrumentation;

import glomers.workbench.concurrent.BasicCalls;
import glomers.workbench.guard.CarrierLocal;

/**
 * The entry points that a {@linkplain Rewriter rewritten} program calls to report its accesses.
 * Calls are forwarded to the current thread's {@link Observer}, which by default ignores them.
 * Thread-safe.
 */
public final class Probe {
  private static final CarrierLocal<Observer> OBSERVER = new CarrierLocal<>(Observer.NONE);

  private Probe() {}

  /** Sets the current thread's observer. */
  public static void setObserver(Observer observer) {
    OBSERVER.set(observer);
  }

  public static void initialize(boolean begins) {
    OBSERVER.get().initialize(begins);
  }

  public static void useClass(String type, boolean initializes) {
    OBSERVER.get().useClass(type, initializes);
  }

  public static void enter(Object monitor, int site) {
    BasicCalls.enter(monitor);
    OBSERVER.get().enter(monitor, site);
  }

  public static void exit(Object monitor, int site) {
    OBSERVER.get().exit(monitor, site);
    BasicCalls.exit(monitor);
  }

  public static void read(Object owner, int site) {
    if (owner != null) {
      OBSERVER.get().read(owner, site);
    }
  }

  public static Object value(Object value, int site) {
    return OBSERVER.get().value(value, site);
  }

  public static void write(Object owner, Object old, int site) {
    OBSERVER.get().write(owner, old, site);
  }

  /**
   * Reports a constructor's write, at {@code ownSite} if it is to the object under construction.
   */
  public static void write(Object owner, Object old, int site, Object constructed, int ownSite) {
    write(owner, old, owner == constructed ? ownSite : site);
  }

  public static void name(Object value, int site) {
    if (value != null) {
      OBSERVER.get().name(value, site);
    }
  }

  public static void element(Object array, int index, int site) {
    if (array != null) {
      OBSERVER.get().element(array, index, site);
    }
  }

  public static boolean before(Object[] arguments, int site) {
    return OBSERVER.get().before(arguments, site);
  }

  public static Object result() {
    return OBSERVER.get().result();
  }

  public static void after(Object result, Object[] arguments, int site) {
    OBSERVER.get().after(result, arguments, site);
  }

  public static void failed(Object[] arguments, int site) {
    OBSERVER.get().failed(arguments, site);
  }

  public static void copy(Object from, int site) {
    if (from != null) {
      OBSERVER.get().copy(from, site);
    }
  }

  /** Reports the {@code accessOrder} argument of a {@code LinkedHashMap} about to be created. */
  public static void order(boolean accessOrder) {
    OBSERVER.get().views().setNextMapOrder(accessOrder);
  }

  /** Reports a new {@code LinkedHashMap}. Must follow the {@link #order} call for that map. */
  public static void made(Object map) {
    OBSERVER.get().views().mapCreated(map);
  }
}
