package glomers.workbench.game;

import static glomers.workbench.finding.Phrases.count;
import static glomers.workbench.scenario.Arguments.require;

import glomers.common.node.NodeProgram;
import glomers.workbench.scenario.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Plays all short games against a program, the shortest first, until one is won. Every run has the
 * same result. A limit that is out of range causes an {@link IllegalArgumentException}, with a
 * message for the user. Not thread-safe.
 *
 * <pre>{@code
 * ExplorationResult explored = Exploration.of(MyProgram::new).nodes(3).values(2).cuts(1).run();
 * assertThat(explored.verdict()).isEqualTo(Verdict.VALID);
 * }</pre>
 */
public final class Exploration {
  private final Supplier<NodeProgram> program;
  private List<String> args = List.of();
  private Rules rules = Rules.FREE;
  // All limits are counts, so they mean the same on every machine.
  int maxMoves = 5;
  int values = 3;
  int cuts = Rules.MAX_MOVES;
  int timers = Rules.MAX_MOVES;
  boolean hasCrashes;
  long maxStates = 5_000_000;
  Consumer<String> progress = text -> {};
  Consumer<String> onException = text -> {};

  private Exploration(Supplier<NodeProgram> program) {
    this.program = program;
  }

  /**
   * Creates an exploration of the games of up to five moves, with three values and no crashes.
   *
   * @param program makes the program of one node, on any thread; its behaviour must depend only on
   *     its {@link glomers.common.node.Node}
   */
  public static Exploration of(Supplier<NodeProgram> program) {
    return new Exploration(program);
  }

  /** The program's arguments. */
  public Exploration args(List<String> words) {
    args = List.copyOf(words);
    return this;
  }

  /** The size of the cluster, at most three. */
  public Exploration nodes(int count) {
    rules = Rules.free(count, rules.topology());
    return this;
  }

  /** The neighbours in the nodes' {@code topology} message. */
  public Exploration topology(Topology neighbours) {
    rules = Rules.free(rules.nodes(), neighbours);
    return this;
  }

  /** The length of the longest games, without {@code end}. */
  public Exploration maxMoves(int count) {
    require(
        count >= 1 && count <= Rules.MAX_MOVES, "--max-moves must be from 1 to " + Rules.MAX_MOVES);
    maxMoves = count;
    return this;
  }

  /** The most values in a game. Each can go to any node. */
  public Exploration values(int count) {
    require(count >= 1, "--values must be at least 1");
    values = Math.min(count, Clients.VALUES.size());
    return this;
  }

  /** The most cuts and drops in a game. */
  public Exploration cuts(int count) {
    require(count >= 0, "--cuts must be at least 0");
    cuts = count;
    return this;
  }

  /** The most waits in a game. */
  public Exploration timers(int count) {
    require(count >= 0, "--timers must be at least 0");
    timers = count;
    return this;
  }

  /** Whether nodes may crash. */
  public Exploration crashes(boolean may) {
    hasCrashes = may;
    return this;
  }

  /** The number of different states beyond which the search gives up. */
  public Exploration maxStates(long count) {
    require(count >= 1, "--max-states must be at least 1");
    maxStates = count;
    return this;
  }

  /** Is told how far the search has come, on the thread that runs it. */
  public Exploration onProgress(Consumer<String> listener) {
    progress = listener;
    return this;
  }

  /** Is told at once of the first exception in a game without any fault or wait. */
  public Exploration onException(Consumer<String> listener) {
    onException = listener;
    return this;
  }

  /** Returns the rules of its games. */
  public Rules rules() {
    return rules;
  }

  /** Says which games it plays, in words that begin with "all games". */
  @Override
  public String toString() {
    List<String> limits = new ArrayList<>(List.of("at most " + count(values, "value")));
    if (cuts < maxMoves) {
      limits.add(atMost(cuts, cuts == 1 ? "cut or drop" : "cuts or drops"));
    }
    if (timers < maxMoves) {
      limits.add(atMost(timers, timers == 1 ? "wait" : "waits"));
    }
    return "all games of up to %s on %s, with %s, and %s"
        .formatted(
            count(maxMoves, "move"),
            count(rules.nodes(), "node"),
            String.join(", ", limits),
            hasCrashes ? "with crashes" : "without crashes");
  }

  private static String atMost(int count, String things) {
    return (count == 0 ? "no " : "at most " + count + " ") + things;
  }

  /**
   * Plays until a game is won, or none is left.
   *
   * @throws IllegalStateException if the thread is interrupted, and stays so
   */
  public ExplorationResult run() {
    try {
      return new Search(new Setup(program, args, rules), this).run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
