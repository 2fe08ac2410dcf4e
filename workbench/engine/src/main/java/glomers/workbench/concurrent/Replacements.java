package glomers.workbench.concurrent;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.temporal.TemporalAccessor;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what a simulated program calls instead of a method of the JDK. Thread-safe. */
final class Replacements {
  /** The classes that have a stand-in, which is a subclass with the same constructors. */
  static final Map<Class<?>, Class<?>> STAND_INS =
      Map.of(
          Thread.class,
          ProgramThread.class,
          ThreadPoolExecutor.class,
          ProgramPool.class,
          ScheduledThreadPoolExecutor.class,
          ProgramScheduler.class,
          Timer.class,
          ProgramTimer.class,
          TimerTask.class,
          ProgramTimer.Task.class,
          DelayQueue.class,
          ProgramDelayQueue.class);

  private static final Map<Class<?>, ThreadUse> USES =
      Map.of(
          BasicCalls.class,
          ThreadUse.NONE,
          ClockCalls.class,
          ThreadUse.CLOCKS,
          AttemptCalls.class,
          ThreadUse.WAITS,
          WaitCalls.class,
          ThreadUse.THREADS,
          ThreadCalls.class,
          ThreadUse.THREADS);

  private static final Map<String, List<Method>> METHODS =
      USES.keySet().stream()
          .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
          .filter(method -> Modifier.isPublic(method.getModifiers()))
          .collect(Collectors.groupingBy(Method::getName));

  private static final List<Omitted> OMITTED =
      List.of(
          new Omitted(CompletionStage.class, ".*Async|delayedExecutor", "commonPool"),
          new Omitted(Executors.class, "new.*", "defaultThreadFactory"),
          new Omitted(TemporalAccessor.class, "now", "systemUTC"),
          new Omitted(Date.class, "<init>", "currentTimeMillis"),
          new Omitted(RandomGenerator.class, "<init>", "nextSeed"),
          new Omitted(Collections.class, "shuffle", "generator"));

  private Replacements() {}

  /**
   * Methods that have an overload with one more parameter, for what they would otherwise take from
   * the machine.
   *
   * @param supplier the name of our method that returns the argument
   */
  private record Omitted(Class<?> owner, String methods, String supplier) {}

  /** Returns what a program needs to make this call; empty if the call has no replacement. */
  static Optional<ThreadUse> useOf(JdkCall call) {
    if (call.owner() == ThreadLocalRandom.class) {
      return Optional.of(ThreadUse.CLOCKS);
    } else if (call.name().equals("<init>") && STAND_INS.containsKey(call.owner())) {
      return Optional.of(ThreadUse.THREADS).filter(_ -> call.existsIn(STAND_INS.get(call.owner())));
    }
    return method(call).or(() -> omittedArgument(call)).map(it -> USES.get(it.getDeclaringClass()));
  }

  /** Returns our method that replaces the call. */
  static Optional<Method> method(JdkCall call) {
    return METHODS.getOrDefault(call.name(), List.of()).stream()
        .filter(it -> it.isAnnotationPresent(Static.class) == call.isStatic())
        .filter(it -> owners(it).anyMatch(owner -> owner.isAssignableFrom(call.owner())))
        .filter(it -> call.fits(it, call.isStatic() ? 0 : 1))
        .findFirst();
  }

  private static Stream<Class<?>> owners(Method method) {
    Static replaced = method.getAnnotation(Static.class);
    return replaced != null
        ? Arrays.stream(replaced.value())
        : Arrays.stream(method.getParameterTypes()).limit(1);
  }

  /** Returns our method that supplies the argument for the call's longer overload. */
  static Optional<Method> omittedArgument(JdkCall call) {
    return OMITTED.stream()
        .filter(it -> call.is(it.owner, it.methods))
        .map(it -> METHODS.get(it.supplier).getFirst())
        .filter(supplier -> call.plus(supplier.getReturnType()).existsIn(call.owner()))
        .findFirst();
  }
}
