package glomers.workbench.program;

import glomers.common.node.NodeProgram;
import glomers.workbench.guard.EndableLoops;
import glomers.workbench.guard.LoggingLines;
import glomers.workbench.guard.ProgramGuard;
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
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;

/**
 * One version of a program, whose nodes can be simulated. Each node gets an instance of its own.
 *
 * <p>Each node also has its own static fields, as a process does. A class loader for each node
 * gives it those, and is the {@linkplain #reference reference}. But the JVM then compiles the
 * program's code anew each time, so runs borrow pooled classes if nothing speaks against it.
 * Thread-safe.
 */
public final class LoadedProgram implements Supplier<NodeProgram> {
  /** Who uses the same classes. */
  private enum ClassSharing {
    /** All nodes of all runs: no static field can change. */
    SHARED,
    /** The nodes of one run: see {@link Statics}. */
    BORROWED,
    /** Nobody: the reference. */
    ISOLATED
  }

  private final Compiled compiled;
  private final SortedMap<String, byte[]> classes;
  private final SortedMap<String, byte[]> repeatable; // the same classes, for the pool
  private final RepeatableInitializers initializers;
  private final Class<?> first;
  private final Queue<Statics.Copy> pool = Collections.asLifoQueue(new ConcurrentLinkedDeque<>());
  private volatile ClassSharing sharing; // null until a node is made
  private volatile boolean mayPool = true;

  private LoadedProgram(Compiled compiled) throws ProgramException {
    this.compiled = compiled;
    classes = new TreeMap<>(compiled.classes());
    classes.replaceAll((name, classFile) -> EndableLoops.in(SeededOrders.in(classFile)));
    classes.values().forEach(LoggingLines::guardFor);
    initializers = new RepeatableInitializers(classes.values());
    repeatable = new TreeMap<>(classes);
    repeatable.replaceAll((name, classFile) -> initializers.in(classFile));
    first = programIn(new ProgramClassLoader(repeatable), compiled);
  }

  /**
   * Loads a program. None of its code runs yet.
   *
   * @throws ProgramException if there is not exactly one class that is a {@link NodeProgram}, or it
   *     has no public constructor without parameters
   */
  public static LoadedProgram load(Compiled compiled) throws ProgramException {
    StandardStreams.guard();
    return new LoadedProgram(compiled);
  }

  private static Class<?> programIn(ClassLoader loader, Compiled compiled) throws ProgramException {
    List<Class<?>> programs = new ArrayList<>();
    for (String name : compiled.classes().keySet()) {
      Class<?> type = find(loader, name);
      if (NodeProgram.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers())) {
        programs.add(type);
      }
    }
    if (programs.size() != 1) {
      throw new ProgramException(
          programs.isEmpty()
              ? "no class in " + compiled.project().directory() + " implements NodeProgram"
              : "only one class in "
                  + compiled.project().directory()
                  + " may implement NodeProgram, but several do: "
                  + String.join(", ", programs.stream().map(Class::getName).toList()));
    }
    requireConstructor(programs.get(0), compiled);
    return programs.get(0);
  }

  /** What it was loaded from. */
  public Compiled compiled() {
    return compiled;
  }

  /** The class that implements {@link NodeProgram}. */
  public String className() {
    return first.getName();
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

  /** Whether its runs borrow pooled classes, which is known once a node was made. */
  public boolean isPooled() {
    return mayPool && sharing == ClassSharing.BORROWED;
  }

  /** Lets later runs use the reference instead of pooled classes. Returns whether it was pooled. */
  public static boolean stopPooling(Supplier<NodeProgram> nodes) {
    if (!(nodes instanceof LoadedProgram program)) {
      return false;
    }
    boolean wasPooled = program.isPooled();
    program.mayPool = false;
    return wasPooled;
  }

  /**
   * Makes the program of one node. Runs code of the program: static initializers and a constructor.
   *
   * @throws IllegalStateException if they throw; the cause is what they threw
   */
  @Override
  public NodeProgram get() {
    return make(
        switch (sharing()) {
          case SHARED -> first;
          case BORROWED -> Statics.borrow(pool, this::anotherCopy).orElseGet(this::isolated);
          case ISOLATED -> isolated();
        });
  }

  /** Like {@link #get}, with a class loader of its own and the JVM's own initialization. */
  public NodeProgram reference() {
    return make(isolated());
  }

  private NodeProgram make(Class<?> type) {
    try {
      return (NodeProgram) type.getConstructor().newInstance();
    } catch (InvocationTargetException e) {
      throw failed("the constructor of " + className(), e.getCause());
    } catch (ExceptionInInitializerError e) {
      throw failed("a static initializer", e.getCause());
    } catch (LinkageError e) {
      throw failed("loading " + className(), e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private synchronized ClassSharing sharing() {
    if (sharing == null) {
      sharing = ClassSharing.BORROWED; // if the trial does not end, that failure needs confirming
      Runnable all = () -> classesBeside(first).forEach(initializers::initialize);
      sharing = ProgramGuard.onTrial(all).map(this::choose).orElse(ClassSharing.ISOLATED);
    }
    return sharing == ClassSharing.BORROWED && !mayPool ? ClassSharing.ISOLATED : sharing;
  }

  private ClassSharing choose(Set<Object> constants) {
    StaticState state = new StaticState(constants::contains, initializers::isFinal);
    List<Class<?>> mutable = classesBeside(first).stream().filter(state::isMutable).toList();
    if (mutable.isEmpty()) {
      return ClassSharing.SHARED;
    }
    Statics.Copy copy = copyOf(first); // for the first run: a debugger may know no other classes
    copy.reset();
    Statics.Copy second = anotherCopy();
    pool.addAll(List.of(second, copy));
    // If an enum's or an interface's initializer uses static state, only one node would notice.
    boolean canPool = mutable.stream().allMatch(initializers::canReset) && second.reset();
    return canPool ? ClassSharing.BORROWED : ClassSharing.ISOLATED;
  }

  /** A copy in which only the initializers that can't be repeated have run. */
  private Statics.Copy anotherCopy() {
    Class<?> program = new ProgramClassLoader(repeatable).loaded(className());
    Stream<Class<?>> once =
        classesBeside(program).stream().filter(type -> !initializers.canReset(type));
    ProgramGuard.onTrial(() -> once.forEach(initializers::initialize));
    return copyOf(program);
  }

  private Class<?> isolated() {
    return new ProgramClassLoader(classes).loaded(className());
  }

  /** The program's own class comes first, as it does in a process. */
  private List<Class<?>> classesBeside(Class<?> program) {
    ProgramClassLoader loader = (ProgramClassLoader) program.getClassLoader();
    return Stream.concat(Stream.of(program), classes.keySet().stream().map(loader::loaded))
        .distinct()
        .toList();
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
        type.getName() + " must be public and have a public no-argument constructor");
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
