package glomers.workbench.instrumentation;

/**
 * The entry points that a {@linkplain Rewriter rewritten} program calls to report its accesses.
 * Calls are forwarded to the current thread's {@link Observer}, if it has one. Thread-safe.
 */
public final class Probe {
  private static final ThreadLocal<Observer> OBSERVER = new ThreadLocal<>();

  private Probe() {}

  /** Sets the current thread's observer, or removes it if {@code observer} is null. */
  public static void setObserver(Observer observer) {
    if (observer == null) {
      OBSERVER.remove();
    } else {
      OBSERVER.set(observer);
    }
  }

  public static void initialize(boolean begins) {
    Observer observer = OBSERVER.get();
    if (observer != null) {
      observer.initialize(begins);
    }
  }

  public static void useClass(String type, boolean initializes) {
    Observer observer = OBSERVER.get();
    if (observer != null) {
      observer.useClass(type, initializes);
    }
  }

  public static void enter(Object monitor, int site) {
    Observer observer = OBSERVER.get();
    if (monitor == null) {
      throw new NullPointerException("the lock of a synchronized block is null");
    }
    if (observer != null) {
      observer.enter(monitor, site);
    }
  }

  public static void exit(Object monitor, int site) {
    Observer observer = OBSERVER.get();
    if (observer != null) {
      observer.exit(monitor, site);
    }
  }

  public static void read(Object owner, int site) {
    Observer observer = OBSERVER.get();
    if (observer != null && owner != null) {
      observer.read(owner, site);
    }
  }

  public static Object value(Object value, int site) {
    Observer observer = OBSERVER.get();
    return observer == null ? value : observer.value(value, site);
  }

  public static void write(Object owner, Object old, int site) {
    Observer observer = OBSERVER.get();
    if (observer != null) {
      observer.write(owner, old, site);
    }
  }

  /**
   * Reports a constructor's write, at {@code ownSite} if it is to the object under construction.
   */
  public static void write(Object owner, Object old, int site, Object constructed, int ownSite) {
    write(owner, old, owner == constructed ? ownSite : site);
  }

  public static void name(Object value, int site) {
    Observer observer = OBSERVER.get();
    if (observer != null && value != null) {
      observer.name(value, site);
    }
  }

  public static void element(Object array, int index, int site) {
    Observer observer = OBSERVER.get();
    if (observer != null && array != null) {
      observer.element(array, index, site);
    }
  }

  public static boolean before(Object[] arguments, int site) {
    Observer observer = OBSERVER.get();
    return observer != null && observer.before(arguments, site);
  }

  public static Object result() {
    return OBSERVER.get().result();
  }

  public static void after(Object result, Object[] arguments, int site) {
    Observer observer = OBSERVER.get();
    if (observer != null) {
      observer.after(result, arguments, site);
    }
  }

  public static void failed(Object[] arguments, int site) {
    Observer observer = OBSERVER.get();
    if (observer != null) {
      observer.failed(arguments, site);
    }
  }

  public static void copy(Object from, int site) {
    Observer observer = OBSERVER.get();
    if (observer != null && from != null) {
      observer.copy(from, site);
    }
  }

  /** Reports the {@code accessOrder} argument of a {@code LinkedHashMap} about to be created. */
  public static void order(boolean accessOrder) {
    Observer observer = OBSERVER.get();
    if (observer != null) {
      observer.views().setNextMapOrder(accessOrder);
    }
  }

  /** Reports a new {@code LinkedHashMap}. Must follow the {@link #order} call for that map. */
  public static void made(Object map) {
    Observer observer = OBSERVER.get();
    if (observer != null) {
      observer.views().mapCreated(map);
    }
  }
}
