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
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledThreadPoolExecutor;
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
          ForkJoinPool.class,
          ProgramForkJoinPool.class,
          Timer.class,
          ProgramTimer.class,
          TimerTask.class,
          ProgramTimer.Task.class,
          DelayQueue.class,
          ProgramDelayQueue.class);

  private static final Map<String, List<Method>> METHODS =
      Stream.of(
              BasicCalls.class,
              ClockCalls.class,
              JvmCalls.class,
              AttemptCalls.class,
              WaitCalls.class,
              ThreadCalls.class,
              ForkJoinCalls.class)
          .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
          .filter(method -> Modifier.isPublic(method.getModifiers()))
          .collect(Collectors.groupingBy(Method::getName));

  private static final List<Omitted> OMITTED =
      List.of(
          new Omitted(CompletionStage.class, ".*Async|delayedExecutor", "asyncPool"),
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

  /** Whether the program's code must change where it makes this call. */
  static boolean changes(JdkCall call) {
    return call.kind().use != ThreadUse.NONE || method(call).isPresent();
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
