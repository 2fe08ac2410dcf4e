package glomers.workbench.values;

import glomers.workbench.checker.SetFull;
import glomers.workbench.history.Failures;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.Transmission;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains the values that were lost, and those that were stale, worst first. It states only what
 * the records show: a read that failed does not count as a read without the value, and a value may
 * have spread in ways that the messages do not show.
 */
public final class Explainer {
  /** How many values the results explain. */
  static final int MOST = 8;

  private final Outcome outcome;
  private final Calls calls;
  private final FinalReads end;
  private final Map<Long, List<String>> lateValues;

  private Explainer(Outcome outcome, Calls calls, Map<Long, List<String>> lateValues) {
    this.lateValues = lateValues;
    this.outcome = outcome;
    this.calls = calls;
    end = new FinalReads(outcome, calls);
  }

  /**
   * Explains an outcome.
   *
   * @param journal the file of messages and their fates
   */
  public static List<Explanation> explain(Outcome outcome, Path journal) throws IOException {
    return explain(outcome, TracedRun.of(outcome, journal), Map.of(), MOST);
  }

  /**
   * Explains an outcome.
   *
   * @param traced what its messages carried; empty if the run is too large to know that
   * @param lateValues the result of {@link LateValues#find}
   * @param max how many values to explain
   */
  static List<Explanation> explain(
      Outcome outcome, Optional<TracedRun> traced, Map<Long, List<String>> lateValues, int max)
      throws IOException {
    List<Long> lost = MissingValues.of(outcome).stream().limit(max).toList();
    List<Long> stale =
        Stream.concat(
                outcome.workload().worstStale().stream().map(late -> late.value()),
                outcome.workload().stale().stream())
            .distinct()
            .filter(value -> !lost.contains(value))
            .limit(max - lost.size())
            .toList();
    // A node that fails its final read may have stopped working long before, whatever the network
    // did.
    if (!outcome.completed() || outcome.lacksFinalRead() || (lost.isEmpty() && stale.isEmpty())) {
      return List.of();
    }
    return traced.isPresent()
        ? new Explainer(outcome, traced.get().calls(), lateValues)
            .explain(lost, stale, traced.get())
        : explain(outcome.history(), outcome.workload());
  }

  /**
   * Explains lost values from a history alone. Without the messages, it can only state what clients
   * saw.
   */
  public static List<Explanation> explain(Collection<Operation> history, SetFull.Result workload) {
    Calls calls =
        new Calls(
            history, Failures.withoutCrashes(process -> "the node of client process " + process));
    return workload.lost().stream().limit(MOST).map(value -> Seen.ofHistory(value, calls)).toList();
  }

  private List<Explanation> explain(List<Long> lost, List<Long> stale, TracedRun traced)
      throws IOException {
    List<Question> questions =
        Stream.concat(
                lost.stream().map(value -> lost(value, traced.possession())),
                stale.stream().map(this::stale))
            .toList();
    boolean allUnseen = traced.possession().hasUnseenArrivals();
    List<Explanation> explanations = new ArrayList<>();
    for (Dissemination own : Dissemination.of(questions, traced, outcome.hasCopies())) {
      Question question = own.question();
      boolean unseen = allUnseen || traced.possession().cameUnseen(question.value());
      Diagnosis diagnosis = new Diagnosis(question, traced, own, unseen, outcome);
      boolean isLost = explanations.size() < lost.size();
      explanations.add(
          isLost
              ? explainLost(own, diagnosis, traced.messages())
              : explainStale(question, diagnosis));
    }
    return explanations;
  }

  private Question lost(long value, Possession possession) {
    Question stale = stale(value);
    List<String> lacking = end.lacking(value);
    boolean cameAfterwards =
        lacking.stream()
            .mapToLong(node -> possession.received(node, value))
            .anyMatch(time -> time != Possession.NEVER && time > stale.before());
    boolean isLate = lateValues.containsKey(value);
    boolean hasDeadline = isLate || lacking.isEmpty() || cameAfterwards;
    return new Question(value, hasDeadline ? stale.before() : Question.END, isLate);
  }

  /** The last read without the value decides what was in time. */
  private Question stale(long value) {
    long before = calls.lastWithout(value).map(read -> read.begin().time()).orElse(Question.END);
    return new Question(value, before, /* isLate= */ false);
  }

  private Explanation explainLost(Dissemination own, Diagnosis diagnosis, MessageColumns messages)
      throws IOException {
    long value = own.question().value();
    List<String> lacking = end.lacking(value);
    List<Fact> why =
        lacking.isEmpty()
            ? diagnosis.whyMissing(calls.lastWithout(value).map(ClientCall::node).stream().toList())
            : diagnosis.whyNotAtTheEnd(lacking, end.showing(value));
    Optional<Transmission> givenUp =
        lacking.stream().flatMap(node -> own.givenUp(node).stream()).findFirst();
    if (givenUp.isPresent()) {
      SharedMsgId.of(value, givenUp.get(), messages).ifPresent(why::add);
    }
    List<Fact> facts = Fact.inOrder(why);
    lateValues.getOrDefault(value, List.of()).forEach(sentence -> facts.add(Fact.of(sentence)));
    String late = "value " + value + " is just late: it would have arrived after the final reads";
    String fate = outcome.workload().lost().contains(value) ? "lost" : "missing";
    return new Explanation(
        value,
        fate,
        own.question().isLate() ? late : diagnosis.cause(),
        Seen.broadcasts(value, calls),
        sentences(facts, /* citesMessages= */ true),
        sentences(facts, /* citesMessages= */ false),
        Seen.atTheEnd(value, end, calls));
  }

  private Explanation explainStale(Question question, Diagnosis diagnosis) {
    List<String> seen = new ArrayList<>(Seen.broadcasts(question.value(), calls));
    List<Fact> why = new ArrayList<>();
    calls
        .lastWithout(question.value())
        .ifPresent(read -> {
          seen.add(
              "%s still did not show it in the read at %s.".formatted(read.node(), read.began()));
          why.addAll(diagnosis.whyStale(read.node()));
        });
    return new Explanation(
        question.value(),
        Explanation.STALE,
        "",
        seen,
        sentences(why, /* citesMessages= */ true),
        sentences(why, /* citesMessages= */ false),
        List.of());
  }

  private List<String> sentences(List<Fact> facts, boolean citesMessages) {
    return new TransmissionText(outcome.injectedFaults(), citesMessages).sentences(facts);
  }
}
