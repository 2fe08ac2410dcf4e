package glomers.workbench.scenario;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The kinds of faults that a nemesis can inject, except {@linkplain CrashKind crashes}. The nemesis
 * is the part of a test that injects faults. {@link #toString} is the name on the command line. To
 * add one: its constant here, and its effect in {@link Fault#effect}.
 */
public enum FaultKind implements Fault.Kind {
  /** The network is partitioned, in one of Maelstrom's four shapes. */
  PARTITION("amber", Target.LINKS, (kind, nodes, random) -> partition(nodes, random)),
  /**
   * Links are cut in one direction only: a node receives nothing from another that still receives
   * its messages.
   */
  ONE_WAY("orange", Target.LINKS, FaultKind::oneWay),
  /** A share of the messages between nodes is lost. */
  LOSS("purple", Target.SHARE, FaultKind::share),
  /** A share of the messages between nodes arrives twice. */
  DUPLICATE("sky", Target.SHARE, FaultKind::share),
  /** A share of the messages between nodes is overtaken by the next message on the same link. */
  REORDER("olive", Target.SHARE, FaultKind::share),
  /** Messages between nodes take ten times as long, or 100 ms if the latency is 0. */
  SLOW("gray", Target.ALL, (kind, nodes, random) -> Fault.slow()),
  /** Some nodes are paused: a process gets SIGSTOP, and later SIGCONT. */
  PAUSE("green", Target.NODES, FaultKind::pause);

  /** The range of the share of messages that are affected, in percent. */
  private static final int MIN_PERCENT = 10;

  private static final int MAX_PERCENT = 50;

  /** The number of possible seeds. They are short, so that a person can type them. */
  private static final int SEEDS = 1_000_000;

  private final String colour;
  private final Target target;
  private final Drawing drawing;

  FaultKind(String colour, Target target, Drawing drawing) {
    this.colour = colour;
    this.target = target;
    this.drawing = drawing;
  }

  /** What faults of a kind affect. */
  public enum Target {
    /** Some links. */
    LINKS,
    /** Some nodes. */
    NODES,
    /** A share of the messages between nodes. */
    SHARE,
    /** All messages between nodes. */
    ALL
  }

  private interface Drawing {
    Fault draw(FaultKind kind, List<String> nodes, RandomGenerator random);
  }

  @Override
  public Fault draw(List<String> nodes, RandomGenerator random) {
    return drawing.draw(this, nodes, random);
  }

  @Override
  public Target target() {
    return target;
  }

  @Override
  public String colour() {
    return colour;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static Fault partition(List<String> nodes, RandomGenerator random) {
    PartitionShape shape;
    List<Link> cuts;
    do { // in a small cluster, some shapes cut no links
      shape = PartitionShape.values()[random.nextInt(PartitionShape.values().length)];
      cuts = shape.cuts(nodes, random);
    } while (cuts.isEmpty() && nodes.size() > 1);
    return PartitionShape.partition(shape.toString(), nodes, cuts);
  }

  private static Fault oneWay(FaultKind kind, List<String> nodes, RandomGenerator random) {
    List<String> shuffled = PartitionShape.shuffled(nodes, random);
    int receiving = nodes.size() == 1 ? 0 : 1 + random.nextInt(nodes.size() - 1);
    List<String> senders = shuffled.subList(receiving, nodes.size()).stream().sorted().toList();
    List<String> receivers = shuffled.subList(0, receiving).stream().sorted().toList();
    Set<Link> cuts = new LinkedHashSet<>();
    receivers.forEach(to -> senders.forEach(from -> cuts.add(new Link(from, to))));
    String detail = String.join(" ", receivers) + " can't hear " + String.join(" ", senders);
    return Fault.cut(kind, detail, cuts);
  }

  private static Fault share(FaultKind kind, List<String> nodes, RandomGenerator random) {
    int percent = MIN_PERCENT + random.nextInt(MAX_PERCENT - MIN_PERCENT + 1);
    return Fault.sampled(kind, percent, random.nextInt(SEEDS));
  }

  private static Fault pause(FaultKind kind, List<String> nodes, RandomGenerator random) {
    return Fault.pause(some(nodes, random));
  }

  /** Some nodes, at most half of them. */
  static List<String> some(List<String> nodes, RandomGenerator random) {
    int most = Math.max(1, nodes.size() / 2);
    List<String> shuffled = PartitionShape.shuffled(nodes, random);
    return shuffled.subList(0, 1 + random.nextInt(most)).stream().sorted().toList();
  }
}
