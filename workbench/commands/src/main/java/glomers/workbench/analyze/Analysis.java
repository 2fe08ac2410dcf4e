package glomers.workbench.analyze;

import glomers.workbench.analyze.history.HistoryReader;
import glomers.workbench.analyze.history.MalformedHistoryException;
import glomers.workbench.analyze.maelstrom.MaelstromStore;
import glomers.workbench.checker.CheckResult;
import glomers.workbench.checker.Verdict;
import glomers.workbench.console.Output;
import glomers.workbench.console.Paint;
import glomers.workbench.console.ProgressLine;
import glomers.workbench.console.StoreDirectory;
import glomers.workbench.console.UsageException;
import glomers.workbench.console.UserException;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.history.Operation;
import glomers.workbench.page.Opening;
import glomers.workbench.page.RunPage;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.report.Judgement;
import glomers.workbench.report.Pictures;
import glomers.workbench.report.ResultRows;
import glomers.workbench.report.Results;
import glomers.workbench.report.Row;
import glomers.workbench.report.Store;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.text.FileError;
import glomers.workbench.text.Lines;
import glomers.workbench.values.Recording;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Analyzes a stored run, prints the result, and writes its page.
 *
 * @param file the history, or its directory
 * @param strict whether a finding that blames the program makes the run invalid
 * @param scenario the settings that the run was started with, if known. A store has no targets
 */
public record Analysis(Path file, boolean strict, Output output, Optional<Scenario> scenario) {
  private static final String WATCH =
      "To look for causes such as a missing flush, test the program in the workbench:";
  private static final String SLOW_START = "On a busy machine, nodes may start too slowly. ";
  private static final String LUCK =
      "By Maelstrom's rules this run is valid, but %s test would call it invalid (finding: %s).";

  /** Analyzes the run, and returns the exit status. */
  public int run() throws UserException {
    String test = RepeatCommand.launcher() + " test --bin FILE";
    AnalyzedRun run = show(test, VerdictText.STRICT);
    Verdict verdict = run.objection().isPresent() ? Verdict.INVALID : run.verdict();
    return VerdictText.exitStatus(verdict.and(run.targetsVerdict()));
  }

  /**
   * Analyzes a run that Maelstrom has just ended.
   *
   * @param test the command that runs the same test in the workbench
   * @param status Maelstrom's exit status
   */
  void summarize(String test, int status) throws UserException, IOException {
    AnalyzedRun run = show(test, repeatCommand(true));
    boolean crashed =
        status == UserException.INTERNAL_ERROR
            && run.findings().stream().anyMatch(finding -> finding.is(FindingKind.UNFINISHED));
    if (VerdictText.exitStatus(run.verdict()) != status && !crashed) {
      boolean isPlot = run.lacksGnuplot() && status == VerdictText.exitStatus(Verdict.UNKNOWN);
      String why = isPlot ? ", because it could not run gnuplot." : ": see its output above.";
      System.out.println("But Maelstrom's exit status is " + status + why);
    }
  }

  /**
   * Analyzes the run, and stores and prints the result.
   *
   * @param test the command that tests the program in the workbench
   * @param strictly what the reader must type for a strict verdict
   */
  private AnalyzedRun show(String test, String strictly) throws UserException {
    List<Operation> history = new ArrayList<>();
    long finalReads = readHistory(history);
    try {
      Analyzer analyzer = new Analyzer(file, history, finalReads);
      Optional<Path> storedPage = analyzer.storedPage();
      boolean writes = output.wantsPage() && storedPage.isEmpty() && !history.isEmpty();
      Optional<Store> directory =
          Optional.ofNullable(writes ? Store.create(output.store().path(), "analyzed") : null);
      AnalyzedRun run;
      try (ProgressLine line = new ProgressLine("analyze")) {
        line.follow(() -> "explaining");
        run =
            analyzer.analyze(
                strict,
                () -> directory.map(Store::messages).orElseGet(StoreDirectory::temporaryFile));
        if (directory.isPresent()) {
          line.follow(() -> "writing the page");
          write(directory.get(), run, results(run));
        }
      }
      Optional<Path> page = directory.map(Store::report).or(() -> storedPage);
      if (output.json()) {
        System.out.println(Results.json(results(run)));
      } else {
        print(run, page, test, strictly);
      }
      output.open(page);
      return run;
    } catch (IOException | UncheckedIOException e) {
      String advice = output.wantsPage() ? " To skip the report, use `analyze --no-report`." : "";
      throw new UserException(e.getMessage() + advice);
    }
  }

  private Map<String, Object> results(AnalyzedRun run) throws IOException {
    Map<String, Object> results =
        Results.of(run.checked(), run.findings(), run.explanations(), repeatCommand(strict));
    results.put("valid?", run.verdict().toJson());
    run.missing().ifPresent(count -> results.put(Results.MISSING_COUNT, count));
    run.recording().ifPresent(it -> Results.addNetwork(it.outcome(), results));
    return results;
  }

  private String repeatCommand(boolean isStrict) throws IOException {
    String verb = isStrict ? " analyze --strict " : " analyze ";
    return RepeatCommand.launcher() + verb + RepeatCommand.quoted(lastingName());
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

  private void write(Store directory, AnalyzedRun run, Map<String, Object> results)
      throws IOException {
    directory.writeResults(results);
    Opening opening = Opening.of(judgement(run), run.explanations());
    opening = run.objection().isPresent() ? opening.disputed() : opening;
    if (run.recording().isPresent()) {
      Recording recording = run.recording().get();
      // The title follows the verdict, and a strict verdict is not Maelstrom's.
      String title = (strict ? "with --strict: " : "under Maelstrom: ") + lastingName();
      Pictures.write(recording, Optional.empty(), title, directory.picture());
      Map<String, Object> data = RunPage.data(title, recording, results, List.of());
      data.put("opening", opening);
      data.put("lines", rows(run));
      RunPage.write(directory.report(), data);
    } else {
      String title = "the history " + lastingName();
      HistoryPage.write(directory.report(), title, opening, run, rows(run), results);
    }
  }

  /** Returns a completed run with the targets of its scenario; empty if that is not known. */
  private Optional<Outcome> withTargets(AnalyzedRun run) {
    return run.recording()
        .map(Recording::outcome)
        .filter(Outcome::completed)
        .flatMap(it -> scenario.map(it::judgedAs));
  }

  private Judgement judgement(AnalyzedRun run) {
    return run.judgement(
        withTargets(run).flatMap(it -> Judgement.of(it).unmet()).or(run::unmetTargets));
  }

  private List<Row> rows(AnalyzedRun run) {
    List<Row> rows =
        run.recording()
            .map(it -> ResultRows.of(it.outcome()))
            .orElseGet(() -> ResultRows.of(run.checked(), run.missingOrLost()));
    Optional<Row> targets =
        withTargets(run)
            .flatMap(ResultRows::targets)
            .or(() -> run.unmetTargets().map(ResultRows::unmetTargets));
    return Stream.concat(rows.stream(), targets.stream()).toList();
  }

  private void print(AnalyzedRun run, Optional<Path> page, String test, String strictly) {
    List<Finding> findings = run.findings();
    Verdict verdict = run.verdict();
    List<Row> rows = run.history().isEmpty() && run.recording().isEmpty() ? List.of() : rows(run);

    String block =
        VerdictText.block(
            judgement(run), List.of(), run.explanations(), rows, run.checked().stats(), strictly);
    Paint paint = Paint.stdout();
    System.out.print(paint.block(block, verdict, findings.stream().map(Finding::kind).toList()));
    page.ifPresent(written -> System.out.println(Row.exact("report", written)));
    if (run.lacksCause()) {
      String none = run.quotesError() ? "" : "We found no cause for the missing replies. ";
      System.out.println(
          new Row("next", none + (run.endedInInit() ? SLOW_START : "") + WATCH) + "\n  " + test);
    }
    Verdict targets = withTargets(run).map(Outcome::targetsVerdict).orElse(run.targetsVerdict());
    System.out.println(luck(run).map(Lines::wrapped).orElse(paint.lastLine(verdict, targets)));
  }

  /** Says why the workbench would fail a run that Maelstrom passed; empty if it would not. */
  private static Optional<String> luck(AnalyzedRun run) {
    return run.objection()
        .map(it -> run.judgement(Optional.empty()).decisive().orElse(it))
        .map(it -> LUCK.formatted(RepeatCommand.launcher(), it.kind()));
  }

  /**
   * Fills a list with the operations, and returns when the final reads began. A test of the real
   * Maelstrom that came to no operation has only a log, and one of ours has only results.
   */
  private long readHistory(List<Operation> history) {
    try {
      return MaelstromStore.hasOnlyLog(file)
          ? Long.MAX_VALUE
          : HistoryReader.read(file, history::add);
    } catch (MalformedHistoryException e) {
      if (history.isEmpty()
          && StoredResults.beside(HistoryReader.file(file), CheckResult.of(history)).isPresent()) {
        return Long.MAX_VALUE;
      }
      Optional<Path> other = history.isEmpty() ? HistoryReader.beside(file) : Optional.empty();
      throw new UsageException(
          other
              .map(path -> file + " is not a history file. That test's history is in " + path)
              .orElse(e.getMessage()));
    } catch (IOException e) {
      String without = Files.isDirectory(file) ? " without a history.jsonl or history.edn" : "";
      throw new UsageException(
          file + " can't be read: " + FileError.whyUnreadable(file, e) + without);
    }
  }
}
