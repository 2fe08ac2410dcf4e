package glomers.workbench.learn.steps;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.file.ScenarioFile;
import glomers.workbench.values.LateValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Advice about a mistake that appears only in an edge case beyond the challenge's requirements. It
 * does not affect the verdict. Immutable.
 *
 * @param message what is unusual about the run, and what happened in it
 * @param command the command that repeats the run
 */
public record Remark(String message, String command) {
  /** About twice what the most expensive of our solutions needs. */
  private static final long MAX_EVENTS = 100_000;

  /**
   * A lenient judge, because an edge case's heavy load can cause harmless findings. It reports only
   * lost values, values that nobody broadcast, and errors raised by the program.
   */
  static final StepJudge JUDGE =
      new StepJudge(
          EnumSet.complementOf(
              EnumSet.of(
                  FindingKind.NOT_EVERYWHERE,
                  FindingKind.FORGOTTEN_VALUE,
                  FindingKind.UNEXPECTED_VALUE,
                  FindingKind.EXCEPTION,
                  FindingKind.PROGRAM_FAILED,
                  FindingKind.NOT_STARTABLE)),
          Map.of());

  /**
   * Simulates the edge cases that go beyond a challenge, and stops at the first failure.
   *
   * @param directory where the failing scenario is written
   * @return a remark on the failure; empty if all edge cases pass, or if the nodes are processes
   */
  public static Optional<Remark> findBeyond(Challenge challenge, Subject subject, Path directory)
      throws IOException, InterruptedException {

    for (EdgeCase edge : Edges.beyond(challenge.solved())) {
      Optional<String> got = findFailure(subject, edge);
      if (got.isPresent()) {
        Path file = Files.createDirectories(directory).resolve("remark.json");
        new ScenarioFile(Optional.empty(), List.of(), edge.scenario()).write(file);
        String message = "The program passes challenge %s, but fails an extra test with %s:\n%s";
        return Optional.of(
            new Remark(
                message.formatted(challenge.id(), edge.description(), got.get()),
                subject.command(file)));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> findFailure(Subject subject, EdgeCase edge)
      throws IOException, InterruptedException {
    Optional<Outcome> run = edge.simulate(subject, MAX_EVENTS);
    Optional<String> got =
        run.flatMap(JUDGE::against).map(found -> Got.of(found, run.get(), subject).text());
    return got.isEmpty() ? got : Optional.of(got.get() + firstLateValue(subject, run.get()));
  }

  /** Returns a further line that explains the run's first late value; empty if none is late. */
  private static String firstLateValue(Subject subject, Outcome outcome) throws IOException {
    return LateValues.find(subject.program(), outcome).entrySet().stream()
        .map(late -> "\nvalue " + late.getKey() + ": " + String.join(" ", late.getValue()))
        .findFirst()
        .orElse("");
  }
}
