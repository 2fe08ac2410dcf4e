package glomers.workbench.program;

import glomers.common.node.NodeProgram;
import glomers.workbench.guard.EndableLoops;
import glomers.workbench.guard.LoggingLines;
import glomers.workbench.guard.Orders;
import glomers.workbench.guard.RepeatableInitializers;
import glomers.workbench.guard.SeededOrders;
import glomers.workbench.guard.StandardStreams;
import glomers.workbench.guard.Statics;
import glomers.workbench.program.Compilation.Compiled;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.objectweb.asm.ClassReader;

/**
 * One version of a program, whose nodes can be simulated. Each node gets an instance of its own.
 *
 * <p>Each node also has its own static fields, as a process does. A class loader for each node
 * would give it those, but the JVM would compile the program's code anew each time. So that is the
 * last resort. Thread-safe.
 */
public final class LoadedProgram implements Supplier<NodeProgram> {
  /** Who uses the same classes. */
  private enum ClassSharing {
    /** All nodes of all runs: no static field can change. */
    SHARED,
    /** The nodes of one run: see {@link Statics}. */
    BORROWED,
    /** Nobody: what can change is in a class that can't be initialized twice. */
    ISOLATED
  }

  private final Compiled compiled;
  private final SortedMap<String, byte[]> classes;
  private final RepeatableInitializers initializers;
  private final Class<?> first;
  private final String className;
  private final Queue<Statics.Copy> pool = new ConcurrentLinkedQueue<>();
  private ClassSharing sharing; // null until a node is made; guarded by this

  private LoadedProgram(
      Compiled compiled,
      SortedMap<String, byte[]> classes,
      RepeatableInitializers initializers,
      Class<?> first) {
    this.compiled = compiled;
    this.classes = classes;
    this.initializers = initializers;
    this.first = first;
    className = first.getName();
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
    RepeatableInitializers initializers = new RepeatableInitializers(classes.values());
    classes.replaceAll((name, classFile) -> initializers.in(classFile));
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
    requireConstructor(programs.get(0), compiled);
    return new LoadedProgram(compiled, classes, initializers, programs.get(0));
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
      Method main = first.getMethod("main", String[].class);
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
      Class<?> type =
          switch (sharing()) {
            case SHARED -> first;
            case BORROWED -> Statics.borrow(pool, this::anotherCopy).orElseGet(this::loadAgain);
            case ISOLATED -> loadAgain();
          };
      return (NodeProgram) type.getConstructor().newInstance();
    } catch (InvocationTargetException e) {
      throw failed("the constructor of " + className, e.getCause());
    } catch (ExceptionInInitializerError e) {
      throw failed("a static initializer", e.getCause());
    } catch (LinkageError e) {
      throw failed("loading " + className, e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The first run gets the classes that were looked at: a debugger may know no others. */
  private synchronized ClassSharing sharing() throws ReflectiveOperationException {
    if (sharing == null) {
      Statics.Copy copy = copyOf(first);
      copy.reset(); // an initializer may have thrown at the last try
      sharing = Orders.withoutSeed(this::initialize);
      if (sharing == ClassSharing.BORROWED) {
        copy.reset();
        pool.add(copy);
      }
    }
    return sharing;
  }

  /** The initializers that run only once must not depend on the run that happens to be first. */
  private Statics.Copy anotherCopy() {
    Class<?> program = loadAgain();
    try {
      return Orders.withoutSeed(
          any -> {
            for (String name : classes.keySet()) {
              Class.forName(name, true, program.getClassLoader());
            }
            return copyOf(program);
          });
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private ClassSharing initialize(Predicate<Object> isImmutable)
      throws ReflectiveOperationException {
    for (Class<?> type : classesBeside(first)) {
      initializers.initialize(type);
    }
    StaticState state = new StaticState(isImmutable, initializers::isFinal);
    List<Class<?>> mutable = classesBeside(first).stream().filter(state::isMutable).toList();
    if (mutable.isEmpty()) {
      return ClassSharing.SHARED;
    }
    boolean canReset = mutable.stream().allMatch(initializers::canReset);
    return canReset ? ClassSharing.BORROWED : ClassSharing.ISOLATED;
  }

  private Class<?> loadAgain() {
    return new ProgramClassLoader(classes).loaded(className);
  }

  private List<Class<?>> classesBeside(Class<?> program) {
    ProgramClassLoader loader = (ProgramClassLoader) program.getClassLoader();
    return classes.keySet().stream().<Class<?>>map(loader::loaded).toList();
  }

  private Statics.Copy copyOf(Class<?> program) {
    return new Statics.Copy(
        program, classesBeside(program).stream().filter(initializers::canReset).toList());
  }

  private static Class<?> find(ClassLoader loader, String name) throws ProgramException {
    try {
      return Class.forName(name, false, loader);
    } catch (ClassNotFoundException | LinkageError e) {
      throw new ProgramException("the class " + name + " can't be loaded: " + e.getMessage());
    }
  }

  /** Asks the class file as it was compiled, because a rewritten class may have become public. */
  private static void requireConstructor(Class<?> type, Compiled compiled) throws ProgramException {
    int access = new ClassReader(compiled.classes().get(type.getName())).getAccess();
    if (Modifier.isPublic(access & type.getModifiers())
        && Arrays.stream(type.getConstructors()).anyMatch(one -> one.getParameterCount() == 0)) {
      return;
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
      return classes.containsKey(name) ? loaded(name) : super.loadClass(name, resolve);
    }

    Class<?> loaded(String name) {
      byte[] bytes = classes.get(name);
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? defineClass(name, bytes, 0, bytes.length) : loaded;
      }
    }
  }
}
