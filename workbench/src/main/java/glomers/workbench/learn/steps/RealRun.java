package glomers.workbench.learn.steps;

import static java.util.stream.Collectors.toSet;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.Tee;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A run that judges a program whose nodes are processes. Immutable.
 *
 * @param until the type of the request that ends the run; empty if it goes on to the last reads
 */
public record RealRun(Scenario scenario, Optional<String> until, Set<Trait> traits) {

  private static final String TOO_BUSY =
      "Other programs keep the processors busy, so this may not be the program's fault: try again"
          + " when they are done. ";

  /** What a run has that others lack. */
  public enum Trait {
    /** It looks for values that go back to the node that they came from. */
    FINDS_ECHOES,
    /** Other runs would disturb it, or it them. */
    ALONE,
    /**
     * Clients are silent for ten seconds before the last reads, as in Maelstrom, also if no value
     * waits for anything.
     */
    SILENT,
    /** Requests come in lines that are too long to be read at once. */
    LONG_LINES
  }

  public RealRun {
    traits = Set.copyOf(traits);
  }

  /** A run that ends as soon as more waiting could change nothing. */
  public static RealRun of(Scenario scenario) {
    return new RealRun(scenario, Optional.empty(), Set.of());
  }

  /** A run of the first messages, which ends with a request of this type. */
  static RealRun until(String type, Scenario scenario) {
    return new RealRun(scenario, Optional.of(type), Set.of());
  }

  RealRun with(Trait trait) {
    return new RealRun(
        scenario, until, Stream.concat(traits.stream(), Stream.of(trait)).collect(toSet()));
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /**
   * Runs a program.
   *
   * @param directory an empty one, for the messages and the logs
   */
  public Ended start(Subject subject, Path directory) throws IOException, InterruptedException {
    CounterexampleFiles files = new CounterexampleFiles(directory);
    long begin = System.nanoTime();
    EchoDetector echoes = new EchoDetector(Scenarios.ECHO_VALUES);
    PeerLoop peers = new PeerLoop();
    CounterexampleFiles.Ran ran = files.run(subject, this, Tee.of(echoes, peers));
    Optional<Finding> echo = has(Trait.FINDS_ECHOES) ? echoes.finding() : Optional.empty();
    return new Ended(
        this,
        ran,
        echo,
        scenario.nodeCount() > 2 ? peers.words() : Optional.empty(),
        directory,
        System.nanoTime() - begin,
        false);
  }

  /**
   * A run that has ended.
   *
   * @param cause what its messages show of the cause, if it fails
   * @param directory has its messages and its logs
   * @param isInDoubt whether the machine was so busy that what was late says nothing
   */
  public record Ended(
      RealRun run,
      CounterexampleFiles.Ran ran,
      Optional<Finding> echo,
      Optional<String> cause,
      Path directory,
      long nanos,
      boolean isInDoubt) {

    /** What speaks against the program; empty if nothing does. */
    public Optional<Finding> against(StepJudge judge) {
      return judge.against(ran.outcome());
    }

    /** Habits of the program that only cost messages. */
    public List<Finding> remarks(StepJudge judge) {
      return Stream.concat(judge.remarks(ran.outcome()).stream(), echo.stream()).toList();
    }

    /**
     * Whether each message was delivered, and each answer came, without much delay. An answer that
     * never came says nothing about the machine, if others came at once.
     */
    public boolean isPrompt() {
      Outcome outcome = ran.outcome();
      // After a crash, nodes start when the machine may be busier than at the answers before.
      boolean startsLate =
          outcome.findings().stream()
              .anyMatch(
                  finding ->
                      finding.is(FindingKind.NO_INIT_OK) || finding.is(FindingKind.NO_TOPOLOGY_OK));
      return !startsLate
          && outcome.lateness().quantileMillis(1) <= Timeouts.PROMPT_MILLIS
          && slowestAnswerMillis(outcome.history()) <= Timeouts.PROMPT_MILLIS;
    }

    private static long slowestAnswerMillis(List<Operation> history) {
      Map<Integer, Long> began = new LinkedHashMap<>(); // by process
      OptionalLong slowest = OptionalLong.empty();
      for (Operation operation : history) {
        if (operation.byClient() && operation.type() == Operation.Type.INVOKE) {
          began.put(operation.process(), operation.time());
        } else if (operation.byClient()
            && !operation.error().equals(Optional.of(Operation.NO_ANSWER))) {
          long nanos = operation.time() - began.get(operation.process());
          slowest = OptionalLong.of(Math.max(slowest.orElse(0), nanos));
        }
      }
      return TimeUnit.NANOSECONDS.toMillis(slowest.orElse(Long.MAX_VALUE)); // none: not known
    }

    public Ended beyondDoubt() {
      return new Ended(run, ran, echo, cause, directory, nanos, false);
    }

    public Ended inDoubt() {
      return new Ended(run, ran, echo, cause, directory, nanos, true);
    }

    /**
     * Why a run says nothing about the program; empty if it does say something.
     *
     * @param against what speaks against the program
     */
    public Optional<String> doubt(Optional<Finding> against) {
      if (against.isPresent() && !against.get().has(FindingKind.Trait.DEPENDS_ON_TIME)) {
        return Optional.empty();
      }
      return StepJudge.doubt(ran.outcome())
          .or(
              () ->
                  against
                      .filter(finding -> isInDoubt)
                      .map(finding -> TOO_BUSY + finding.message()));
    }
  }
}
