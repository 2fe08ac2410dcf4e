package glomers.workbench.run;

import glomers.workbench.checker.Anomalies;
import glomers.workbench.checker.CheckResult;
import glomers.workbench.checker.Reasons;
import glomers.workbench.checker.Stats;
import glomers.workbench.checker.Verdict;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Findings;
import glomers.workbench.finding.Located;
import glomers.workbench.history.Failures;
import glomers.workbench.history.Operation;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Crashes;
import glomers.workbench.run.storm.Retransmissions;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;

/**
 * Analyses a completed run, and adds the findings that explain its verdict. Confined to the
 * event-loop thread.
 */
public record Analysis(Scenario scenario, Findings findings) {

  /**
   * Reports nodes that retransmit messages until the end of the recovery.
   *
   * @param silenced whether nobody reads what a node answers: to send to it again is right
   */
  public void reportRetransmissions(Recovery.Quiescence quiescence, Predicate<String> silenced) {
    quiescence
        .repeated()
        .filter(pair -> !silenced.test(pair.messages().get(0).dest()))
        .ifPresent(pair -> reportRetransmissions(quiescence.rate(), pair));
  }

  private void reportRetransmissions(double rate, Retransmissions.Pair pair) {
    List<Packet> repeated = pair.messages();
    findings.add(
        FindingKind.NOT_QUIET,
        String.format(
            Locale.ROOT,
            "even with no faults or client requests, nodes sent each other %.0f messages per"
                + " second until the test ended. They kept repeating the same messages, such as %s"
                + " and %s%s",
            rate,
            repeated.get(0).text(),
            repeated.get(1).text(),
            pair.response()));
  }

  /** Reports exceptions that the program threw: all may look good without what they ended. */
  public static void reportExceptions(List<LoggedException> exceptions, Findings findings) {
    Map<List<?>, List<LoggedException>> alike = new LinkedHashMap<>();
    for (LoggedException one : exceptions) {
      alike.computeIfAbsent(List.of(one.node(), one.kind()), any -> new ArrayList<>()).add(one);
    }
    for (List<LoggedException> thrown : alike.values()) {
      LoggedException first = thrown.get(0);
      int more = thrown.size() - 1; // perhaps of other code
      String others = more == 0 ? "" : ". The node threw at least " + more + " more";
      Located text = first.withQuote(Located.of(first.words(), others), "");
      Finding finding = new Finding(first.kind(), Optional.of(first.node()), text);
      findings.add(finding.withError(first.likeness()));
    }
  }

  /** Reports a kind of fault that affected nothing. */
  void reportVacuous(Fault.Kind kind) {
    findings.add(
        FindingKind.VACUOUS,
        "--nemesis " + kind + " affected nothing, so this test says nothing about that fault");
  }

  /**
   * Reports anomalies in the history, and the reasons of every verdict that is not valid.
   *
   * @param finalReads when the final reads began, in nanoseconds since the operations began
   */
  void explain(
      List<Operation> operations, long finalReads, Crashes crashes, CheckResult checkResult) {
    Anomalies.find(operations, scenario::nodeOf, finalReads, crashes, findings::add);
    Failures failures = new Failures(scenario::nodeOf, crashes);
    Reasons.of(operations, checkResult, failures).forEach(findings::add);
    if (checkResult.workload().verdict() != Verdict.UNKNOWN) { // else nothing-stable was reported
      NeverRead.in(operations, checkResult.workload()).ifPresent(findings::add);
    }
    if (availability(checkResult.stats()) == Verdict.INVALID) {
      findings.add(
          Reasons.unavailable(
              operations,
              checkResult.stats(),
              OptionalDouble.of(scenario.availability().orElseThrow()),
              failures));
    }
  }

  /** The verdict on the availability that the scenario requests. */
  Verdict availability(Stats stats) {
    if (scenario.availability().isEmpty()) {
      return Verdict.VALID;
    }
    boolean enough = stats.all().ok() >= scenario.availability().get() * stats.invoked();
    return enough ? Verdict.VALID : Verdict.INVALID;
  }
}
