package glomers.workbench.run;

import glomers.workbench.checker.SetFull;
import glomers.workbench.checker.Stats;
import glomers.workbench.checker.Verdict;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingKind.Trait;
import glomers.workbench.history.Failures;
import glomers.workbench.history.Operation;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Crashes;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.network.Lateness;
import glomers.workbench.network.NetworkStats;
import glomers.workbench.run.storm.Retransmissions;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The outcome of a test.
 *
 * @param workload the result of the set-full checker
 * @param availability the verdict on the requested availability
 * @param lateness how late messages were delivered
 * @param injectedFaults all faults that were injected
 * @param quiescence whether the nodes became quiescent, which means that they stop sending
 *     messages; empty if the test ended before that
 * @param findings all other observations
 * @param exceptions the exceptions that the program threw; their times are those of the history
 * @param completed whether the test ran to its end
 * @param abortedBy the finding that aborted the test, if one did
 * @param schedule the operations and faults that happened; a scenario with this schedule repeats
 *     them
 * @param isSimulated whether the run is known to be a simulation; false for a stored run
 */
public record Outcome(
    Scenario scenario,
    List<Operation> history,
    SetFull.Result workload,
    Stats stats,
    Verdict availability,
    NetworkStats net,
    Lateness lateness,
    List<InjectedFault> injectedFaults,
    Optional<Recovery.Quiescence> quiescence,
    List<Finding> findings,
    List<LoggedException> exceptions,
    boolean completed,
    Optional<Finding> abortedBy,
    Schedule schedule,
    boolean isSimulated) {

  private static final long MAX_LATENESS_MILLIS = 20;

  /**
   * Whether the run was given up because code of the program did not end. To try that again takes
   * as long again, and leaves another thread that runs.
   */
  public boolean isHandlerTimeout() {
    return has(FindingKind.HANDLER_TIMEOUT);
  }

  /** Messages between nodes per operation. */
  public double messagesPerOperation() {
    return stats.invoked() == 0 ? 0 : net.servers().sent() / (double) stats.invoked();
  }

  /** Messages between nodes per value that clients broadcast; 0 if there is none. */
  public double messagesPerValue() {
    return net.servers().sent() / (double) Math.max(1, workload.attempts());
  }

  /** The result of checking the challenge's targets; empty if it has none. */
  public Optional<TargetsResult> targets() {
    return scenario
        .targets()
        .map(targets ->
            TargetsCheck.check(
                targets,
                scenario,
                messagesPerOperation(),
                net.servers().replies() / (double) Math.max(1, stats.invoked()),
                workload,
                latenciesInDoubt()));
  }

  /** The verdict on the targets of a valid run. Valid if there are none, or none is judged. */
  public Verdict targetsVerdict() {
    return targets()
        .filter(any -> verdict() == Verdict.VALID)
        .map(TargetsResult::verdict)
        .orElse(Verdict.VALID);
  }

  /**
   * Whether the latencies are in doubt because the machine delivered messages too late: one percent
   * of them by more than 20 ms, and by more than a tenth of the latency.
   */
  public boolean latenciesInDoubt() {
    long tenth = scenario.latency().meanNanos() / 10;
    long millis = lateness.quantileMillis(0.99);
    return millis > Math.max(MAX_LATENESS_MILLIS, TimeUnit.NANOSECONDS.toMillis(tenth));
  }

  /** Whether the delays that were seen in this run could explain a finding. */
  public boolean isInDoubt(Finding finding) {
    return lateness.deliveries().explain(finding.excuse())
        || lateness.replies().explain(finding.excuse());
  }

  /** The number of messages or nodes that faults of this kind affected. */
  public long affected(FaultKind fault) {
    return injectedFaults.stream()
        .filter(injected -> injected.is(fault))
        .mapToLong(InjectedFault::affected)
        .sum();
  }

  /** The number of faults of this kind. */
  public long times(FaultKind fault) {
    return injectedFaults.stream().filter(injected -> injected.is(fault)).count();
  }

  /** Says why operations of the history did not succeed. */
  public Failures failures() {
    return new Failures(scenario::nodeOf, new Crashes(injectedFaults));
  }

  /** Whether faults may have duplicated messages. */
  public boolean hasCopies() {
    return injectedFaults.stream().anyMatch(injected -> injected.fault().duplicates());
  }

  /** Whether the test was stopped before its end. */
  public boolean stopped() {
    return has(FindingKind.STOPPED);
  }

  /** Whether it has a finding of this kind. */
  public boolean has(FindingKind kind) {
    return findings.stream().anyMatch(finding -> finding.is(kind));
  }

  /**
   * The outcome of a test that was stopped. Findings that the signal may have caused are removed.
   *
   * @param when a text that says when the test was stopped
   */
  public Outcome asStopped(String when) {
    List<Finding> all = new ArrayList<>(findings);
    all.removeIf(finding -> finding.has(Trait.SIGNAL));
    Finding stop = new Finding(FindingKind.STOPPED, when);
    all.add(stop);
    return with(scenario, quiescence, List.copyOf(all), false, Optional.of(stop));
  }

  /** The same run, with each finding reworded. */
  public Outcome reworded(UnaryOperator<Finding> rewording) {
    return with(
        scenario,
        quiescence,
        findings.stream().map(rewording).toList(),
        completed,
        abortedBy.map(rewording));
  }

  /** The same run, with one more finding. */
  Outcome with(Finding finding) {
    List<Finding> all = Stream.concat(findings.stream(), Stream.of(finding)).toList();
    return with(scenario, quiescence, all, completed, abortedBy);
  }

  /** The same completed run, with a finding about a message that a node resent until the end. */
  public Outcome withRetries(Finding finding, Packet repeated) {
    Optional<Retransmissions.Pair> pair =
        Optional.of(new Retransmissions.Pair(List.of(repeated), ""));
    return with(
        scenario,
        quiescence.map(
            it -> new Recovery.Quiescence(false, false, it.afterMillis(), it.rate(), pair)),
        Stream.concat(findings.stream(), Stream.of(finding)).toList(),
        completed,
        abortedBy);
  }

  /** The same run, judged without {@code --strict}. */
  public Outcome lenient() {
    return judgedAs(ScenarioBuilder.of(scenario).strict(false).build());
  }

  /** The same run, judged without some kinds of findings. An aborted run stays invalid. */
  public Outcome without(Set<FindingKind> kinds) {
    List<Finding> kept = findings.stream().filter(it -> !kinds.contains(it.what())).toList();
    return completed ? with(scenario, quiescence, kept, true, abortedBy) : this;
  }

  /**
   * The same run, judged by the targets and the strictness of a scenario that describes it, too.
   */
  public Outcome judgedAs(Scenario other) {
    return with(other, quiescence, findings, completed, abortedBy);
  }

  private Outcome with(
      Scenario scenario,
      Optional<Recovery.Quiescence> quiescence,
      List<Finding> findings,
      boolean completed,
      Optional<Finding> abortedBy) {
    return new Outcome(
        scenario,
        history,
        workload,
        stats,
        availability,
        net,
        lateness,
        injectedFaults,
        quiescence,
        findings,
        exceptions,
        completed,
        abortedBy,
        schedule,
        isSimulated);
  }

  /** The verdict on the test. */
  public Verdict verdict() {
    if (stopped() || has(FindingKind.NOT_SIMULATED)) {
      return Verdict.UNKNOWN;
    }
    if (findings.stream().anyMatch(this::makesInvalid)) {
      return Verdict.INVALID;
    } else if (!completed) {
      return reason().filter(this::isExcused).isPresent() ? Verdict.UNKNOWN : Verdict.INVALID;
    }
    boolean isUnknown =
        isVacuous()
            || has(FindingKind.SLOW_FINAL_READ)
            || findings.stream().anyMatch(this::isExcused);
    return checkersVerdict().and(isUnknown ? Verdict.UNKNOWN : Verdict.VALID);
  }

  /** One fault may hide another: a node that is paused sends no messages that a cut could stop. */
  private boolean isVacuous() {
    return has(FindingKind.VACUOUS)
        && injectedFaults.stream().allMatch(injected -> injected.affected() == 0);
  }

  private boolean makesUnknown(Finding finding) {
    return finding.is(FindingKind.VACUOUS)
        ? isVacuous()
        : finding.has(Trait.UNKNOWN) || isExcused(finding);
  }

  /** The verdict of Maelstrom's checkers, which see only the history. */
  private Verdict checkersVerdict() {
    Verdict ofOperations = has(FindingKind.NO_CHANCE) ? Verdict.UNKNOWN : stats.verdict();
    return workload.verdict().and(ofOperations).and(availability);
  }

  /** Whether Maelstrom's checkers pass the test, although it is invalid even if not strict. */
  public boolean passesOnlyMaelstrom() {
    return completed
        && checkersVerdict() == Verdict.VALID
        && lenient().verdict() == Verdict.INVALID;
  }

  /**
   * Whether the test is invalid only because the nodes' final reads differ. Maelstrom's checker
   * passes such a test, because it believes the read that began last.
   */
  public boolean failsOnlyByFinalReads() {
    List<FindingKind> deciding =
        findings.stream().filter(this::makesInvalid).map(Finding::what).distinct().toList();
    return passesOnlyMaelstrom() && deciding.equals(List.of(FindingKind.NOT_EVERYWHERE));
  }

  /** Whether the test is invalid because a node answered none of its final reads successfully. */
  public boolean lacksFinalRead() {
    return has(FindingKind.NO_FINAL_READ);
  }

  /** The kinds of findings for which {@code --strict} would fail this test, if it is valid. */
  public List<String> strictFindings() {
    return verdict() == Verdict.VALID
        ? findings.stream().filter(Finding::isAgainstProgram).map(Finding::kind).distinct().toList()
        : List.of();
  }

  /**
   * The finding that aborted the run, or that {@linkplain Ranking ranks} first among those that
   * make its verdict. Empty if the verdict is valid, or invalid only because of lost values.
   */
  public Optional<Finding> reason() {
    if (!completed) {
      // A run may also end at its first missing reply, which is reported last.
      return abortedBy.or(
          () -> findings.stream().filter(Finding::isAgainstProgram).reduce((one, later) -> later));
    }
    Verdict verdict = verdict();
    Predicate<Finding> counts =
        verdict == Verdict.INVALID ? this::makesInvalid : this::makesUnknown;
    return Ranking.first(verdict, findings.stream().filter(counts).toList());
  }

  /**
   * Whether a finding makes the test invalid. If values are lost, differing final reads are usually
   * only a symptom, so they don't count as a second failure that shrinking must preserve. Nor does
   * a missing reply if a node was silenced, or failed its final read.
   */
  public boolean makesInvalid(Finding finding) {
    boolean isSymptom = finding.is(FindingKind.NOT_EVERYWHERE) && !workload.lost().isEmpty();
    boolean counts =
        (finding.has(Trait.INVALID) && (!isSymptom || scenario.hasCrashes()))
            || (scenario.strict() && finding.isAgainstProgram())
            || (finding.is(FindingKind.NO_ANSWER)
                && !has(FindingKind.SILENCED)
                && !has(FindingKind.NO_FINAL_READ));
    return counts && !isExcused(finding);
  }

  /**
   * Whether a reply is missing, but the machine or the network was seen to be slow enough for that.
   */
  private boolean isExcused(Finding finding) {
    Excuse excuse = finding.excuse();
    boolean wasLate =
        lateness.deliveries().longestDuring(excuse) >= Math.max(excuse.nanos(), Excuse.NOTICEABLE);
    return excuse.nanos() == Excuse.STARVED
        || (finding.is(FindingKind.NO_ANSWER) && (wasLate || has(FindingKind.SLOW_FINAL_READ)));
  }
}
