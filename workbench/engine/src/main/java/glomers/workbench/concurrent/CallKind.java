package glomers.workbench.concurrent;

import java.util.Optional;

/** What a simulation does with a call of the JDK. {@link JdkTable} gives each call its kind. */
enum CallKind {
  /** Runs as it is. */
  HARMLESS(ThreadUse.NONE),
  /** Runs as it is, and makes an object that is {@linkplain SelfLocking its own lock}. */
  LOCKS_ITSELF(ThreadUse.NONE),
  /** Waits without a timeout, unless the guard sees that its receiver is ready. */
  WAITS(ThreadUse.WAITS),
  /** Runs as it is, and may wait. */
  MAY_WAIT(ThreadUse.WAITS),
  /** Is replaced only if other calls make the program's threads simulated. */
  SIMULATED(ThreadUse.NONE),
  /** Is replaced, because it would read or change the machine or the JVM. */
  SIMULATED_VALUE(ThreadUse.CLOCKS),
  /** Is replaced if the JVM can simulate threads. A program without threads may make it. */
  SIMULATED_WAIT(ThreadUse.WAITS),
  /** Is replaced, because it starts a thread or lets time pass. */
  SIMULATED_THREAD(ThreadUse.THREADS),
  REFUSED_THREAD(
      "can use a thread or a process that a simulation can't control\n"
          + "To start a thread: Thread.startVirtualThread(task), or an executor of Executors"),
  REFUSED_WAIT(
      "waits for the machine's clock, but a simulation has its own clock\n"
          + "To wait: Thread.sleep, or the timeout of a future, a queue, a latch or a lock"),
  REFUSED_CLOCK(
      "reads the machine's clock, but a simulation has its own clock\n"
          + "To read the simulated clock: System.nanoTime() or Instant.now()"),
  REFUSED_RANDOM(
      "uses random numbers that do not depend on the simulation's seed\n"
          + "For repeatable random numbers: new Random() or node.random()"),
  REFUSED_EXIT("exits the process, but all nodes of a simulation share one process"),
  REFUSED_JVM("uses the real JVM or its threads, which all nodes of a simulation share"),
  /** A method of a closed class that the table lacks. */
  UNDECIDED("is not part of JDK 25, so a simulation can't tell what it does");

  final ThreadUse use;
  private final String refusal; // null unless the call is refused

  CallKind(ThreadUse use) {
    this.use = use;
    refusal = null;
  }

  CallKind(String refusal) {
    use = ThreadUse.NONE;
    this.refusal = refusal;
  }

  /** Says why this JVM refuses such a call, in words that follow its name; empty if it does not. */
  Optional<String> refusal() {
    return this == SIMULATED_THREAD
        ? JdkInternals.obstacle()
            .map("starts a thread or waits, which this JVM can't simulate\n"::concat)
        : Optional.ofNullable(refusal);
  }

  /** Whether the call needs a real thread or a real wait, unless the program is rewritten. */
  boolean needsRewriting() {
    return this == SIMULATED_THREAD || this == REFUSED_THREAD || this == REFUSED_WAIT;
  }
}
