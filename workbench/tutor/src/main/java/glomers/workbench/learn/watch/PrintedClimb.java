package glomers.workbench.learn.watch;

import glomers.workbench.finding.Phrases;
import glomers.workbench.learn.Attempt;
import glomers.workbench.learn.Climb;
import glomers.workbench.learn.DirectoryLock;
import glomers.workbench.learn.LadderText;
import glomers.workbench.learn.Source;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Remark;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.report.CostTable;
import glomers.workbench.report.Results;
import glomers.workbench.text.FileError;
import glomers.workbench.text.Lines;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Runs a climb (one pass over the steps), and prints each step's result, the first failure, and
 * what to do next. A web page shows the same information.
 */
public final class PrintedClimb implements Climb.Listener {
  /** How long a climb must have been running before the page counts its steps. */
  private static final long PROGRESS_DELAY_MILLIS = 2000;

  private final Source source;
  private final Ladder ladder;
  private final CounterexampleFiles files;
  private final Climb climb;
  private final LadderText text;
  private final NextAction next;
  private final Optional<Solution> solution;
  private final Costs costs;
  private final PrintStream out;
  private final LearnProgress progress;
  private final ClimbPage page;
  private final Path directory;
  // The most recently tested program; empty unless it passed all steps.
  private Optional<Subject> passed = Optional.empty();
  private StepReport lastStep; // of that program
  private Map<String, Object> json = Map.of();
  private boolean hasNamedLimits; // whether the limitations of --real have been printed
  private long startMillis;
  private int done; // the number of steps passed or skipped

  /**
   * Prepares to test a program, and loads the learner's saved progress.
   *
   * @param directory where counterexamples and the learner's progress are stored
   * @param next what to suggest when all steps pass
   * @param solution the workbook's solution, for comparison with the program
   */
  public PrintedClimb(
      Source source,
      Ladder ladder,
      Path directory,
      LadderText text,
      NextAction next,
      Optional<Solution> solution,
      PrintStream out) {
    this.source = source;
    this.ladder = ladder;
    this.text = text;
    this.next = next;
    this.solution = solution;
    this.out = out;
    this.directory = directory;
    costs = new Costs(ladder.challenge(), solution);
    progress = LearnProgress.in(directory);
    page = new ClimbPage(source, ladder, progress, directory);
    files = new CounterexampleFiles(directory);
    climb = new Climb(ladder, files);
  }

  /**
   * Builds the program, runs the steps once, and prints the results.
   *
   * @param sinceMillis the instant from which the elapsed time is measured, in epoch milliseconds
   * @param timeSuffix the text printed after the elapsed time, such as " after the save"
   * @return the reports of the steps that were reached; empty if the program could not be run
   */
  public Optional<List<StepReport>> run(long sinceMillis, String timeSuffix)
      throws IOException, InterruptedException {
    FileChannel lock = DirectoryLock.acquire(directory);
    try (lock) {
      return runLocked(sinceMillis, timeSuffix);
    } catch (IOException e) {
      if (!Thread.currentThread().isInterrupted()) { // otherwise a save or a stop has caused it
        showError(e);
      }
      throw e;
    }
  }

  private void showError(IOException error) {
    try {
      progress.climbed(0);
      page.showBroken(List.of("The workbench can't read or write a file", FileError.text(error)));
    } catch (IOException e) {
      error.addSuppressed(e);
    }
  }

  private Optional<List<StepReport>> runLocked(long sinceMillis, String timeSuffix)
      throws IOException, InterruptedException {
    passed = Optional.empty();
    out.println(text.title(source.title()));
    page.showProgress(0);
    Attempt attempt = attempt();
    if (attempt instanceof Attempt.Broken broken) {
      broken.lines().forEach(out::println);
      String reason = String.join("\n", broken.lines());
      json = LadderJson.of(source.name(), ladder, broken.status(), reason);
      progress.climbed(0);
      page.showBroken(broken.lines());
      return Optional.empty();
    }
    Subject subject = ((Attempt.Ready) attempt).subject();
    startMillis = System.currentTimeMillis();
    done = 0;
    if (subject.inProcess().isEmpty()) {
      out.println(
          Lines.wrapped(
              "Testing in real time. The steps run in parallel, but are listed in order."));
      if (!hasNamedLimits && subject.program().compiled().isPresent()) {
        hasNamedLimits = true;
        out.println(
            Lines.wrapped(
                "With --real, your code is not traced line by line or checked for races."));
      }
    }
    List<StepReport> reports = climb.run(subject, this);
    text.rest(reports).forEach(out::println);
    long millis = System.currentTimeMillis() - sinceMillis;
    out.printf(Locale.ROOT, "%s, %.2f s%s%n", text.bar(reports), millis / 1e3, timeSuffix);
    source.remark().map(Lines::wrapped).ifPresent(out::println);
    // The learner's best score may come from a longer challenge, so cap it at the number of steps.
    int best = Math.min(progress.best(), ladder.steps().size());
    int passedSteps = (int) reports.stream().filter(StepReport::passed).count();
    progress.climbed(passedSteps);
    if (isTop(reports)) {
      successLines(subject, reports.stream().anyMatch(StepReport::isSkipped)).forEach(out::println);
      lastStep = reports.getLast();
      page.showSolved(reports, nextCommands());
      source.solved();
      passed = Optional.of(subject);
    } else {
      if (passedSteps < best) {
        out.printf("An earlier attempt passed %s.%n", Phrases.count(best, "step"));
      }
      page.showStopped(reports, files.shown());
    }
    json = LadderJson.of(source, ladder, reports, millis);
    return Optional.of(reports);
  }

  /** If the latest climb passed all steps, measures and shows the costs, and says what is next. */
  void showCostsAndNext() throws IOException, InterruptedException {
    if (passed.isEmpty()) {
      return;
    }
    Optional<Costs.Table> table =
        lastStep.costs().isPresent()
            ? Optional.of(costs.ofSeeds(lastStep.costs().get()))
            : costs
                .runOnce(passed.get(), lastStep.measured())
                .map(run -> costs.ofOneRun(passed.get(), run));
    if (table.isPresent()) {
      table.get().lines().forEach(out::println);
      page.showCosts(table.get());
    }
    if (!nextCommands().isEmpty()) {
      out.println("What comes next:");
      nextCommands().forEach(command -> out.println("  " + command));
    }
  }

  private List<String> nextCommands() {
    return next.commands()
        .apply(lastStep.costs().map(it -> it.runs().size()).orElse((int) CostTable.SEEDS.size()));
  }

  /** If the latest climb passed all steps, adds the costs of one run without faults to its JSON. */
  void addCostsToJson() {
    passed
        .flatMap(it -> costs.runOnce(it, lastStep.measured()))
        .flatMap(Costs::json)
        .ifPresent(figures -> json.put("costs", figures));
  }

  /**
   * If the latest climb passed all steps, runs the edge cases that go beyond the challenge, and
   * reports the first failure as a remark.
   */
  void lookBeyond() throws IOException, InterruptedException {
    Optional<Remark> remark =
        passed.isPresent()
            ? Remark.findBeyond(ladder.challenge(), passed.get(), directory)
            : Optional.empty();
    if (remark.isPresent()) {
      text.remark(remark.get()).forEach(out::println);
      page.showRemark(remark.get());
      json.put("remark", remark.get());
    }
  }

  /** Returns the result of the latest climb as a JSON object. */
  String json() {
    return Results.json(json);
  }

  private Attempt attempt() throws IOException, InterruptedException {
    out.print(text.building());
    out.flush();
    Attempt attempt = source.attempt();
    eraseStatus();
    if (Thread.interrupted()) {
      throw new InterruptedException("the program was saved again");
    }
    return attempt;
  }

  @Override
  public void repeated(boolean fails) {
    double seconds = (System.currentTimeMillis() - startMillis) / 1e3;
    out.printf(
        Locale.ROOT,
        "Reran the test that did not pass last time. This time it %s (%.2f s). Running all steps:%n",
        fails ? "failed" : "passed",
        seconds);
  }

  @Override
  public void begins(Step step) {
    out.print(text.begins(step));
    out.flush();
  }

  @Override
  public void ended(StepReport report) throws IOException {
    out.println(text.eraseStatus() + text.step(report));
    if (!report.stops()) {
      done++;
      if (System.currentTimeMillis() - startMillis > PROGRESS_DELAY_MILLIS) {
        page.showProgress(done);
      }
    } else {
      text.task(report, source.file(), source.fileToEdit(report)).forEach(out::println);
    }
    text.explanation(report).forEach(out::println);
    if (report.result() instanceof StepResult.Failed) {
      text.debug(report, source).forEach(out::println);
      text.skip(report).forEach(out::println);
      out.println();
    }
  }

  private List<String> successLines(Subject subject, boolean isSkipping) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "All steps pass%s. Attempts so far: %s."
            .formatted(isSkipping ? " or are skipped" : "", progress.saves()));
    source.raceAdvice().map(Lines::wrapped).ifPresent(lines::add);
    if (ladder.missesSyncs() && subject.program().compiled().filter(Compiled::usesDisk).isEmpty()) {
      lines.add(
          Lines.wrapped(
              "If your program writes its own files, these steps can't detect a missing fsync. Such writes"
                  + " survive when a process is killed, but a power failure could lose them."));
    }
    return lines;
  }

  boolean isTop(List<StepReport> reports) {
    return reports.stream().filter(report -> !report.stops()).count() == ladder.steps().size();
  }

  /** Writes the page in its initial state, before the first climb, and returns its path. */
  public Path beginPage() throws IOException {
    return page.begin();
  }

  /** Tells a reader of this page that {@code learn} has stopped, if it did so during a climb. */
  public void endPage() {
    Thread.interrupted(); // after Ctrl-C, no file could be written
    try {
      page.showAbandoned();
    } catch (IOException e) {
      // The climb has already reported that this directory can't be written.
    }
  }

  /** Tells a reader of this page where {@code learn} goes on, if that has another page. */
  public void handOver(PrintedClimb next) throws IOException {
    if (!page().equals(next.page())) {
      page.showSuccessor(next.page);
    }
  }

  Path page() {
    return page.file();
  }

  Source source() {
    return source;
  }

  NextAction next() {
    return next;
  }

  Optional<Solution> solution() {
    return solution;
  }

  LearnProgress progress() {
    return progress;
  }

  PrintStream out() {
    return out;
  }

  /** Erases the line that says what is running, if the output is a terminal. */
  void eraseStatus() {
    out.print(text.eraseStatus());
  }

  /** Clears the screen if the output is a terminal. */
  void clear() {
    out.print(text.clearScreen());
  }
}
