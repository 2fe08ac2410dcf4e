package glomers.workbench.scenario;

import glomers.workbench.text.Series;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The parts of Gossip Glomers challenge 3, and one challenge of the workbook's own, with the
 * settings that programs are tested with.
 */
public enum Challenge {
  /**
   * The settings if no challenge is given: Maelstrom's defaults, except for its time limit of 60 s.
   */
  NONE("", "", scenario -> scenario.nodes(5).seconds(10).rate(5)),
  C3A(
      "3a",
      "one node, which keeps the values that clients send and returns them all.",
      scenario -> scenario.nodes(1).seconds(20).rate(10)),
  C3B(
      "3b",
      "several nodes. A value that a client sends to one node must reach all of them, and soon.",
      scenario -> scenario.nodes(5).seconds(20).rate(10)),
  C3C(
      "3c",
      "several nodes on a network that loses messages for seconds at a time. Once the network heals, every"
          + " value must still reach all nodes.",
      scenario -> scenario.nodes(5).seconds(20).rate(10).faults(FaultKind.PARTITION)),
  C3D(
      "3d",
      "25 nodes, whose messages take 100 ms. Send fewer than 30 messages per operation. Half of the"
          + " values must reach all nodes within 400 ms, and the rest within 600 ms. A partition must not lose any.",
      scenario -> scenario.nodes(25).seconds(20).rate(100).latency(100)),
  C3E(
      "3e",
      "25 nodes, whose messages take 100 ms. Send fewer than 20 messages per operation. Half of the"
          + " values must reach all nodes within 1 s, and the rest within 2 s. A partition must not lose any.",
      scenario -> scenario.nodes(25).seconds(20).rate(100).latency(100)),
  /** The workbook's own: 3c, with crashes. */
  CRASH(
      "crash",
      "the network is partitioned as in 3c, and nodes also crash and restart with empty memory. At"
          + " the end, every node must show every value that was acknowledged.",
      scenario ->
          scenario
              .nodes(5)
              .seconds(20)
              .rate(10)
              .nemesis(FaultKind.PARTITION, CrashKind.CRASH, CrashKind.BLACKOUT));

  /**
   * The challenge of a program that names none: {@code learn} runs its steps, and {@code compare}
   * judges the program by it. A new part does not change it.
   */
  public static final Challenge DEFAULT = C3C;

  private final String id;
  private final String task;
  private final Consumer<ScenarioBuilder> settings;

  Challenge(String id, String task, Consumer<ScenarioBuilder> settings) {
    this.id = id;
    this.task = task;
    this.settings = settings;
  }

  /** The challenge with this name, such as {@code 3a}. */
  public static Optional<Challenge> of(String id) {
    return all().filter(challenge -> challenge.id.equals(id)).findFirst();
  }

  /** The ids of all challenges, in order. */
  public static List<String> ids() {
    return all().map(Challenge::id).toList();
  }

  /** Some challenges in words, such as {@code 3a, 3b or 3c}. */
  public static String anyOf(Stream<Challenge> some) {
    return Series.of(some.map(Challenge::id).toList(), "or");
  }

  static Stream<Challenge> all() {
    return Arrays.stream(values()).skip(1);
  }

  /** The challenges that a learner can make a project for, in order. */
  public static List<Challenge> withTask() {
    return all().toList();
  }

  /** Whether it is the workbook's own, and not one of Gossip Glomers. */
  public boolean isOwn() {
    return this == CRASH;
  }

  /** This challenge without its targets: 3c for 3d and 3e. */
  public Challenge solved() {
    return targets().isPresent() ? C3C : this;
  }

  /** The challenges that can come next, in the order of the chapters. Neither needs the other. */
  public List<Challenge> next() {
    Stream<Challenge> usual = this == CRASH ? Stream.of(C3D) : all().skip(ordinal()).limit(1);
    return Stream.concat(Stream.of(CRASH).filter(own -> this == C3C), usual).toList();
  }

  /** Whether a solution to this challenge must be valid in a scenario. */
  public boolean covers(Scenario scenario) {
    Challenge healthy = scenario.nodeCount() == 1 ? C3A : C3B;
    return compareTo(scenario.hasCrashes() ? CRASH : scenario.faults().isEmpty() ? healthy : C3C)
        >= 0;
  }

  /** The performance targets of the challenge; empty if it has none. */
  public Optional<Targets> targets() {
    return switch (this) {
      case C3D -> Optional.of(new Targets(30, 400, 600));
      case C3E -> Optional.of(new Targets(20, 1000, 2000));
      default -> Optional.empty();
    };
  }

  /** The challenge that has exactly these targets. */
  public static Optional<Challenge> withTargets(Targets targets) {
    return all().filter(challenge -> challenge.targets().equals(Optional.of(targets))).findFirst();
  }

  /** Its name on the command line. */
  public String id() {
    return id;
  }

  /** What a program must do, in words. */
  public String task() {
    return task;
  }

  /** Gives a scenario the settings of the challenge. */
  void apply(ScenarioBuilder scenario) {
    settings.accept(scenario.latency(0).faults());
  }
}
