package glomers.workbench.concurrent;

import glomers.workbench.guard.ClassFiles;
import java.io.ByteArrayOutputStream;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Collection;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Properties;
import java.util.Stack;
import java.util.Vector;
import java.util.stream.IntStream;

/**
 * Lets a program's {@code synchronized (list)} exclude the methods of a list that locks itself.
 * Those take the JVM's monitor, but the program takes one of {@link Monitors}. So before each call
 * that may lock such an object, the program waits until no other thread holds its monitor.
 */
public final class SelfLocking {
  /** A variable that holds such an object has one of these types, or a supertype. */
  private static final List<Class<?>> TYPES =
      List.of(
          Stack.class,
          NavigableSet.class,
          NavigableMap.class,
          Properties.class,
          StringBuffer.class,
          ByteArrayOutputStream.class);

  private SelfLocking() {}

  /** Whether the call's receiver or one of its arguments may lock itself. */
  static boolean concerns(JdkCall call) {
    return mayLockReceiver(call)
        || IntStream.range(0, call.parameters().size()).anyMatch(i -> mayLockArgument(call, i));
  }

  private static boolean mayLockReceiver(JdkCall call) {
    return !call.isStatic() && !call.isConstructor() && mayLock(call.owner().getName());
  }

  /** A method that takes any object only stores it, as a rule, unless it makes a text of it. */
  private static boolean mayLockArgument(JdkCall call, int index) {
    return mayLock(call.parameters().get(index))
        || call.signature().matches("(valueOf|append)\\(Object\\)");
  }

  private static boolean mayLock(String name) {
    Class<?> type = JdkCall.classNamed(name);
    return type != Object.class && TYPES.stream().anyMatch(type::isAssignableFrom);
  }

  /** Adds the waits before a call, whose receiver and arguments are on the stack. */
  static void before(CodeBuilder code, JdkCall call, MethodTypeDesc type) {
    List<TypeKind> kinds = type.parameterList().stream().map(TypeKind::from).toList();
    int[] slots = kinds.stream().mapToInt(code::allocateLocal).toArray();
    for (int i = slots.length - 1; i >= 0; i--) {
      code.storeLocal(kinds.get(i), slots[i]);
    }
    if (mayLockReceiver(call)) {
      boolean iterates = call.name().matches(".*([iI]terator|stream)");
      call(code, iterates ? "beforeIteration" : "beforeUse");
    }
    for (int i = 0; i < slots.length; i++) {
      code.loadLocal(kinds.get(i), slots[i]);
      if (mayLockArgument(call, i)) {
        call(code, "beforeUse");
      }
    }
  }

  private static void call(CodeBuilder code, String method) {
    ClassDesc owner = ClassFiles.desc(SelfLocking.class);
    code.dup().invokestatic(owner, method, ClassFiles.type("(Ljava/lang/Object;)V"));
  }

  /** Only the iterators of a vector take the lock. */
  public static void beforeIteration(Object object) {
    if (object instanceof Vector) {
      beforeUse(object);
    }
  }

  /** Waits while another thread holds the monitor that the object's methods take. */
  public static void beforeUse(Object object) {
    NodeThreads.runningThread()
        .filter(_ -> locksItself(object))
        .ifPresent(it -> it.node.monitors.awaitRelease(it, monitor -> takes(object, monitor)));
  }

  private static boolean locksItself(Object object) {
    return isWrapper(object)
        || object instanceof Vector
        || object instanceof Hashtable
        || object instanceof StringBuffer
        || object instanceof ByteArrayOutputStream;
  }

  private static boolean isWrapper(Object object) {
    return object != null
        && object.getClass().getName().startsWith("java.util.Collections$Synchronized");
  }

  /**
   * A view takes the monitor of its map or list, which only a callback of the view can find out.
   */
  @SuppressWarnings("ReferenceEquality") // a monitor belongs to one object
  private static boolean takes(Object object, Object monitor) {
    boolean[] takes = {object == monitor};
    if (!takes[0] && isWrapper(object) && locksItself(monitor)) {
      Collection<?> view = object instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) object;
      var _ =
          view.toArray(size -> {
            takes[0] = Thread.holdsLock(monitor);
            return new Object[size];
          });
    }
    return takes[0];
  }
}
