package glomers.workbench.threads.interleaving;

import glomers.common.node.NodeProgram;
import glomers.workbench.concurrent.ThreadUse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import glomers.workbench.guard.GuardedNode;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.instrumentation.Observer;
import glomers.workbench.instrumentation.Probe;
import glomers.workbench.instrumentation.RewrittenProgram;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Searches for a thread schedule that makes the program fail. Schedules with the fewest preemptions
 * are tried first, because a bug seldom needs more than one. Except for hangs, a failure is ignored
 * if it also occurs when the same calls run sequentially. Single-use.
 */
final class InterleavingSearch implements GuardedNode {

  /** The limit on tasks in a search with a fault, whose runs may be much longer. */
  private static final int MAX_TASKS_WITH_FAULT = 100_000;

  /** A sequential run with more exceptions than these ends the search. */
  private static final int MAX_EXCEPTIONS = 1_000;

  /** The limit on state accesses across all runs, in case the program has long loops. */
  private static final int MAX_ACCESSES = 2_000_000;

  /**
   * A call is considered endless after this many steps, plus ten times as many as the longest call
   * took when the calls ran sequentially.
   */
  private static final long EXTRA_STEPS = 500_000;

  private final RewrittenProgram program;
  private final Predicate<FindingKind> counts; // the search continues past other failures
  private final Supplier<NodeProgram> nodes;
  private final ProgramGuard guard;
  private final SearchFault fault;
  private int runs;
  private int taskCount;
  private boolean isFutile; // the program keeps throwing or sending even without concurrency
  private int accessCount;
  private long longestSequentialCall;
  // The first reason why the search may have missed a failure.
  Optional<String> problem = Optional.empty();
  Optional<Located> thrown = Optional.empty(); // see Interleavings.Report
  private Clients clients; // of the current run; null until its first node has started

  /** The search state for one set of calls: the schedules to try, and the sequential results. */
  private static final class Frontier {
    final ConcurrentCalls concurrentCalls;
    final Set<InterleavingFailure> sequentialFailures = new HashSet<>();
    int harmlessTimers; // the most pending timers that a run without a failure has ended with
    // The list at index i holds the schedules with i preemptions.
    private final List<List<ThreadSchedule>> schedules = new ArrayList<>();
    private final Set<ThreadSchedule> known = new HashSet<>();

    Frontier(ConcurrentCalls concurrentCalls, int maxPreemptions) {
      this.concurrentCalls = concurrentCalls;
      for (int i = 0; i <= maxPreemptions; i++) {
        schedules.add(new ArrayList<>());
      }
    }

    /** Adds a schedule, unless it was added before or has too many preemptions. */
    void add(ThreadSchedule schedule) {
      int preemptions = schedule.preemptions().size();
      if (preemptions < schedules.size() && known.add(schedule)) {
        schedules.get(preemptions).add(schedule);
      }
    }
  }

  /** The ways to execute a set of calls. */
  private enum Mode {
    /** Runs the calls one after another, on one thread. */
    SEQUENTIAL,
    CONCURRENT,
    /** Like {@link #CONCURRENT}, but counts the timers that keep repeating instead of judging. */
    PROLONGED,
    /** Replays a failure concurrently, and records each line's caller. */
    DETAILED
  }

  /** A run in which the program failed, with the calls that it ran and the failure to report. */
  record FailingRun(ScheduledRun run, InterleavingFailure failure) {}

  InterleavingSearch(
      RewrittenProgram program,
      Predicate<FindingKind> counts,
      SearchFault fault,
      ProgramGuard guard) {
    this.fault = fault;
    this.program = program;
    // The search has threads of its own, so the nodes get only their clocks.
    boolean isPlain = program.nodes().threadUse() == ThreadUse.NONE;
    nodes = isPlain ? program.nodes() : ThreadUse.CLOCKS.declaredFor(program.nodes());
    this.counts = counts;
    this.guard = guard;
  }

  @Override
  public String id() {
    return "n0";
  }

  /** Returns the first failing run, or empty if none is found within the search's limits. */
  Optional<FailingRun> find(List<ConcurrentCalls> callSets, int maxPreemptions) {
    List<Frontier> frontiers = new ArrayList<>();
    for (ConcurrentCalls concurrentCalls : callSets) {
      Frontier frontier = new Frontier(concurrentCalls, maxPreemptions);
      Optional<FailingRun> found = shouldStop() ? Optional.empty() : runSequentially(frontier);
      if (found.isPresent()) {
        return found;
      }
      if (!hasFault() || frontier.sequentialFailures.isEmpty()) {
        frontiers.add(frontier);
      }
    }
    for (int count = 0; count <= maxPreemptions; count++) {
      for (Frontier frontier : frontiers) {
        List<ThreadSchedule> queue = frontier.schedules.get(count);
        for (int i = 0; i < queue.size(); i++) { // a run may append schedules, so use an index
          if (shouldStop()) {
            return Optional.empty();
          }
          ScheduledRun run = run(frontier.concurrentCalls, queue.get(i), Mode.CONCURRENT);
          Optional<FailingRun> found = confirmedFailure(frontier, run);
          if (found.isPresent()) {
            return found;
          }
          Conflicts.nextSchedules(run).forEach(frontier::add);
        }
      }
    }
    return Optional.empty();
  }

  private boolean hasFault() {
    return fault != SearchFault.NONE;
  }

  private boolean shouldStop() {
    return isFutile
        || runs >= fault.maxRuns
        || accessCount >= MAX_ACCESSES
        || (hasFault() && taskCount >= MAX_TASKS_WITH_FAULT);
  }

  /**
   * Runs the calls sequentially in several orders, as a baseline for the concurrent runs. Also adds
   * the initial schedules to the frontier.
   *
   * @return a run in which a call hung or never released a lock, if there was one
   */
  private Optional<FailingRun> runSequentially(Frontier frontier) {
    int calls = 1;
    for (int first = 0; first < calls; first++) {
      ScheduledRun run = run(frontier.concurrentCalls, ThreadSchedule.of(first), Mode.SEQUENTIAL);
      calls = run.names().size();
      Optional<FailingRun> blocked = findHang(run);
      if (blocked.isPresent()) {
        // Only concurrent runs record the source lines to show, so rerun the calls concurrently.
        Optional<FailingRun> again =
            findHang(run(frontier.concurrentCalls, run.schedule(), Mode.DETAILED));
        // Two calls that each hang on their own would look like a deadlock.
        return again.filter(it -> it.failure.locations().size() == 1).or(() -> blocked);
      }
      frontier.sequentialFailures.addAll(run.failures());
      frontier.harmlessTimers = Math.max(frontier.harmlessTimers, run.timers());
      if (calls > 0) {
        frontier.add(ThreadSchedule.of(first));
      }
    }
    return Optional.empty();
  }

  private static Optional<FailingRun> findHang(ScheduledRun run) {
    return run.failures().stream()
        .filter(failure -> failure.kind() == FindingKind.HANDLER_TIMEOUT)
        .findFirst()
        .map(failure -> new FailingRun(run, failure));
  }

  /** Replays a failed run in detail, and returns the replay if it reproduces the failure. */
  private Optional<FailingRun> confirmedFailure(Frontier frontier, ScheduledRun run) {
    Optional<InterleavingFailure> failure = concurrencyFailure(frontier, run);
    if (failure.isEmpty()) {
      return Optional.empty();
    }
    ScheduledRun again = run(frontier.concurrentCalls, run.schedule(), Mode.DETAILED);
    boolean isConfirmed = concurrencyFailure(frontier, again).equals(failure);
    return failure.filter(any -> isConfirmed).map(found -> new FailingRun(again, found));
  }

  /** Returns the run's first failure that did not occur in the sequential runs. */
  private Optional<InterleavingFailure> concurrencyFailure(Frontier frontier, ScheduledRun run) {
    Set<InterleavingFailure> failures = new LinkedHashSet<>(run.failures());
    failures.removeAll(frontier.sequentialFailures);
    failures.remove(InterleavingFailure.UNDECIDED);
    if (!hasFault() && failures.isEmpty() && run.timers() > frontier.harmlessTimers) {
      extraTimers(frontier.concurrentCalls, run)
          .ifPresentOrElse(failures::add, () -> frontier.harmlessTimers = run.timers());
    }
    return failures.stream().filter(failure -> counts.test(failure.kind())).findFirst();
  }

  /** Returns a failure if more timers keep repeating after this run than without preemptions. */
  private Optional<InterleavingFailure> extraTimers(ConcurrentCalls calls, ScheduledRun run) {
    int repeating = run(calls, run.schedule(), Mode.PROLONGED).timers();
    int usual = 0;
    for (int first = 0; first < run.names().size() && usual < repeating; first++) {
      usual = Math.max(usual, run(calls, ThreadSchedule.of(first), Mode.PROLONGED).timers());
    }
    String text =
        "%s, compared with %s when the threads run one after another"
            .formatted(
                repeating == 1 ? "1 timer keeps repeating" : repeating + " timers keep repeating",
                usual);
    return repeating > usual
        ? Optional.of(new InterleavingFailure(FindingKind.NOT_QUIET, text))
        : Optional.empty();
  }

  /** Runs the calls once in a new cluster. Returns an empty run if the program throws an error. */
  private ScheduledRun run(ConcurrentCalls concurrentCalls, ThreadSchedule schedule, Mode mode) {
    runs++;
    clients = null;
    ScheduledRun[] run = {
      new ScheduledRun(schedule, List.of(), List.of(), List.of(), Set.of(), Optional.empty(), 0)
    };
    Optional<Located> error =
        guard
            .call(
                this,
                () -> "running its handlers",
                () -> run[0] = runGuarded(concurrentCalls, schedule, mode))
            .map(Finding::located);
    error.ifPresent(this::recordProblem);
    if (mode == Mode.SEQUENTIAL && clients != null && concurrentCalls.isLegalInput()) {
      error.ifPresent(clients::recordThrown);
      thrown = thrown.or(clients::thrown);
    }
    return run[0];
  }

  /** Records why the search may miss a failure, keeping only the first reason. Returns empty. */
  Optional<FailingRun> recordProblem(Located reason) {
    problem = problem.or(() -> Optional.of(reason.text()));
    return Optional.empty();
  }

  private ScheduledRun runGuarded(
      ConcurrentCalls concurrentCalls, ThreadSchedule schedule, Mode mode) {
    long maxSteps =
        mode == Mode.SEQUENTIAL ? Long.MAX_VALUE : EXTRA_STEPS + 10 * longestSequentialCall;
    int maxTasks = hasFault() || mode == Mode.PROLONGED ? TaskChains.MAX_TASKS : Clients.MAX_TASKS;
    Scheduler scheduler =
        new Scheduler(program.sites(), schedule, guard, mode == Mode.DETAILED, maxSteps);
    scheduler.accesses().observesDisk = fault == SearchFault.CRASH;
    try {
      Function<String, Clients> startFromDisk =
          stored ->
              new Clients(
                  nodes,
                  program.args(),
                  concurrentCalls.nodes(),
                  maxTasks,
                  scheduler,
                  guard,
                  stored);
      clients = startFromDisk.apply("");
      if (fault == SearchFault.DROPS) {
        clients.cluster().ids().forEach(clients.cluster()::start);
      }
      List<ConcurrentCalls.Call> calls = concurrentCalls.calls().apply(clients);
      clients.setDropping(fault == SearchFault.DROPS);
      List<ControlledThread> threads = new ArrayList<>();
      for (ConcurrentCalls.Call call : calls) {
        threads.add(new ControlledThread(threads.size(), call.name(), call.code(), scheduler));
      }
      if (mode == Mode.SEQUENTIAL) {
        for (int i = 0; i < calls.size(); i++) {
          ConcurrentCalls.Call call = calls.get((schedule.first() + i) % calls.size());
          scheduler.runAlone(call.name(), call.code());
        }
      } else if (!calls.isEmpty()) {
        scheduler.runConcurrently(threads);
      }
      clients.setDropping(false);
      Set<InterleavingFailure> failures = Set.of();
      if (!calls.isEmpty() && mode != Mode.PROLONGED) {
        failures =
            switch (fault) {
              case NONE -> new InterleavingJudge(clients, scheduler).finishAndJudge();
              case DROPS -> RetryJudge.finishAndJudge(clients);
              case CRASH -> CrashJudge.finishAndJudge(clients, startFromDisk);
            };
      }
      taskCount += clients.cluster().tasksRun();
      if (scheduler.awaitsSignal() && clients.cluster().hasSetTimer()) {
        recordProblem(
            Located.of("a call may wait for a timer, which the search can't run meanwhile"));
        failures = Set.of();
        isFutile = true;
      }
      // Exceptions that occur sequentially are not reported as failures, but they may hide bugs.
      if (mode == Mode.SEQUENTIAL) {
        clients.exceptions().forEach(it -> recordProblem(it.words()));
        if (clients.isStorm()) {
          recordProblem(Located.of("the nodes never stop sending messages"));
        }
        isFutile |= clients.exceptions().size() > MAX_EXCEPTIONS || clients.isStorm();
        longestSequentialCall = Math.max(longestSequentialCall, scheduler.longestCall());
      }
      int timers = mode == Mode.PROLONGED ? clients.repeatingTimers() : clients.pendingTimers();
      return new ScheduledRun(
          schedule,
          calls.stream().map(ConcurrentCalls.Call::name).toList(),
          scheduler.points().all(),
          scheduler.points().lines(),
          failures,
          scheduler.points().overlap(),
          scheduler.isStopped() ? 0 : timers);
    } finally {
      accessCount += scheduler.points().accessCount();
      Probe.setObserver(Observer.NONE);
    }
  }
}
