package glomers.workbench.program;

import glomers.common.node.NodeProgram;
import glomers.workbench.guard.EndableLoops;
import glomers.workbench.guard.LoggingLines;
import glomers.workbench.guard.Orders;
import glomers.workbench.guard.SeededOrders;
import glomers.workbench.guard.StandardStreams;
import glomers.workbench.program.Compilation.Compiled;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One version of a program, whose nodes can be simulated. Each node gets an instance of its own.
 *
 * <p>Static fields: as processes, each node has its own. So if the program has static fields that
 * can change, each node also gets a class loader of its own, and with it its own static fields.
 * This is slower, because the JVM then compiles the program's code anew for each node. Otherwise
 * all nodes share one class loader. Thread-safe.
 */
public final class LoadedProgram implements Supplier<NodeProgram> {
  private enum ClassSharing {
    UNKNOWN,
    SHARED,
    ISOLATED
  }

  private final Compiled compiled;
  private final SortedMap<String, byte[]> classes;
  private final String className;
  private final Constructor<?> constructor;
  private ClassSharing sharing = ClassSharing.UNKNOWN; // guarded by this

  private LoadedProgram(
      Compiled compiled, SortedMap<String, byte[]> classes, Constructor<?> constructor) {
    this.compiled = compiled;
    this.classes = classes;
    this.constructor = constructor;
    className = constructor.getDeclaringClass().getName();
  }

  /**
   * Loads a program. None of its code runs yet.
   *
   * @throws ProgramException if there is not exactly one class that is a {@link NodeProgram}, or it
   *     has no public constructor without parameters
   */
  public static LoadedProgram load(Compiled compiled) throws ProgramException {
    StandardStreams.guard();
    SortedMap<String, byte[]> classes = new TreeMap<>(compiled.classes());
    classes.replaceAll((name, classFile) -> EndableLoops.in(SeededOrders.in(classFile)));
    classes.values().forEach(LoggingLines::guardFor);
    ProgramClassLoader loader = new ProgramClassLoader(classes);
    List<Class<?>> programs = new ArrayList<>();
    for (String name : classes.keySet()) {
      Class<?> type = find(loader, name);
      if (NodeProgram.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers())) {
        programs.add(type);
      }
    }
    if (programs.size() != 1) {
      throw new ProgramException(
          programs.isEmpty()
              ? "no class in " + compiled.project().directory() + " implements NodeProgram"
              : "several classes in "
                  + compiled.project().directory()
                  + " implement NodeProgram, and only one can be the program: "
                  + String.join(", ", programs.stream().map(Class::getName).toList()));
    }
    return new LoadedProgram(compiled, classes, constructor(programs.get(0)));
  }

  /** What it was loaded from. */
  public Compiled compiled() {
    return compiled;
  }

  /** The class that implements {@link NodeProgram}. */
  public String className() {
    return className;
  }

  /** Whether it has a {@code main} method, so that it runs as a process. */
  public boolean hasMain() {
    try {
      Method main = constructor.getDeclaringClass().getMethod("main", String[].class);
      return Modifier.isStatic(main.getModifiers());
    } catch (NoSuchMethodException e) {
      return false;
    }
  }

  /**
   * Makes the program of one node. Runs code of the program: static initializers and a constructor.
   *
   * @throws IllegalStateException if they throw; the cause is what they threw
   */
  @Override
  public NodeProgram get() {
    try {
      return (NodeProgram)
          (isIsolated()
                  ? constructor(find(new ProgramClassLoader(classes), className))
                  : constructor)
              .newInstance();
    } catch (InvocationTargetException e) {
      throw failed("the constructor of " + className, e.getCause());
    } catch (ExceptionInInitializerError e) {
      throw failed("a static initializer", e.getCause());
    } catch (LinkageError e) {
      throw failed("loading " + className, e);
    } catch (ReflectiveOperationException | ProgramException e) {
      throw new IllegalStateException(e);
    }
  }

  private synchronized boolean isIsolated() throws ReflectiveOperationException {
    if (sharing == ClassSharing.UNKNOWN) {
      sharing = Orders.withoutSeed(this::initialize);
    }
    return sharing == ClassSharing.ISOLATED;
  }

  private ClassSharing initialize(Predicate<Object> isImmutable)
      throws ReflectiveOperationException {
    StaticState state = new StaticState(isImmutable);
    boolean mutable = false;
    for (String name : classes.keySet()) {
      Class<?> type = Class.forName(name, true, constructor.getDeclaringClass().getClassLoader());
      mutable = mutable || state.isMutable(type);
    }
    return mutable ? ClassSharing.ISOLATED : ClassSharing.SHARED;
  }

  private static Class<?> find(ClassLoader loader, String name) throws ProgramException {
    try {
      return Class.forName(name, false, loader);
    } catch (ClassNotFoundException | LinkageError e) {
      throw new ProgramException("the class " + name + " can't be loaded: " + e.getMessage());
    }
  }

  private static Constructor<?> constructor(Class<?> type) throws ProgramException {
    try {
      if (Modifier.isPublic(type.getModifiers())) {
        return type.getConstructor();
      }
    } catch (NoSuchMethodException e) {
      // falls through
    }
    throw new ProgramException(
        type.getName() + " must be public, with a public constructor without parameters");
  }

  private static IllegalStateException failed(String what, Throwable thrown) {
    return new IllegalStateException(what + " threw " + thrown, thrown);
  }

  /**
   * Loads the classes of one version of a program. They come before classes of the same names
   * elsewhere, so that a copy of a part's source is that copy. Thread-safe.
   */
  private static final class ProgramClassLoader extends ClassLoader {
    private final SortedMap<String, byte[]> classes;

    ProgramClassLoader(SortedMap<String, byte[]> classes) {
      super(ProgramClassLoader.class.getClassLoader());
      this.classes = classes;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      byte[] bytes = classes.get(name);
      if (bytes == null) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? defineClass(name, bytes, 0, bytes.length) : loaded;
      }
    }
  }
}
