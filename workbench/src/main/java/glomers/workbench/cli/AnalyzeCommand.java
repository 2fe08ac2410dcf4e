package glomers.workbench.cli;

import glomers.workbench.checker.Anomalies;
import glomers.workbench.checker.CheckResult;
import glomers.workbench.checker.Reasons;
import glomers.workbench.checker.Verdict;
import glomers.workbench.explain.Explainer;
import glomers.workbench.explain.Explanation;
import glomers.workbench.explain.Recording;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingKind.Trait;
import glomers.workbench.finding.Findings;
import glomers.workbench.history.Failures;
import glomers.workbench.history.HistoryReader;
import glomers.workbench.history.MalformedHistoryException;
import glomers.workbench.history.Operation;
import glomers.workbench.maelstrom.Conversion;
import glomers.workbench.maelstrom.MaelstromStore;
import glomers.workbench.page.HistoryPage;
import glomers.workbench.page.RunPage;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.report.Pictures;
import glomers.workbench.report.ResultRows;
import glomers.workbench.report.Results;
import glomers.workbench.report.Row;
import glomers.workbench.report.Store;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.Outcome;
import glomers.workbench.text.FileError;
import glomers.workbench.text.Lines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/**
 * {@code glomers analyze}: checks a stored history again, of the workbench or of a real Maelstrom.
 */
@Command(
    name = "analyze",
    description = {
      "Judges a stored history again, and explains it.",
      "If the real Maelstrom's net-journal is beside the history, its messages show why values were"
          + " lost or stale. Maelstrom's logs show refused lines and exceptions. For a run of ours,"
          + " it shows the stored explanations and names its page."
    },
    customSynopsis = "glomers analyze HISTORY [--strict] [--json] [--open]",
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./glomers analyze store/latest",
      "  ./glomers analyze ~/maelstrom/store/latest/history.edn --json"
    },
    sortOptions = false,
    mixinStandardHelpOptions = true)
final class AnalyzeCommand implements Callable<Integer> {
  private static final String WATCH =
      "This command watches the processes, and finds causes such as a missing flush:";
  private static final String LUCK =
      "By Maelstrom's rules this run is valid, but %s test would call it invalid because of %s.";

  @Spec private CommandSpec command;
  @ParentCommand private Glomers glomers;

  @Parameters(
      paramLabel = "HISTORY",
      description =
          "A history.jsonl from the store, a history.edn from the real Maelstrom, or the"
              + " directory of either.")
  private Path file;

  @Option(names = "--strict", description = "Let findings make the run invalid.")
  private boolean strict;

  @Mixin private StoreFlags store;

  private final List<Operation> history = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();
  private long finalReads = Long.MAX_VALUE;
  private Optional<Recording> run = Optional.empty();
  private Optional<Path> page = Optional.empty();
  private MaelstromStore beside;
  private boolean hasCause; // whether logs or messages show a mistake
  private String lastErrors = ""; // in the logs of silent nodes
  private String strictly = "--strict";
  private String test = RepeatCommand.launcher() + " test --bin FILE";

  @Override
  public Integer call() throws UserException {
    if (!glomers.nodeArgs().isEmpty()) {
      throw bad("the words after -- are for a node, but analyze runs none");
    }
    return VerdictText.exitStatus(analyze());
  }

  /**
   * Analyzes a run that Maelstrom has just ended.
   *
   * @param test the command that runs the same test in the workbench
   * @param status Maelstrom's exit status
   */
  void summarize(String test, int status) throws UserException {
    this.test = test;
    strictly =
        RepeatCommand.launcher() + " analyze --strict " + RepeatCommand.quoted(file.toString());
    boolean agrees = VerdictText.exitStatus(analyze()) == status;
    boolean crashed = status == Glomers.INTERNAL_ERROR && has(FindingKind.UNFINISHED);
    if (!agrees && !crashed) {
      boolean isPlot = beside.lacksGnuplot() && status == VerdictText.exitStatus(Verdict.UNKNOWN);
      String why = isPlot ? ", because it could not run gnuplot." : ": see its output above.";
      System.out.println("But Maelstrom's exit status is " + status + why);
    }
  }

  private Verdict analyze() throws UserException {
    readHistory();
    beside = new MaelstromStore(file, !history.isEmpty());
    findings.addAll(beside.causes());
    try {
      return analyze(CheckResult.of(history));
    } catch (IOException | UncheckedIOException e) {
      throw new UserException(e.getMessage() + " --no-report writes nothing.");
    }
  }

  private Verdict analyze(CheckResult checked) throws IOException {
    Path source = HistoryReader.file(file);
    Optional<List<Explanation>> stored = Results.explanationsBeside(source, checked);
    page = stored.map(any -> source.resolveSibling("report.html")).filter(Files::exists);
    boolean writes = store.wantsPage() && page.isEmpty() && !history.isEmpty();
    Optional<Store> directory =
        Optional.ofNullable(writes ? Store.create(store.store(), "analyzed") : null);
    if (!history.isEmpty() && Conversion.isInStore(source)) {
      Path messages = directory.map(Store::messages).orElseGet(Comparison::temporaryFile);
      readMessages(source, checked, messages);
    }
    run.ifPresent(it -> findings.addAll(it.outcome().findings()));
    hasCause = beside.hasCrash() || findings.stream().anyMatch(Finding::isAgainstProgram);
    check(checked, !isMaelstroms());
    Verdict verdict = verdict(checked);
    List<Explanation> explanations =
        run.isPresent()
            ? run.get().explanations()
            : stored.orElseGet(() -> Explainer.explain(history, checked.workload()));
    String again = RepeatCommand.launcher() + " analyze " + RepeatCommand.quoted(lastingName());
    Map<String, Object> results = Results.of(checked, findings, explanations, again);
    results.put("valid?", verdict.toJson());
    run.ifPresent(it -> Results.addNetwork(it.outcome(), results));
    if (directory.isPresent()) {
      write(directory.get(), checked, results);
    }
    if (store.json()) {
      System.out.println(Results.json(results));
    } else {
      print(checked, verdict, explanations);
    }
    store.open(page);
    return verdict;
  }

  private void readMessages(Path source, CheckResult checked, Path messages) throws IOException {
    try {
      Conversion conversion = new Conversion(source, history, finalReads);
      run = Optional.of(conversion.record(checked, beside, messages));
    } catch (IOException | IllegalArgumentException e) {
      Files.deleteIfExists(messages);
      String why =
          e instanceof IOException io
              ? FileError.text(io)
              : "net-journal is not a journal of Maelstrom";
      findings.add(new Finding(FindingKind.NO_MESSAGES, "the messages are left out: " + why));
    }
  }

  /** Nodes may rightly forget values in our own runs, whose crashes a history does not show. */
  private void check(CheckResult checked, boolean mayForget) {
    Optional<Outcome> outcome = run.map(Recording::outcome);
    Failures failures =
        outcome.map(Outcome::failures).orElse(Failures.withoutCrashes(process -> "nodes"));
    if (!history.isEmpty()) {
      findings.addAll(Reasons.of(history, checked, failures));
    }
    Reasons.malformedReplies(history, checked.stats()).ifPresent(findings::add);
    Reasons.unfinished(history).ifPresent(findings::add);
    Reasons.SilentEnd silent = Reasons.silentEnd(history, failures);
    // Without the messages, the finding is about all nodes together.
    boolean isAll = history.isEmpty() || (run.isEmpty() && silent.text().isPresent());
    lastErrors = beside.lastErrors(node -> isAll || silent.nodes().contains(node));
    silent
        .text()
        .ifPresent(it -> findings.add(new Finding(FindingKind.NO_ANSWER, it + lastErrors)));
    if (beside.isUnavailable()) {
      findings.add(Reasons.unavailable(history, checked.stats(), beside.availability(), failures));
    }
    IntFunction<String> nodeOf =
        run.isPresent() ? failures.nodeOf() : process -> "the node of process " + process;
    Findings found = new Findings();
    boolean mayUseService = outcome.filter(it -> it.net().services().isEmpty()).isEmpty();
    List<Operation> operations = outcome.map(Outcome::history).orElse(history);
    Anomalies.find(operations, nodeOf, finalReads, failures.crashes(), mayUseService, found::add);
    findings.addAll(found.list());
    findings.removeIf(finding -> mayForget && finding.is(FindingKind.FORGOTTEN_VALUE));
  }

  private Verdict verdict(CheckResult checked) {
    Optional<MaelstromStore.Failure> failure = beside.failure(!history.isEmpty());
    String quotes = has(FindingKind.NO_ANSWER) ? "" : lastErrors;
    failure.ifPresent(it -> findings.add(new Finding(FindingKind.UNFINISHED, it.text() + quotes)));
    if (failure.filter(MaelstromStore.Failure::isInvalid).isPresent()
        || beside.isUnavailable()
        || (strict && findings.stream().anyMatch(Finding::isAgainstProgram))) {
      return Verdict.INVALID;
    }
    return checked.verdict().and(has(FindingKind.UNFINISHED) ? Verdict.UNKNOWN : Verdict.VALID);
  }

  private boolean has(FindingKind kind) {
    return findings.stream().anyMatch(finding -> finding.is(kind));
  }

  /** The path that was given, but without links such as store/latest, which move. */
  private String lastingName() throws IOException {
    Path real = file.toRealPath();
    Path here = Path.of("").toRealPath();
    if (real.equals(file.toAbsolutePath().normalize())) {
      return file.toString();
    }
    return (real.getParent().startsWith(here) ? here.relativize(real) : real).toString();
  }

  private void write(Store directory, CheckResult checked, Map<String, Object> results)
      throws IOException {
    directory.writeResults(results);
    if (run.isPresent()) {
      String title = "under Maelstrom: " + lastingName();
      Pictures.write(run.get(), Optional.empty(), title, directory.picture());
      RunPage.write(directory.report(), RunPage.data(title, run.get(), results, List.of()));
    } else {
      HistoryPage.write(
          directory.report(), "the history " + lastingName(), history, checked, results);
    }
    page = Optional.of(directory.report());
  }

  private void print(CheckResult checked, Verdict verdict, List<Explanation> explanations) {
    List<Row> rows = history.isEmpty() ? List.of() : ResultRows.of(checked);
    rows = run.map(Recording::outcome).map(ResultRows::of).orElse(rows);
    String block =
        VerdictText.block(rows, findings, verdict, explanations)
            .replace("With --strict,", "With " + strictly + ",");
    Paint paint = Paint.stdout();
    System.out.print(paint.block(block, verdict, findings.stream().map(Finding::kind).toList()));
    if (!hasCause && isMaelstroms() && lacksReplies(checked)) {
      String none = lastErrors.isEmpty() ? "We found no cause for the missing replies. " : "";
      System.out.println(new Row("", none + WATCH));
      System.out.println(Row.exact("", test));
    }
    page.ifPresent(written -> System.out.println(Row.exact("report", written)));
    findings.stream()
        .filter(it -> verdict == Verdict.VALID && (it.has(Trait.INVALID) || it.has(Trait.ENDS)))
        .findFirst()
        .map(it -> Lines.wrapped(LUCK.formatted(RepeatCommand.launcher(), it.kind())))
        .ifPresent(System.out::println);
    System.out.println(paint.lastLine(verdict));
  }

  private boolean lacksReplies(CheckResult checked) {
    boolean timedOut = history.stream().anyMatch(Operation::timedOut);
    return beside.endedInTimeout()
        || has(FindingKind.NO_ANSWER)
        || (timedOut && checked.stats().verdict() == Verdict.INVALID);
  }

  private boolean isMaelstroms() {
    return !HistoryReader.file(file).endsWith("history.jsonl");
  }

  /** A test of the real Maelstrom that came to no operation has only a log. */
  private void readHistory() {
    try {
      if (!MaelstromStore.hasOnlyLog(file)) {
        finalReads = HistoryReader.read(file, history::add);
      }
    } catch (MalformedHistoryException e) {
      Optional<Path> other = history.isEmpty() ? HistoryReader.beside(file) : Optional.empty();
      throw bad(
          other
              .map(path -> file + " is not a history. The history of the same test is " + path)
              .orElse(e.getMessage()));
    } catch (IOException e) {
      String without = Files.isDirectory(file) ? " without a history.jsonl or history.edn" : "";
      throw bad(file + " can't be read: " + FileError.whyUnreadable(file, e) + without);
    }
  }

  private ParameterException bad(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
