package glomers.workbench.concurrent;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.chrono.Chronology;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Timer;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.BaseStream;
import java.util.stream.Gatherers;

/** Knows which of the JDK's methods a simulation does not offer. Thread-safe. */
public final class RefusedCalls {
  private static final String THREAD =
      "can use a thread or a process that a simulation can't control\n"
          + "To start a thread: Thread.startVirtualThread(task), or an executor of Executors";
  private static final String WAITING =
      "waits for the machine's clock, but a simulation has its own clock\n"
          + "To wait: Thread.sleep, or the timeout of a future, a queue, a latch or a lock";
  private static final String CLOCK =
      "reads the machine's clock, but a simulation has its own clock\n"
          + "To read the simulated clock: System.nanoTime() or Instant.now()";
  private static final String RANDOM =
      "uses random numbers that do not depend on the simulation's seed\n"
          + "For repeatable random numbers: new Random() or node.random()";
  private static final String EXIT =
      "exits the process, but all nodes of a simulation share one process";

  /**
   * Methods that are refused, unless they have a replacement.
   *
   * @param methods regular expression for their names
   */
  private record Rule(Class<?> owner, String methods, String message) {}

  private static final List<Rule> RULES =
      List.of(
          new Rule(Thread.class, "<init>", THREAD),
          new Rule(Executors.class, "new.*", THREAD),
          new Rule(Executor.class, "<init>|commonPool", THREAD),
          new Rule(ForkJoinTask.class, "fork|invokeAll", THREAD),
          new Rule(SubmissionPublisher.class, "<init>", THREAD),
          new Rule(Collection.class, "parallelStream", THREAD),
          new Rule(BaseStream.class, "parallel", THREAD),
          new Rule(Gatherers.class, "mapConcurrent", THREAD),
          new Rule(ProcessBuilder.class, "start", THREAD),
          new Rule(DelayQueue.class, "<init>", WAITING),
          new Rule(LockSupport.class, "park.*", WAITING),
          new Rule(TimeUnit.class, "timed.*", WAITING),
          new Rule(Condition.class, "awaitUntil", WAITING),
          new Rule(Clock.class, "tick[A-Z].*", CLOCK),
          new Rule(Chronology.class, "dateNow", CLOCK),
          new Rule(Calendar.class, "getInstance", CLOCK),
          new Rule(TemporalAccessor.class, "now", CLOCK),
          new Rule(SecureRandom.class, "<init>|getInstance.*", RANDOM),
          new Rule(RandomGenerator.class, "of", RANDOM),
          new Rule(RandomGeneratorFactory.class, "create", RANDOM),
          new Rule(System.class, "exit", EXIT),
          new Rule(Runtime.class, "exit|halt", EXIT));

  private RefusedCalls() {}

  /** Says why a call is refused, in words that follow its name; empty if it is not. */
  public static Optional<String> of(JdkCall call) {
    return switch (Replacements.useOf(call).orElse(null)) {
      case THREADS ->
          JdkInternals.obstacle()
              .map("starts a thread or waits, which this JVM can't simulate\n"::concat);
      case null -> withoutReplacement(call);
      default -> Optional.empty();
    };
  }

  /** Whether the call needs a real thread or a real wait, unless the program is rewritten. */
  static boolean needsRewriting(JdkCall call) {
    return Replacements.useOf(call)
        .map(ThreadUse.THREADS::equals)
        .orElseGet(
            () -> withoutReplacement(call).filter(List.of(THREAD, WAITING)::contains).isPresent());
  }

  private static Optional<String> withoutReplacement(JdkCall call) {
    if (hasTimeout(call)) {
      return Optional.of(WAITING);
    }
    return RULES.stream()
        .filter(rule -> call.is(rule.owner, rule.methods) && !isRepeatable(call))
        .map(Rule::message)
        .findFirst();
  }

  private static boolean hasTimeout(JdkCall call) {
    if (call.owner() == Timer.class) {
      return call.parameters().contains(Date.class.getName());
    }
    return call.isOfConcurrent()
        && call.parameters().contains(TimeUnit.class.getName())
        && call.name().matches("await(?!Termination).*|(exchange|invoke|offer|poll|try).*");
  }

  /** Whether the arguments hold what makes the call repeatable: a seed or a clock. */
  private static boolean isRepeatable(JdkCall call) {
    return call.parameters().contains(Clock.class.getName())
        || (call.owner() == RandomGeneratorFactory.class && !call.parameters().isEmpty());
  }
}
