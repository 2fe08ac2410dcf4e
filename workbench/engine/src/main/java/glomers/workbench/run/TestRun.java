package glomers.workbench.run;

import glomers.workbench.checker.CheckResult;
import glomers.workbench.checker.SetFull;
import glomers.workbench.checker.Stats;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Findings;
import glomers.workbench.history.History;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.nemesis.Nemesis;
import glomers.workbench.network.Crashes;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.network.Network;
import glomers.workbench.run.watch.Coverage;
import glomers.workbench.run.watch.Watcher;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.workload.BroadcastWorkload;
import glomers.workbench.workload.Client;
import glomers.workbench.workload.Worker;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One test, with the same steps as in Maelstrom: start the nodes, send {@code init} and {@code
 * topology}, run the workload while the nemesis injects faults, end all faults, wait for recovery,
 * let every worker read once more, and give the verdict.
 *
 * <p>Used once. Not thread-safe. The class is long because one sees all phases of a test in it.
 */
public final class TestRun {
  /**
   * The share of the requested rate that clients attain with latency. Measured with the real
   * Maelstrom: 25 nodes, rate 100, latency 100 ms.
   */
  private static final double ATTAINED_WITH_LATENCY = 0.92;

  private final Scenario scenario;
  private final EventLoop loop;
  private final Cluster cluster;
  private final Timeouts timeouts;
  private final History history;
  private final Journal journal;
  private final Findings findings = new Findings();
  private final Analysis analysis;
  private final Watchers watchers;
  private final Network network;
  private final Client.Factory clients;
  private final Initializer initializer;
  private final RunNodes nodes;
  private final BroadcastWorkload workload;
  private final List<Nemesis> nemeses;
  private Optional<Coverage> coverage = Optional.empty(); // if the recovery may end early
  private Optional<Overtime> overtime = Optional.empty();
  private Phase phase = Phase.STARTING;
  private Consumer<Phase> phaseListener = entered -> {};
  private Optional<Recovery.Quiescence> quiescence = Optional.empty();
  private long began; // the time 0 of the history, on the loop's clock, in nanoseconds
  private long finalReads;
  private FinalReadCheck finalReadCheck; // null until the final reads begin
  private int operationsBeforeFinalReads = Integer.MAX_VALUE;
  private List<LoggedException> exceptions = List.of(); // of a completed test
  private boolean completed;

  /**
   * @param listener receives each operation as it happens
   * @param journal receives each message when it is delivered or lost
   */
  public TestRun(
      Scenario scenario,
      EventLoop loop,
      Cluster cluster,
      Timeouts timeouts,
      Consumer<Operation> listener,
      Journal journal) {
    this.scenario = scenario;
    this.loop = loop;
    this.cluster = cluster;
    this.timeouts = timeouts;
    this.journal = journal;
    history = new History(() -> loop.now() - began, listener);
    analysis = new Analysis(scenario, findings);
    watchers = new Watchers(scenario, loop, cluster, timeouts, journal, findings);
    network = watchers.network();
    clients = new Client.Factory(loop, network, findings::add, watchers.answers());
    initializer = new Initializer(scenario, timeouts, clients, watchers);
    nodes = new RunNodes(cluster, watchers, initializer);
    workload =
        new BroadcastWorkload(
            loop,
            scenario,
            new Worker.Settings(history, clients, watchers::wrongAnswer, timeouts.answerNanos()),
            this::isFaulty,
            BroadcastWorkload.MAX_OPERATIONS);
    nemeses =
        scenario.faults().stream()
            .map(fault -> new Nemesis(fault, scenario, loop, network, history, nodes))
            .toList();
  }

  /**
   * Lets the recovery end as soon as the nodes are quiet and have every value. That saves real
   * time, but misses what a node does when it is idle. To be called before the run.
   */
  public void shortenRecovery() {
    Coverage values = new Coverage(scenario.nodeIds());
    watchers.add(values);
    coverage = Optional.of(values);
  }

  /** Postpones the last reads by an {@link Overtime}. To be called before the run. */
  void allowOvertime(Overtime extra) {
    overtime = Optional.of(extra);
    loop.stopAfter(extra.maxEventsBefore());
  }

  /**
   * Ends the test at the first request that a node refuses as no right program does, or does not
   * answer: nothing that follows would change the verdict. To be called before the run.
   */
  public void endWhenFailed() {
    watchers.endWhenFailed(() -> began);
  }

  /**
   * Sets a listener that is called when a phase begins, on the event-loop thread. To be called
   * before the run.
   */
  public void onPhase(Consumer<Phase> listener) {
    phaseListener = listener;
  }

  private void enter(Phase next) {
    phase = next;
    phaseListener.accept(next);
  }

  /** The current progress. Confined to the event-loop thread. */
  public Progress progress() {
    long messages = network.stats().servers().sent() + network.stats().clients().sent();
    List<String> faults = nemeses.stream().flatMap(nemesis -> nemesis.current().stream()).toList();
    return new Progress(phase, history.now(), workload.finished(), messages, faults);
  }

  /** Runs the test to its end, and stops all nodes. */
  public Outcome run() throws InterruptedException {
    try {
      loop.after(0, this::start);
      loop.run();
      watchers.reportSilences(history.operations());
    } finally {
      cluster.stop();
    }
    Optional<Finding> death = completed ? cluster.death() : Optional.empty();
    if (death.isPresent()) {
      completed = false;
      watchers.abort(death.get());
    } else if (completed) {
      cluster.leftRunning().ifPresent(findings::add);
    }
    return LongWaits.explain(outcome(), cluster);
  }

  /**
   * The outcome of a test that can't go on because code of a simulated node does not end. To be
   * called when {@link #run} does nothing more.
   */
  public Outcome endEarly(Finding overrun) {
    watchers.abort(overrun);
    cluster.stop();
    return outcome();
  }

  private Outcome outcome() {
    List<Operation> operations = history.operations();
    Stats stats = Stats.of(operations);
    SetFull.Result workload = SetFull.check(operations);
    List<InjectedFault> injectedFaults =
        nemeses.stream().flatMap(nemesis -> nemesis.injectedFaults().stream()).toList();
    if (completed) {
      analysis.explain(
          operations, finalReads, new Crashes(injectedFaults), new CheckResult(stats, workload));
    }
    return new Outcome(
        scenario,
        operations,
        workload,
        stats,
        analysis.availability(stats),
        network.stats(),
        network.lateness(),
        injectedFaults,
        quiescence,
        completed ? finalReadCheck.addTo(findings.list()) : findings.list(),
        completed ? exceptions : exceptions(),
        completed,
        watchers.abortedBy(),
        RecordedSchedule.of(
            operations.subList(0, Math.min(operations.size(), operationsBeforeFinalReads)),
            scenario::nodeOf,
            nemeses.stream().flatMap(nemesis -> nemesis.schedule().stream()).toList()),
        /* isSimulated= */ !loop.isRealTime());
  }

  private List<LoggedException> exceptions() {
    return cluster.exceptions().stream().map(thrown -> thrown.since(began)).toList();
  }

  private void start() {
    watchers.inThisPhase(initializer.init(nodes.start(), this::delayTopology));
  }

  private void delayTopology() {
    if (scenario.topologyDelayNanos() == 0) {
      announceTopology(); // before any timer that is due at once
    } else {
      loop.after(scenario.topologyDelayNanos(), this::announceTopology);
    }
  }

  private void announceTopology() {
    watchers.inThisPhase(initializer.topology(scenario.nodeIds(), this::endSetup));
  }

  private void endSetup() {
    watchers.inThisPhase(Watcher.NONE);
    cluster.afterSetup(this::startWorkload);
  }

  private void startWorkload() {
    enter(Phase.RUNNING);
    began = loop.now();
    journal.begin(began);
    long limit = scenario.timeLimitNanos();
    Schedule schedule = scenario.schedule();
    for (Nemesis nemesis : nemeses) {
      schedule.faults().ifPresentOrElse(nemesis::play, nemesis::start);
    }
    schedule
        .operations()
        .ifPresentOrElse(
            invocations -> workload.play(invocations, limit, this::recover),
            () -> workload.run(attainedRate(), scenario.repeatShare(), limit, this::recover));
  }

  private double attainedRate() {
    boolean slowed = scenario.latency().meanNanos() > 0;
    return slowed ? ATTAINED_WITH_LATENCY * scenario.rate() : scenario.rate();
  }

  private boolean isFaulty() {
    long patience = timeouts.answerNanos(); // clients wait so long for a node that has crashed
    return nemeses.stream().anyMatch(nemesis -> !nemesis.current().isEmpty())
        || (scenario.hasCrashes() && network.disruptedSince(loop.now() - patience));
  }

  private void recover() {
    enter(Phase.RECOVERING);
    if (scenario.schedule().operations().isEmpty() && watchers.silenced().isEmpty()) {
      workload
          .rateShortfall(scenario.rate(), scenario.timeLimitNanos())
          .ifPresent(text -> findings.add(FindingKind.RATE_NOT_REACHED, text));
    }
    workload.cutOff().ifPresent(text -> findings.add(FindingKind.TOO_MANY_OPERATIONS, text));
    nemeses.forEach(Nemesis::stop);
    nodes.whenUp(this::recoverInSilence);
  }

  private void recoverInSilence() {
    Recovery recovery =
        new Recovery(
            loop, network, timeouts.recoveryNanos(), watchers.intervals(), this::endRecovery);
    watchers.inThisPhase(recovery);
    coverage
        .filter(any -> !readsAdvanceNodes())
        .ifPresent(values ->
            new EarlyEnd(
                    loop,
                    recovery,
                    values,
                    clients.observer(),
                    scenario.nodeIds(),
                    history.operations())
                .watch());
  }

  private void endRecovery(Recovery.Quiescence decided) {
    Runnable lastReads = () -> readFinally(decided);
    overtime.ifPresentOrElse(extra -> extra.begin(loop, lastReads), lastReads);
  }

  private void readFinally(Recovery.Quiescence decided) {
    enter(Phase.READING);
    finalReads = history.now();
    operationsBeforeFinalReads = history.operations().size();
    quiescence = Optional.of(decided);
    finalReadCheck = new FinalReadCheck(scenario, loop, network);
    watchers.inThisPhase(finalReadCheck);
    if (readsAdvanceNodes()) {
      workload.lineUp();
    }
    workload.readFinally(this::complete);
  }

  /**
   * Each request advances what a node sees of seq-kv. So an observer would help such a program, and
   * so would a last read that goes to the node that was asked last. Maelstrom does neither.
   */
  private boolean readsAdvanceNodes() {
    return network.stats().services().contains("seq-kv");
  }

  private void complete() {
    completed = true;
    finalReadCheck.end(
        history.operations().stream()
            .skip(operationsBeforeFinalReads)
            .filter(Operation::byClient)
            .toList());
    network.end();
    exceptions = exceptions(); // before silent nodes are examined, which may cause others
    Analysis.reportExceptions(exceptions, findings);
    quiescence.ifPresent(
        decided -> analysis.reportRetransmissions(decided, watchers.silenced()::contains));
    nemeses.stream()
        .filter(nemesis -> nemesis.affected() == 0)
        .forEach(nemesis -> analysis.reportVacuous(nemesis.fault()));
    watchers.conclude(began);
  }
}
