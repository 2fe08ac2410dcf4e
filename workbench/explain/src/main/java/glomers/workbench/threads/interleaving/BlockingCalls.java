package glomers.workbench.threads.interleaving;

import glomers.workbench.guard.ProgramHooks;
import glomers.workbench.instrumentation.MethodEffects;
import glomers.workbench.instrumentation.Views;
import glomers.workbench.threads.HappensBefore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock.ReadLock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * Emulates the JDK's blocking calls. Instead of blocking its real thread, a call yields its turn
 * and retries after another thread has made progress. Confined to the thread whose turn it is.
 */
final class BlockingCalls {
  private static final Pattern BLOCKING_METHODS =
      Pattern.compile(
          "(try)?([lL]ock|[aA]cquire)\\w*|(read|write)Lock(Interruptibly)?|await\\w*|take|join|wait");

  private final Turns turns;
  private final Monitors monitors;
  private final HappensBefore happensBefore;
  private final Views views;
  private final IdentityHashMap<Object, Lock> locksByCondition = new IdentityHashMap<>();
  private Object result;

  BlockingCalls(Turns turns, Monitors monitors, HappensBefore happensBefore, Views views) {
    this.turns = turns;
    this.monitors = monitors;
    this.happensBefore = happensBefore;
    this.views = views;
  }

  /** Whether the call waits for a resource, as {@code lock} does but {@code tryLock} does not. */
  static boolean waitsUntilAvailable(MethodEffects call, Object state) {
    return isBlocking(call, state) && !call.name().startsWith("try");
  }

  /** Whether the method's name suggests that it blocks or tries to acquire a lock. */
  static boolean isBlocking(MethodEffects call, Object state) {
    return BLOCKING_METHODS.matcher(call.name()).matches() && !(state instanceof Map);
  }

  Object result() {
    return result;
  }

  /**
   * Emulates a call that may block, yielding to other threads while it cannot proceed.
   *
   * @return true if the call is complete and its return value is in {@link #result()}; false if the
   *     program must still make the real call
   */
  boolean emulate(ControlledThread current, MethodEffects call, Object[] arguments, int site) {
    Object receiver = arguments[0];
    boolean isLock = receiver instanceof Lock || receiver instanceof StampedLock;
    current.awaitsSignal = !isLock && !ProgramHooks.isOfRpc(receiver);
    boolean isComplete = emulate(current, call, receiver, arguments, site);
    current.awaitsSignal = false;
    return isComplete;
  }

  private boolean emulate(
      ControlledThread current, MethodEffects call, Object receiver, Object[] arguments, int site) {
    result = null;
    if (call.isMonitorMethod()) {
      return emulateMonitorCall(current, call.name(), receiver, site);
    } else if (receiver instanceof Lock lock) {
      return emulateLockCall(current, call.name(), lock, arguments, site);
    } else if (receiver instanceof StampedLock lock) {
      return emulateStampedLockCall(call.name(), lock, site);
    } else if (receiver instanceof Condition condition) {
      return emulateConditionCall(current, call.name(), condition, site);
    } else if (call.name().startsWith("acquire")) {
      return emulateAcquire(call, receiver, arguments, site);
    }
    BooleanSupplier ready = readyCondition(call.name(), receiver);
    if (ready != null) {
      turns.await(ready, site, arguments.length > 1);
    }
    return false;
  }

  /**
   * Updates the model of locks after a call returns. Records which lock a new {@code Condition}
   * belongs to, or whether the thread is in an optimistic read of a {@code StampedLock}.
   */
  void after(ControlledThread current, MethodEffects call, Object receiver, Object returned) {
    if (returned instanceof Condition && receiver instanceof Lock lock) {
      locksByCondition.put(returned, lock);
    } else if (receiver instanceof StampedLock) {
      current.isOptimistic =
          call.name().equals("tryOptimisticRead")
              || (current.isOptimistic && !call.name().equals("validate"));
    }
  }

  private static BooleanSupplier readyCondition(String name, Object receiver) {
    return switch (name) {
      case "join", "get" -> receiver instanceof Future<?> future ? future::isDone : null;
      case "await" -> receiver instanceof CountDownLatch latch ? () -> latch.getCount() == 0 : null;
      case "take" -> receiver instanceof BlockingQueue<?> queue ? () -> !queue.isEmpty() : null;
      case "put" -> receiver instanceof BlockingQueue<?> q ? () -> q.remainingCapacity() > 0 : null;
      default -> null;
    };
  }

  private boolean emulateMonitorCall(
      ControlledThread current, String name, Object monitor, int site) {
    switch (name) {
      case "holdsLock" -> result = monitors.isHeldBy(current, monitor);
      case "wait" -> {
        Monitors.Signal signal = monitors.addWaiter(monitor);
        int holdCount = monitors.releaseFully(current, monitor);
        happensBefore.exit(monitor);
        turns.recordProgress();
        turns.await(() -> signal.given && monitors.isFreeFor(current, monitor), site, false);
        monitors.acquire(current, monitor, holdCount);
        happensBefore.enter(monitor);
      }
      default -> monitors.signal(monitor, name.equals("notifyAll"));
    }
    return true;
  }

  private boolean emulateLockCall(
      ControlledThread current, String name, Lock lock, Object[] arguments, int site) {
    switch (name) {
      case "lock", "lockInterruptibly" -> turns.awaitLock(lock, lock::tryLock, site);
      case "tryLock" ->
          result = arguments.length > 1 ? turns.await(lock::tryLock, site, true) : lock.tryLock();
      case "unlock" -> {
        current.onRelease(lock);
        return false;
      }
      default -> {
        return false;
      }
    }
    if (result != Boolean.FALSE) {
      // Readers don't exclude each other, so each reader is modelled as holding a separate lock.
      current.onAcquire(
          lock, lock instanceof ReadLock ? new Object() : views.backingObject(lock), site);
    }
    return true;
  }

  private boolean emulateStampedLockCall(String name, StampedLock lock, int site) {
    if (!name.matches("(read|write)Lock(Interruptibly)?")) {
      return false;
    }
    long[] stamp = {0};
    BooleanSupplier attempt =
        () -> {
          stamp[0] = name.startsWith("read") ? lock.tryReadLock() : lock.tryWriteLock();
          return stamp[0] != 0;
        };
    turns.await(attempt, site, false);
    result = stamp[0];
    return true;
  }

  private boolean emulateConditionCall(
      ControlledThread current, String name, Condition condition, int site) {
    if (name.startsWith("signal")) {
      monitors.signal(condition, name.equals("signalAll"));
      return true;
    } else if (!name.startsWith("await")) {
      return false;
    }
    Lock lock = locksByCondition.get(condition);
    Monitors.Signal signal = monitors.addWaiter(condition);
    int holdCount = 0;
    ControlledThread.LockHold held = current.held.get(lock);
    for (int i = held == null ? 0 : held.holdCount; i > 0; i--) {
      lock.unlock();
      holdCount++;
    }
    happensBefore.unlock(views.backingObject(lock));
    turns.recordProgress();
    turns.await(() -> signal.given && lock.tryLock(), site, false);
    happensBefore.lock(views.backingObject(lock));
    for (int i = 1; i < holdCount; i++) {
      lock.lock();
    }
    result = true;
    return true;
  }

  private boolean emulateAcquire(
      MethodEffects call, Object receiver, Object[] arguments, int site) {
    if (receiver instanceof Semaphore semaphore) {
      int permits = arguments.length > 1 ? (Integer) arguments[1] : 1;
      turns.await(() -> semaphore.tryAcquire(permits), site, false);
      return true;
    } else if (receiver instanceof AbstractQueuedSynchronizer && arguments.length > 1) {
      boolean shared = call.name().contains("Shared");
      Method attempt = findMethod(receiver.getClass(), shared ? "tryAcquireShared" : "tryAcquire");
      turns.await(
          () -> {
            Object acquired = invoke(attempt, receiver, arguments[1]);
            return acquired instanceof Integer number ? number >= 0 : (Boolean) acquired;
          },
          site,
          false);
      return true;
    }
    return false;
  }

  private static Method findMethod(Class<?> type, String name) {
    for (Class<?> declaring = type; declaring != null; declaring = declaring.getSuperclass()) {
      try {
        Method method = declaring.getDeclaredMethod(name, int.class);
        method.setAccessible(true);
        return method;
      } catch (NoSuchMethodException e) {
        // This class does not declare the method, so try its superclass.
      }
    }
    throw new IllegalStateException(type + " has no method " + name);
  }

  private static Object invoke(Method method, Object receiver, Object argument) {
    try {
      return method.invoke(receiver, argument);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      // The invoked method declares no checked exceptions, so this cast is safe.
      throw (RuntimeException) e.getCause();
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}
