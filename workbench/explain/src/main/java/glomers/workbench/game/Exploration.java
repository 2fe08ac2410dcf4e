package glomers.workbench.game;

import glomers.common.node.NodeProgram;
import glomers.workbench.scenario.Topology;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Plays all short games against a program, the shortest first, until one is won. Every run has the
 * same result. Not thread-safe.
 *
 * <pre>{@code
 * ExplorationResult explored = Exploration.of(MyProgram::new).nodes(3).values(2).cuts(1).run();
 * assertThat(explored.verdict()).isEqualTo(Verdict.VALID);
 * }</pre>
 */
public final class Exploration {
  private final Supplier<NodeProgram> program;
  private List<String> args = List.of();
  private int nodes = Rules.FREE.nodes();
  private Topology topology = Rules.FREE.topology();
  private int maxMoves = Bound.DEFAULT.maxMoves();
  private int values = Bound.DEFAULT.values();
  private int cuts = Bound.DEFAULT.cuts();
  private int timers = Bound.DEFAULT.timers();
  private boolean hasCrashes = Bound.DEFAULT.hasCrashes();
  private long maxStates = Bound.DEFAULT.maxStates();
  private Consumer<String> progress = text -> {};
  private Consumer<String> onException = text -> {};

  private Exploration(Supplier<NodeProgram> program) {
    this.program = program;
  }

  /**
   * Creates an exploration with {@link Bound#DEFAULT}.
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
    nodes = count;
    return this;
  }

  /** The neighbours in the nodes' {@code topology} message. */
  public Exploration topology(Topology neighbours) {
    topology = neighbours;
    return this;
  }

  /** The length of the longest games, without {@code end}. */
  public Exploration maxMoves(int count) {
    maxMoves = count;
    return this;
  }

  /** The most values in a game. Each can go to any node. */
  public Exploration values(int count) {
    values = count;
    return this;
  }

  /** The most cuts and drops in a game. */
  public Exploration cuts(int count) {
    cuts = count;
    return this;
  }

  /** The most waits in a game. */
  public Exploration timers(int count) {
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

  /**
   * Returns the rules of its games.
   *
   * @throws IllegalArgumentException if there are too many nodes, or too few
   */
  public Rules rules() {
    return Rules.free(nodes, topology);
  }

  /**
   * Returns which games it plays.
   *
   * @throws IllegalArgumentException if a limit is out of range
   */
  public Bound bound() {
    return new Bound(maxMoves, values, cuts, timers, hasCrashes, maxStates);
  }

  /**
   * Plays until a game is won, or none is left.
   *
   * @throws IllegalArgumentException if a limit is out of range
   * @throws IllegalStateException if the thread is interrupted, and stays so
   */
  public ExplorationResult run() {
    try {
      return new Search(new Setup(program, args, rules()), bound(), progress, onException).run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
