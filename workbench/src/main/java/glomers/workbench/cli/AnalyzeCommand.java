package glomers.workbench.cli;

import glomers.workbench.checker.CheckResult;
import glomers.workbench.checker.Reasons;
import glomers.workbench.checker.Verdict;
import glomers.workbench.explain.Explainer;
import glomers.workbench.explain.Explanation;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.history.Failures;
import glomers.workbench.history.HistoryReader;
import glomers.workbench.history.JepsenLog;
import glomers.workbench.history.MalformedHistoryException;
import glomers.workbench.history.Operation;
import glomers.workbench.page.HistoryPage;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.report.Results;
import glomers.workbench.report.Row;
import glomers.workbench.report.Store;
import glomers.workbench.report.VerdictText;
import glomers.workbench.text.FileError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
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
      "Judges a stored history again.",
      "A history does not say what the network did, so messages and faults are judged only when a"
          + " test runs."
    },
    customSynopsis = "glomers analyze HISTORY [--json] [--open]",
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./glomers analyze store/latest",
      "  ./glomers analyze ~/maelstrom/store/latest/history.edn --json"
    },
    sortOptions = false,
    mixinStandardHelpOptions = true)
final class AnalyzeCommand implements Callable<Integer> {
  @Spec private CommandSpec command;
  @ParentCommand private Glomers glomers;

  @Parameters(
      paramLabel = "HISTORY",
      description =
          "A history.jsonl from the store, a history.edn from the real Maelstrom, or the"
              + " directory of either.")
  private Path file;

  @Mixin private StoreFlags store;

  @Override
  public Integer call() throws UserException {
    if (!glomers.nodeArgs().isEmpty()) {
      throw bad("the words after -- are for a node, but analyze runs none");
    }
    if (hasOnlyLog()) {
      return showLog();
    }
    List<Operation> history = history();
    CheckResult checkResult = CheckResult.of(history);
    Verdict verdict = checkResult.verdict();
    List<Finding> reasons =
        new ArrayList<>(
            Reasons.of(history, checkResult, Failures.withoutCrashes(process -> "nodes")));
    Reasons.malformedReplies(history, checkResult.stats()).ifPresent(reasons::add);
    Optional<Finding> unfinished = Reasons.unfinished(history);
    if (unfinished.isPresent()) {
      verdict = verdict.and(Verdict.UNKNOWN);
      reasons.add(unfinished.get());
    }
    Reasons.silentEnd(history).ifPresent(reasons::add);
    Optional<String> failure = failure();
    if (failure.isPresent()) {
      verdict = verdict.and(Verdict.UNKNOWN);
      reasons.add(new Finding(FindingKind.UNFINISHED, failure.get()));
    }
    List<Explanation> explanations = Explainer.explain(history, checkResult.workload());
    Map<String, Object> results = Results.of(checkResult, reasons, explanations, again());
    results.put("valid?", verdict.toJson());
    Optional<Path> page = page(history, checkResult, results);
    if (store.json()) {
      System.out.println(Results.json(results));
    } else {
      Paint paint = Paint.stdout();
      System.out.print(
          paint.block(
              VerdictText.block(checkResult, reasons, explanations),
              verdict,
              reasons.stream().map(Finding::kind).toList()));
      page.ifPresent(written -> System.out.println(Row.exact("report", written)));
      System.out.println(paint.lastLine(verdict));
    }
    store.open(page);
    return VerdictText.exitStatus(verdict);
  }

  private boolean hasOnlyLog() {
    try {
      return JepsenLog.isAlone(file);
    } catch (IOException e) {
      return false; // why the history can't be read is said later
    }
  }

  /** Shows why a test of the real Maelstrom came to no operation. */
  private int showLog() {
    Optional<String> crash;
    try {
      crash = JepsenLog.crash(file);
    } catch (IOException | UncheckedIOException e) {
      throw bad("jepsen.log can't be read: " + e.getMessage());
    }
    Verdict verdict = crash.isPresent() ? Verdict.INVALID : Verdict.UNKNOWN;
    String text =
        crash
            .map(why -> "There is no history. jepsen.log says: " + why)
            .orElse("There is no history, and jepsen.log tells of no crash: the test was stopped");
    Finding reason = new Finding(FindingKind.UNFINISHED, text);
    if (store.json()) {
      CheckResult nothing = CheckResult.of(List.of());
      Map<String, Object> results = Results.of(nothing, List.of(reason), List.of(), again());
      results.put("valid?", verdict.toJson());
      System.out.println(Results.json(results));
    } else {
      Paint paint = Paint.stdout();
      System.out.print(paint.block(VerdictText.block(reason), verdict, List.of(reason.kind())));
      System.out.println(paint.lastLine(verdict));
    }
    return VerdictText.exitStatus(verdict);
  }

  private String again() {
    return RepeatCommand.launcher() + " analyze " + RepeatCommand.quoted(file.toString());
  }

  private Optional<Path> page(
      List<Operation> history, CheckResult checkResult, Map<String, Object> results)
      throws UserException {
    if (!store.wantsPage()) {
      return Optional.empty();
    }
    try {
      Store directory = Store.create(store.store(), "analyzed");
      directory.writeResults(results);
      HistoryPage.write(directory.report(), "the history " + file, history, checkResult, results);
      return Optional.of(directory.report());
    } catch (IOException e) {
      throw new UserException(e.getMessage() + " --no-report writes nothing.");
    }
  }

  private Optional<String> failure() {
    try {
      return JepsenLog.failure(file);
    } catch (IOException | UncheckedIOException e) {
      return Optional.empty(); // the history can be judged without it
    }
  }

  private List<Operation> history() {
    List<Operation> history = new ArrayList<>();
    try {
      HistoryReader.read(file, history::add);
    } catch (MalformedHistoryException e) {
      Optional<Path> other = history.isEmpty() ? HistoryReader.beside(file) : Optional.empty();
      throw bad(
          other
              .map(path -> file + " is not a history. The history of the same test is " + path)
              .orElse(e.getMessage()));
    } catch (IOException e) {
      throw bad(file + " can't be read: " + why(e));
    }
    return history;
  }

  private String why(IOException e) {
    return FileError.whyUnreadable(file, e)
        + (Files.isDirectory(file) ? " without a history.jsonl or history.edn" : "");
  }

  private ParameterException bad(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
