package glomers.workbench.values;

import static glomers.workbench.values.TransmissionText.names;
import static glomers.workbench.values.TransmissionText.seconds;

import glomers.common.node.NodeProgram;
import glomers.workbench.journal.Journal;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Overtime;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.text.TemporaryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Tells late values from lost ones, by repeating a simulation with its last reads postponed. A
 * missing value is late if it then reaches every node while the clients are still silent.
 */
public final class LateValues {
  private LateValues() {}

  /**
   * Returns the sentences that explain each late value of a simulated run. Only the first few
   * missing values are examined, because no others are explained.
   */
  public static Map<Long, List<String>> find(SystemUnderTest system, Outcome outcome)
      throws IOException {
    FinalReads end = FinalReads.of(outcome);
    List<Long> missing = end.missing().stream().limit(Explainer.MOST).toList();
    if (!outcome.completed() || missing.isEmpty()) {
      return Map.of();
    }
    Supplier<NodeProgram> program = system.inProcess().orElseThrow();
    Recording.Run<RuntimeException> longer =
        journal ->
            Simulation.runWithOvertime(
                outcome.scenario(), program, system.args(), journal, Overtime.BRIEF);
    try {
      // Most missing values never arrive, so the first run saves the cost of recording messages.
      FinalReads later = FinalReads.of(longer.with(Journal.NONE));
      return missing.stream().anyMatch(later::isEverywhere)
          ? explain(missing, end, longer)
          : Map.of();
    } catch (OutOfMemoryError e) {
      return Map.of(); // the experiment must not affect the verdict
    }
  }

  /**
   * Whether more time may bring every missing value to every node. False only if a prolonged run
   * still lacks values, and delivered none of them in the second half of its overtime.
   */
  public static boolean mayAllArrive(SystemUnderTest system, Scenario scenario, Overtime overtime) {
    OptionalLong halfway = countGaps(system, scenario, overtime.halved());
    if (halfway.orElse(0) == 0) {
      return true;
    }
    return countGaps(system, scenario, overtime).orElse(0) < halfway.getAsLong();
  }

  /** Counts the values that each node lacks after an overtime; empty if the run was aborted. */
  private static OptionalLong countGaps(
      SystemUnderTest system, Scenario scenario, Overtime overtime) {
    Outcome outcome =
        Simulation.runWithOvertime(
            scenario, system.inProcess().orElseThrow(), system.args(), Journal.NONE, overtime);
    FinalReads end = FinalReads.of(outcome);
    return outcome.completed()
        ? OptionalLong.of(end.missing().stream().mapToLong(it -> end.lacking(it).size()).sum())
        : OptionalLong.empty();
  }

  private static Map<Long, List<String>> explain(
      List<Long> missing, FinalReads end, Recording.Run<RuntimeException> longer)
      throws IOException {
    Map<Long, List<String>> late = new LinkedHashMap<>();
    Path file = TemporaryFiles.add(Files.createTempFile("glomers-messages", ".jsonl"));
    try {
      Outcome outcome = Recording.of(file, longer).outcome();
      Optional<TracedRun> traced = TracedRun.of(outcome, file, Long.MAX_VALUE);
      if (traced.isPresent()) {
        for (long value : missing) {
          arrival(value, end, traced.get())
              .ifPresent(text -> late.put(value, sentences(text, end)));
        }
      }
      return late;
    } finally {
      TemporaryFiles.delete(file);
    }
  }

  /** Says when a value reaches the nodes that lacked it; empty if the value is not late. */
  private static Optional<String> arrival(long value, FinalReads end, TracedRun longer)
      throws IOException {
    List<String> lacking = end.lacking(value);
    if (lacking.isEmpty() || !longer.finalReads().isEverywhere(value)) {
      return Optional.empty();
    }
    long postponedReads = longer.finalReads().began();
    LongSummaryStatistics arrivals =
        lacking.stream()
            .mapToLong(node -> longer.possession().keptSince(node, value))
            .summaryStatistics();
    if (arrivals.getMin() >= end.began() && arrivals.getMax() < postponedReads) {
      String time = seconds(arrivals.getMax());
      String when =
          time.equals(seconds(end.began()))
              ? " a moment later"
              : (lacking.size() == 1 ? " at " : " by ") + time;
      return Optional.of("it would have reached " + names(lacking) + when);
    }
    // The messages don't show when it arrived, so rule out that the reads set it moving.
    return longer.lastArrival() < postponedReads
        ? Optional.of("it would have reached every node by " + seconds(postponedReads))
        : Optional.empty();
  }

  private static List<String> sentences(String arrival, FinalReads end) {
    return List.of(
        "The value is just late: given more time, " + arrival + ".",
        "But the test allows only ten seconds for recovery, so the final reads began at %s."
            .formatted(seconds(end.began())),
        "The usual cause is a wait that is too long: a growing backoff, a long timeout, a slow timer, or a slow link.");
  }
}
