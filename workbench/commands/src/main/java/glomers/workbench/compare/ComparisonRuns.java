package glomers.workbench.compare;

import glomers.common.node.NodeProgram;
import glomers.workbench.compare.ComparisonTable.Row;
import glomers.workbench.console.LiveLogs;
import glomers.workbench.console.Output;
import glomers.workbench.console.ProcessTest;
import glomers.workbench.console.Programs;
import glomers.workbench.console.StopSignal;
import glomers.workbench.console.StoreDirectory;
import glomers.workbench.console.StoredRun;
import glomers.workbench.console.UserException;
import glomers.workbench.finding.Phrases;
import glomers.workbench.journal.RetransmissionCounter;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.Judgement;
import glomers.workbench.report.Results;
import glomers.workbench.report.Speed;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Overtime;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.values.Explanation;
import glomers.workbench.values.LateValues;
import glomers.workbench.values.Recording;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs of every program in every scenario, in virtual time or as real processes. Immutable.
 *
 * @param real whether programs run as processes
 */
record ComparisonRuns(List<Entry> entries, boolean real) {

  /**
   * One cell: a program in a scenario.
   *
   * @param settings the name of the scenario
   * @param command repeats it
   * @param counts whether it decides the exit status
   */
  record Entry(
      String settings, ComparedProgram program, Scenario scenario, String command, boolean counts) {
    SystemUnderTest system() {
      return program.system();
    }
  }

  /**
   * Runs all entries. Only simulations of our own programs run in parallel, because another program
   * may fill the heap that they share.
   */
  List<ComparedRun> run(Output output, StopSignal stop) throws UserException, InterruptedException {
    if (real) {
      output.say(estimate());
    } else if (entries.stream().allMatch(entry -> entry.program.isOurs())) {
      return entries.parallelStream().map(entry -> simulate(entry, output)).toList();
    }
    List<ComparedRun> runs = new ArrayList<>();
    for (Entry entry : entries) {
      if (!real) {
        runs.add(simulate(entry, output));
      } else if (!stop.isRequested()) {
        String command = RepeatCommand.of("test", entry.system(), entry.scenario);
        ProcessTest test = new ProcessTest(entry.system(), output, LiveLogs.NONE, stop);
        StoredRun stored = test.run(entry.scenario, command, new Speed.Meter());
        runs.add(compared(entry, stored.recording(), stored.explanations()));
      }
    }
    return runs;
  }

  private String estimate() {
    long seconds = entries.stream().mapToLong(entry -> ProcessTest.seconds(entry.scenario)).sum();
    return "Running %s in real time, one at a time. This takes about %s."
        .formatted(
            Phrases.count(entries.size(), "test"),
            Phrases.count(Math.max(1, Math.round(seconds / 60.0)), "minute"));
  }

  private static ComparedRun simulate(Entry entry, Output output) {
    Supplier<NodeProgram> node = Programs.inProcess(entry.system());
    Recording.Run<RuntimeException> run =
        journal ->
            Simulation.run(entry.scenario, node, entry.system().args(), operation -> {}, journal);
    try {
      if (!output.wantsPage()) {
        RetransmissionCounter messages = new RetransmissionCounter();
        Outcome outcome = run.with(messages);
        return compared(entry, outcome, messages, Optional.empty(), explain(entry, outcome, run));
      }
      Path file = StoreDirectory.temporaryFile();
      Recording recording = Recording.of(file, ComparedRun.MAX_MESSAGES, run);
      return compared(entry, recording, explain(entry, recording.outcome(), run));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Explains a run's missing values. It repeats the run, because that needs all its messages. */
  private static List<Explanation> explain(
      Entry entry, Outcome outcome, Recording.Run<RuntimeException> run) throws IOException {
    if (!Judgement.of(outcome).isForValues()) {
      return List.of();
    }
    Recording whole = Recording.of(StoreDirectory.temporaryFile(), run);
    whole.findLateValues(entry.system());
    return whole.explanations();
  }

  private static ComparedRun compared(Entry entry, Recording run, List<Explanation> explained) {
    return compared(entry, run.outcome(), run.messages(), Optional.of(run.journal()), explained);
  }

  private static ComparedRun compared(
      Entry entry,
      Outcome outcome,
      RetransmissionCounter messages,
      Optional<Path> journal,
      List<Explanation> explained) {
    boolean mayLackOnlyTime =
        entry.settings.equals(Challenge.C3D.id())
            && outcome.failsOnlyByFinalReads()
            && (!outcome.isSimulated()
                || LateValues.mayAllArrive(entry.system(), outcome.scenario(), Overtime.AMPLE));
    Row row =
        new Row(
            entry.settings,
            entry.system().label(),
            outcome,
            messages.counts(),
            mayLackOnlyTime,
            explained.stream().findFirst().map(Explanation::cause).orElse(""));
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("challenge", entry.settings);
    map.put("node", entry.system().label());
    map.put("retries", row.retries().retries());
    map.put("retries-complete?", row.retries().complete());
    map.put("why", ComparisonTable.why(row));
    map.put("results", Results.of(outcome, List.of(), entry.command));
    return new ComparedRun(row, map, journal);
  }
}
