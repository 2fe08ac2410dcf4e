package glomers.workbench.analyze;

import glomers.workbench.analyze.history.HistoryReader;
import glomers.workbench.analyze.maelstrom.MaelstromStore;
import glomers.workbench.analyze.maelstrom.RecordingConverter;
import glomers.workbench.analyze.maelstrom.UnknownFaults;
import glomers.workbench.checker.Anomalies;
import glomers.workbench.checker.CheckResult;
import glomers.workbench.checker.Reasons;
import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingKind.Trait;
import glomers.workbench.finding.Findings;
import glomers.workbench.history.Failures;
import glomers.workbench.history.Operation;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import glomers.workbench.text.FileError;
import glomers.workbench.values.Explainer;
import glomers.workbench.values.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks and explains a run that the workbench or Maelstrom has stored. Not thread-safe. */
final class Analyzer {
  private final Path source;
  private final List<Operation> history;
  private final long finalReadsStart;
  private final MaelstromStore store;
  private final CheckResult checked;
  private final Optional<StoredResults> stored; // only for a run of the workbench

  /**
   * Checks the history, and loads the results that are stored with it.
   *
   * @param file the history file, or its directory
   * @param finalReadsStart the time at which the first of the final reads began
   */
  Analyzer(Path file, List<Operation> history, long finalReadsStart) throws IOException {
    this.history = history;
    this.finalReadsStart = finalReadsStart;
    source = HistoryReader.file(file);
    store = new MaelstromStore(file, !history.isEmpty());
    checked = CheckResult.of(history);
    stored = StoredResults.beside(source, checked);
  }

  /** Returns the HTML report that the workbench stored with the run, if there is one. */
  Optional<Path> storedPage() {
    return stored.map(any -> source.resolveSibling("report.html")).filter(Files::exists);
  }

  /**
   * Reports a run of the workbench that has no usable results. The history of an invalid run can be
   * valid, so such a run is at best unknown.
   */
  private Optional<Finding> missingResults() {
    Path results = source.resolveSibling("results.json");
    boolean exists = Files.exists(results);
    boolean isInStore = exists || Files.exists(source.resolveSibling("messages.jsonl"));
    if (isMaelstromRun() || stored.isPresent() || !isInStore) {
      return Optional.empty();
    }
    String text = "%s is %s, and the history alone can't show that the run was valid";
    return Optional.of(
        new Finding(
            FindingKind.UNFINISHED, text.formatted(results, exists ? "unusable" : "missing")));
  }

  /**
   * Computes the run's findings, verdict and explanations.
   *
   * @param strict whether a finding that blames the program makes the run invalid
   * @param messages supplies the file to which the converted journal is written. The supplier is
   *     called only if a journal exists
   */
  AnalyzedRun analyze(boolean strict, Supplier<Path> messages) throws IOException {
    List<Finding> findings = new ArrayList<>();
    boolean hasJournal = !history.isEmpty() && RecordingConverter.isInStore(source);
    Optional<Recording> run =
        hasJournal ? convertJournal(messages.get(), findings) : Optional.empty();
    Optional<Finding> unknown = UnknownFaults.in(history, run.isPresent());
    if (run.isEmpty()) {
      findings.addAll(
          0, store.causes(it -> it.finding(Optional.empty(), unknown.isPresent(), false)));
      unknown.ifPresent(findings::add);
    }
    boolean hasCause = store.hasCrash() || findings.stream().anyMatch(Finding::isAgainstProgram);
    Optional<Outcome> outcome = run.map(Recording::outcome);
    Failures failures =
        outcome.map(Outcome::failures).orElse(Failures.withoutCrashes(_ -> Failures.UNNAMED_NODES));
    List<String> excused =
        findings.stream()
            .filter(it -> it.is(FindingKind.SILENCED_BY_FAULT))
            .flatMap(it -> it.node().stream())
            .filter(node -> outcome.stream().allMatch(it -> it.net().unread().containsKey(node)))
            .toList();
    Reasons.SilentEnd silent = Reasons.silentEnd(history, failures, excused);
    // Only Maelstrom's journal identifies the silent nodes. Without it, quote every node's error.
    boolean quotesAllNodes = history.isEmpty() || (run.isEmpty() && silent.text().isPresent());
    String errors = store.lastErrors(node -> quotesAllNodes || silent.nodes().contains(node));
    findings.addAll(reasons(failures, silent.text().map(text -> text + errors)));
    findings.addAll(anomalies(outcome, failures));
    Optional<MaelstromStore.Failure> failure = store.failure(!history.isEmpty());
    String quotes = has(findings, FindingKind.NO_ANSWER) ? "" : errors;
    failure.ifPresent(it -> findings.add(new Finding(FindingKind.UNFINISHED, it.text() + quotes)));
    Optional<Finding> missingResults = missingResults();
    missingResults.ifPresent(findings::add);
    List<Finding> storedFindings = stored.map(StoredResults::findings).orElse(List.of());
    // Kinds may share a stored identifier, so the new findings are judged before they are replaced.
    Optional<Finding> objection =
        objection(Stream.concat(storedFindings.stream(), findings.stream()).toList(), silent);
    List<Finding> replacements = storedFindings.stream().map(it -> ofKindIn(findings, it)).toList();
    findings.removeIf(finding -> has(storedFindings, finding.what()));
    findings.addAll(0, replacements);
    boolean isRefuted = missingResults.isPresent() && objection.isPresent();
    Verdict verdict = isRefuted ? Verdict.INVALID : verdict(findings, failure, strict);
    return new AnalyzedRun(
        history,
        checked,
        run,
        List.copyOf(findings),
        verdict,
        objection.filter(any -> verdict == Verdict.VALID),
        stored.flatMap(StoredResults::unmetTargets).filter(any -> verdict == Verdict.VALID),
        outcome
            .map(it -> MissingValues.of(it).size())
            .or(() -> stored.flatMap(StoredResults::missing)),
        run.isPresent()
            ? run.get().explanations()
            : stored
                .map(StoredResults::explanations)
                .orElseGet(() -> Explainer.explain(history, checked.workload())),
        !hasCause && unknown.isEmpty() && isMaelstromRun() && lacksReplies(findings),
        !errors.isEmpty(),
        store.endedInInit(),
        store.lacksGnuplot());
  }

  /** Gives a stored finding its exact kind, if the history shows that. */
  private static Finding ofKindIn(List<Finding> inHistory, Finding stored) {
    return inHistory.stream()
        .map(Finding::what)
        .filter(stored::is)
        .findFirst()
        .map(stored::withKind)
        .orElse(stored);
  }

  /**
   * Converts Maelstrom's journal. Appends the findings from the logs and the journal to the given
   * list, or only the read error.
   */
  private Optional<Recording> convertJournal(Path messages, List<Finding> findings)
      throws IOException {
    try {
      RecordingConverter converter = new RecordingConverter(source, history, finalReadsStart);
      Recording run = converter.record(checked, store, messages);
      findings.addAll(store.causes(converter::judge));
      findings.addAll(run.outcome().findings());
      return Optional.of(run);
    } catch (IOException | IllegalArgumentException e) {
      Files.deleteIfExists(messages);
      String why =
          e instanceof IOException io
              ? FileError.text(io)
              : "net-journal is not a valid Maelstrom journal";
      findings.add(new Finding(FindingKind.NO_MESSAGES, "messages can't be shown: " + why));
      return Optional.empty();
    }
  }

  /**
   * Returns the findings that explain why the history is invalid or inconclusive.
   *
   * @param silence a description of which nodes stopped replying, if any did
   */
  private List<Finding> reasons(Failures failures, Optional<String> silence) {
    List<Finding> reasons = new ArrayList<>();
    if (!history.isEmpty()) {
      reasons.addAll(Reasons.of(history, checked, failures));
    }
    Reasons.malformedReplies(history, checked.stats()).ifPresent(reasons::add);
    Reasons.unfinished(history).ifPresent(reasons::add);
    silence.ifPresent(text -> reasons.add(new Finding(FindingKind.NO_ANSWER, text)));
    if (store.isUnavailable()) {
      reasons.add(Reasons.unavailable(history, checked.stats(), store.availability(), failures));
    }
    return reasons;
  }

  /**
   * Finds anomalies in the history. Forgotten values are reported only for Maelstrom runs. In a
   * workbench run, an injected crash may have erased them, and the operations don't show crashes.
   */
  private List<Finding> anomalies(Optional<Outcome> outcome, Failures failures) {
    IntFunction<String> nodeOf =
        outcome.isPresent()
            ? failures.nodeOf()
            : process -> "the node of client process " + process;
    Findings found = new Findings();
    List<Operation> operations = outcome.map(Outcome::history).orElse(history);
    Anomalies.find(operations, nodeOf, finalReadsStart, failures.crashes(), found::add);
    return found.list().stream()
        .filter(finding -> isMaelstromRun() || !finding.is(FindingKind.FORGOTTEN_VALUE))
        .toList();
  }

  private Verdict verdict(
      List<Finding> findings, Optional<MaelstromStore.Failure> failure, boolean strict) {
    if (failure.filter(MaelstromStore.Failure::isInvalid).isPresent()
        || store.isUnavailable()
        || (strict && findings.stream().anyMatch(Finding::isAgainstProgram))) {
      return Verdict.INVALID;
    }
    boolean isUnfinished = has(findings, FindingKind.UNFINISHED);
    return stored
        .map(StoredResults::verdict)
        .orElse(checked.verdict().and(isUnfinished ? Verdict.UNKNOWN : Verdict.VALID));
  }

  /**
   * Returns a finding for which {@code test} would fail the run. Missing values and replies don't
   * count if they may be due to a fault that has no such effect in the workbench.
   */
  private Optional<Finding> objection(List<Finding> findings, Reasons.SilentEnd silent) {
    boolean isExcused =
        has(findings, FindingKind.UNKNOWN_FAULT) || has(findings, FindingKind.SILENCED_BY_FAULT);
    Optional<Finding> unread =
        silent
            .text()
            .filter(any -> isMaelstromRun() && !isExcused)
            .map(text -> new Finding(FindingKind.NO_FINAL_READ, text));
    return Stream.concat(findings.stream(), unread.stream())
        .filter(it -> !(isExcused && it.is(FindingKind.NOT_EVERYWHERE)))
        .filter(it -> it.has(Trait.INVALID) || it.has(Trait.ENDS))
        .findFirst();
  }

  private boolean lacksReplies(List<Finding> findings) {
    boolean timedOut = history.stream().anyMatch(Operation::timedOut);
    return store.endedInTimeout()
        || has(findings, FindingKind.NO_ANSWER)
        || (timedOut && checked.stats().verdict() == Verdict.INVALID);
  }

  private static boolean has(List<Finding> findings, FindingKind kind) {
    return findings.stream().anyMatch(finding -> finding.is(kind));
  }

  private boolean isMaelstromRun() {
    return !source.endsWith("history.jsonl");
  }
}
