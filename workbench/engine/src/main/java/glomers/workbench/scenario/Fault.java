package glomers.workbench.scenario;

import static glomers.workbench.scenario.Arguments.require;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fault: what it does for as long as it is in force. The description is complete, so the same
 * fault can be injected again. Immutable. The class is long because it has all that differs between
 * the kinds.
 *
 * @param shape the name of a partition's shape, if {@code extent} lists its sides; otherwise empty
 * @param extent describes what the fault affects
 * @param links the links that are cut: every message on them is lost
 * @param nodes the nodes that are paused, or that crash
 * @param percent the share of the messages between nodes that are affected
 * @param seed decides which messages
 * @param atOutput if not 0, the first node crashes in the middle of a handler; see {@link #stop}
 */
public record Fault(
    Kind kind,
    String shape,
    String extent,
    Set<Link> links,
    List<String> nodes,
    int percent,
    long seed,
    int atOutput) {
  private static final int ALL = 100;
  private static final int LINKS_SHOWN = 6;

  /** With more nodes, there are too many links to name them one by one. */
  private static final int FEW_NODES = 30;

  private static final int SLOW_FACTOR = 10;
  private static final long SLOW_NANOS_WITHOUT_LATENCY = Scenario.millis(100);

  /** All that commands, files and pages need to know about a kind of faults. */
  public sealed interface Kind permits FaultKind, CrashKind {
    /** Draws a fault of this kind: which links, which share of messages, or which nodes. */
    Fault draw(List<String> nodes, RandomGenerator random);

    FaultKind.Target target();

    /** Its colour on a page, by its name in the style sheet. */
    String colour();

    /** Whether nodes crash when it begins, and are started again when it ends. */
    default boolean crashes() {
      return false;
    }

    /** What it affects, in a word. */
    default String touches() {
      return target() == FaultKind.Target.NODES ? "node" : "message";
    }

    /** All kinds, in the order of the help. */
    static List<Kind> all() {
      return Stream.<Kind[]>of(FaultKind.values(), CrashKind.values())
          .flatMap(Arrays::stream)
          .toList();
    }

    /** All names, for error messages. */
    static String names() {
      return all().stream().map(Kind::toString).collect(Collectors.joining(", "));
    }
  }

  public Fault {
    SortedSet<Link> sorted =
        new TreeSet<>(Comparator.comparing(Link::from).thenComparing(Link::to));
    sorted.addAll(links);
    links = Collections.unmodifiableSet(sorted);
    nodes = List.copyOf(nodes);
    require(
        kind.target() != FaultKind.Target.SHARE || percent >= 1 && percent <= ALL,
        "percent must be from 1 to 100, but is " + percent);
    require(
        kind.target() != FaultKind.Target.NODES || !nodes.isEmpty(),
        "a " + kind + " fault must list at least one node");
  }

  /** A description for people. */
  public String detail() {
    return shape.isEmpty() ? extent : shape + ": " + extent;
  }

  Fault withShape(String name) {
    return new Fault(kind, name, extent, links, nodes, percent, seed, atOutput);
  }

  /** Whether it may deliver a message twice. */
  public boolean duplicates() {
    return kind == FaultKind.DUPLICATE;
  }

  /** Some links are cut. There are none if the cluster has only one node. */
  public static Fault cut(Kind kind, String detail, Collection<Link> links) {
    return new Fault(kind, "", detail, new LinkedHashSet<>(links), List.of(), 0, 0, 0);
  }

  /** A cut whose description lists its links, or its two sides if it has many links. */
  public static Fault cut(Kind kind, Collection<Link> links) {
    Set<Link> sorted = cut(kind, "", links).links;
    String some =
        sorted.stream().limit(LINKS_SHOWN).map(Link::toString).collect(Collectors.joining(", "));
    int more = sorted.size() - LINKS_SHOWN;
    String list = more > 0 ? some + " and " + more + " more" : some;
    return cut(kind, more > LINKS_SHOWN ? sides(sorted).orElse(list) : list, sorted);
  }

  /** Such as {@code n0 n1 | n2 n3}; empty unless these are all the links between two sides. */
  private static Optional<String> sides(Set<Link> links) {
    Link first = links.iterator().next();
    List<String> left = cutOffFrom(first.to(), links);
    List<String> right = cutOffFrom(first.from(), links);
    return links.equals(new LinkedHashSet<>(Link.between(left, right)))
        ? Optional.of(String.join(" ", left) + " | " + String.join(" ", right))
        : Optional.empty();
  }

  private static List<String> cutOffFrom(String node, Set<Link> links) {
    return links.stream()
        .filter(link -> link.from().equals(node))
        .map(Link::to)
        .sorted(Comparator.comparingInt(String::length)) // n2 before n10
        .toList();
  }

  /** A random sample of the messages between nodes is affected. */
  public static Fault sampled(Kind kind, int percent, long seed) {
    return new Fault(
        kind, "", percent + "% of the messages", Set.of(), List.of(), percent, seed, 0);
  }

  /** Messages between nodes take ten times as long, or 100 ms if the latency is 0. */
  public static Fault slow() {
    return new Fault(FaultKind.SLOW, "", "tenfold", Set.of(), List.of(), 0, 0, 0);
  }

  /** Some nodes are paused. */
  public static Fault pause(List<String> nodes) {
    return stop(FaultKind.PAUSE, nodes, 0);
  }

  /**
   * Some nodes are paused; or they crash, and are started again when the fault ends.
   *
   * @param atOutput if not 0, they crash when a handler of the first node has come to this output:
   *     a message that is not sent any more, or a sync of the disk that ends halfway. Processes
   *     crash at once
   */
  public static Fault stop(Kind kind, List<String> nodes, int atOutput) {
    return new Fault(kind, "", String.join(" ", nodes), Set.of(), nodes, 0, 0, atOutput);
  }

  /** The nodes that it pauses. */
  public List<String> paused() {
    return kind.crashes() ? List.of() : nodes;
  }

  /** The nodes that crash. */
  public List<String> crashed() {
    return kind.crashes() ? nodes : List.of();
  }

  /** An effect on messages between nodes. Confined to the event-loop thread. */
  public interface Effect {
    /** Whether a message is lost that the receiving thread takes now. */
    default boolean stops(String src, String dest) {
      return false;
    }

    /** The latency of a message under this fault, in nanoseconds. */
    default long slowed(long latencyNanos) {
      return latencyNanos;
    }

    /** Whether the next message is delivered twice. */
    default boolean duplicates() {
      return false;
    }

    /** Whether the next message waits until a later one on its link has overtaken it. */
    default boolean reorders() {
      return false;
    }
  }

  /** A new effect. It draws from the fault's own seed, so equal faults have equal effects. */
  public Effect effect() {
    Map<String, Set<String>> sendersByReceiver = new LinkedHashMap<>();
    links.forEach(link ->
        sendersByReceiver
            .computeIfAbsent(link.to(), receiver -> new LinkedHashSet<>())
            .add(link.from()));
    RandomGenerator random = new SplittableRandom(seed);
    return new Effect() {
      @Override
      public boolean stops(String src, String dest) {
        return isHit(FaultKind.LOSS)
            || sendersByReceiver.getOrDefault(dest, Set.of()).contains(src);
      }

      @Override
      public long slowed(long latencyNanos) {
        return kind != FaultKind.SLOW
            ? latencyNanos
            : latencyNanos == 0 ? SLOW_NANOS_WITHOUT_LATENCY : latencyNanos * SLOW_FACTOR;
      }

      @Override
      public boolean duplicates() {
        return isHit(FaultKind.DUPLICATE);
      }

      @Override
      public boolean reorders() {
        return isHit(FaultKind.REORDER);
      }

      private boolean isHit(FaultKind by) {
        return kind == by && random.nextInt(ALL) < percent;
      }
    };
  }

  /** The faults on single links or nodes of which it consists; empty if it affects others. */
  public List<Fault> parts() {
    return Stream.concat(
            links.stream().map(link -> cut(kind, List.of(link))),
            nodes.stream().map(node -> stop(kind, List.of(node), atOutput)))
        .toList();
  }

  /** The fault that consists of some {@linkplain #parts parts}; empty if there is none. */
  public static Optional<Fault> of(List<Fault> parts) {
    List<Link> links = parts.stream().flatMap(part -> part.links.stream()).toList();
    List<String> nodes = parts.stream().flatMap(part -> part.nodes.stream()).toList();
    return parts.stream()
        .findFirst()
        .map(first ->
            links.isEmpty() ? stop(first.kind, nodes, first.atOutput) : cut(first.kind, links));
  }

  /** The fault among nodes with new names, by their old ones; empty if it affects none of them. */
  public Optional<Fault> renamed(Map<String, String> names) {
    List<Fault> left = new ArrayList<>();
    links.stream()
        .filter(link -> names.containsKey(link.from()) && names.containsKey(link.to()))
        .map(link -> new Link(names.get(link.from()), names.get(link.to())))
        .forEach(link -> left.add(cut(kind, List.of(link))));
    nodes.stream()
        .filter(names::containsKey)
        .forEach(node -> left.add(stop(kind, List.of(names.get(node)), atOutput)));
    return parts().isEmpty() ? Optional.of(this) : of(left);
  }

  /** Other faults that are simpler, the simplest first. */
  public List<Fault> simpler(List<String> cluster) {
    List<Fault> simpler = new ArrayList<>();
    if (kind == FaultKind.LOSS && cluster.size() <= FEW_NODES) {
      Stream<Link> all =
          cluster.stream().flatMap(from -> cluster.stream().map(to -> new Link(from, to)));
      simpler.add(cut(FaultKind.PARTITION, all.filter(it -> !it.from().equals(it.to())).toList()));
    }
    if (percent > 0) {
      simpler.addAll(List.of(sampled(kind, ALL, 0), sampled(kind, percent, 0)));
    }
    if (kind.crashes()) {
      simpler.addAll(
          List.of(stop(CrashKind.CRASH, nodes, 0), stop(CrashKind.CRASH, nodes, atOutput)));
      simpler.remove(this);
    }
    return simpler;
  }
}
