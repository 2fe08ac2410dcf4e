package glomers.workbench.simulate;

import glomers.common.node.NodeProgram;
import glomers.workbench.checker.Verdict;
import glomers.workbench.explain.Recording;
import glomers.workbench.explore.Bound;
import glomers.workbench.explore.Exploration;
import glomers.workbench.explore.ExplorationResult;
import glomers.workbench.page.CounterexamplePage;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.ExplorationText;
import glomers.workbench.report.Results;
import glomers.workbench.report.Row;
import glomers.workbench.report.Store;
import glomers.workbench.report.VerdictText;
import glomers.workbench.runner.Output;
import glomers.workbench.runner.Paint;
import glomers.workbench.runner.ProgressLine;
import glomers.workbench.runner.UsageException;
import glomers.workbench.text.Lines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** {@code glomers simulate --exhaustive}: runs every schedule of a small state space. */
public record ExhaustiveRun(SystemUnderTest system, Supplier<NodeProgram> node, Output output) {
  /**
   * Explores, prints the result, stores a counterexample, and returns the exit status.
   *
   * @throws IOException if it can't be stored
   */
  public int run(Exploration exploration) throws IOException {
    ExplorationResult explored;
    long begin = System.nanoTime();
    try {
      String title = system.title() + ": " + ExplorationText.bound(exploration.bound());
      output.say(Lines.wrapped(title));
      try (ProgressLine line = new ProgressLine(system.title() + " exhaustively:")) {
        explored = exploration.onProgress(states -> line.show(states + " states")).run();
        if (explored.verdict() == Verdict.INVALID && LoadedProgram.stopPooling(node)) {
          explored = exploration.run(); // pooled classes can be wrong
        }
      }
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
    double seconds = (System.nanoTime() - begin) / (double) TimeUnit.SECONDS.toNanos(1);
    String repeat = command(exploration.bound());
    Map<String, Object> results = ExplorationText.json(explored, repeat);
    Optional<Path> page = store(explored, results);
    if (output.json()) {
      System.out.println(Results.json(results));
    } else {
      Paint paint = Paint.stdout();
      System.out.print(paint.block(ExplorationText.block(explored), explored.verdict(), List.of()));
      System.out.println(new Row("took", String.format(Locale.ROOT, "%.1f s", seconds)));
      page.ifPresent(file -> System.out.println(Row.exact("report", file)));
      System.out.println(Row.repeating(repeat));
      System.out.println(paint.lastLine(explored.verdict()));
    }
    output.open(page);
    return VerdictText.exitStatus(explored.verdict());
  }

  /** Writes the page of a counterexample, if there is one. */
  private Optional<Path> store(ExplorationResult explored, Map<String, Object> results)
      throws IOException {
    if (explored.counterexample().isEmpty() || !output.wantsPage()) {
      return Optional.empty();
    }
    Store directory = Store.create(output.store().path(), "exhaustive-" + system.name());
    directory.writeResults(results);
    CounterexamplePage.write(
        directory.counterexample(),
        system.title() + ": " + ExplorationText.bound(explored.bound()),
        explored,
        Recording.of(directory.messages(), explored.counterexample().get().run()),
        results);
    directory.makeLatest();
    return Optional.of(directory.counterexample());
  }

  private String command(Bound bound) {
    List<String> flags = new ArrayList<>(List.of("--exhaustive"));
    add(flags, "--node-count", bound.nodes());
    add(flags, "--values", bound.values());
    add(flags, "--cuts", bound.cuts());
    add(flags, "--timers", bound.timers());
    if (bound.earlyTimers()) {
      flags.add("--early-timers");
    }
    if (bound.overtaking()) {
      flags.add("--overtaking");
    }
    add(flags, "--max-states", bound.maxStates());
    if (bound.topology() != Bound.DEFAULT.topology()) {
      add(flags, "--topology", bound.topology());
    }
    return RepeatCommand.of("simulate", system, flags);
  }

  private static void add(List<String> flags, String flag, Object value) {
    flags.addAll(List.of(flag, value.toString()));
  }
}
