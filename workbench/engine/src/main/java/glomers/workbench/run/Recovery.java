package glomers.workbench.run;

import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import glomers.workbench.network.Network;
import glomers.workbench.run.storm.RepeatIntervals;
import glomers.workbench.run.storm.Retransmissions;
import glomers.workbench.run.watch.Watcher;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The recovery: the time after all faults have ended, in which nodes may exchange missing values.
 * As in Maelstrom, it takes ten seconds, and nobody sends the nodes anything: a program that passes
 * values on only when a message arrives loses its last ones. In a step of {@code learn}, an {@link
 * EarlyEnd} can make it shorter.
 *
 * <p>Nodes are quiescent if they send each other no messages for the last 1.2 s, and for longer
 * than between two equal messages. Nodes that are never quiescent need not be wrong: gossip,
 * heartbeats and anti-entropy continue for ever, at a cost that does not depend on the number of
 * values. {@link Retransmissions} distinguishes them from endless retransmission.
 *
 * <p>Confined to the event-loop thread.
 */
public final class Recovery implements Watcher {
  /**
   * Nodes that send nothing for this long are quiescent. It is longer than a usual retry interval.
   */
  private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(1200);

  /**
   * In this share of the recovery, a message and its acknowledgement arrive, and a node that was
   * paused catches up.
   */
  private static final double NEEDLESS_AFTER = 0.6;

  private final EventLoop loop;
  private final Network network;
  private final long nanos;
  private final RepeatIntervals intervals;
  private final Consumer<Quiescence> whenDone;
  private final long begin;
  private final long sentAtBegin;
  private final Retransmissions retransmissions;
  private EventLoop.Event end;
  private Optional<Quiescence> quiescence = Optional.empty(); // once it is decided
  private boolean over;

  /**
   * A recovery that begins now.
   *
   * @param nanos the duration, in nanoseconds
   * @param intervals those between equal messages
   * @param whenDone receives the result at its end
   */
  Recovery(
      EventLoop loop,
      Network network,
      long nanos,
      RepeatIntervals intervals,
      Consumer<Quiescence> whenDone) {
    this.loop = loop;
    this.network = network;
    this.nanos = nanos;
    this.intervals = intervals;
    this.whenDone = whenDone;
    begin = loop.now();
    sentAtBegin = network.stats().servers().sent();
    retransmissions = retransmissions(nanos);
    end = loop.after(nanos, this::end);
  }

  /** The check for a recovery of this duration, in nanoseconds. */
  public static Retransmissions retransmissions(long nanos) {
    return new Retransmissions((long) (nanos * NEEDLESS_AFTER));
  }

  /**
   * Whether, and when, the nodes became quiescent. Immutable.
   *
   * @param quiet whether they sent no messages for long enough
   * @param undecided whether they were silent in the end, but for less time than they were between
   *     two equal messages
   * @param afterMillis the time from the beginning of the recovery to the last message between
   *     nodes, in milliseconds
   * @param rate messages between nodes per second, since the beginning of the recovery
   * @param repeated two different messages that one link repeated until the end, if there are any
   */
  public record Quiescence(
      boolean quiet,
      boolean undecided,
      long afterMillis,
      double rate,
      Optional<Retransmissions.Pair> repeated) {}

  @Override
  public void sentToNode(String node, Packet packet, SentMessage sent, long now) {
    if (quiescence.isEmpty()) {
      retransmissions.sent(packet, now);
    }
  }

  @Override
  public void delivering(Packet packet, long now) {
    retransmissions.arrived(packet, now);
  }

  boolean isOver() {
    return over;
  }

  /** Whether nodes that repeat messages would have done so by now. */
  boolean isQuiet() {
    return silence() >= Math.max(QUIET_NANOS, 2 * intervals.longestNanos());
  }

  /** The observer reads now. What nodes send from now on says nothing about their quiescence. */
  void observed() {
    loop.cancel(end);
    quiescence = Optional.of(decide());
    network.countNodes(false);
  }

  /** The reads of the observer changed nothing: all of the recovery follows, in silence. */
  void beginAgain() {
    end = loop.after(nanos, this::end);
  }

  /** Ends the recovery. */
  void end() {
    over = true;
    quiescence = quiescence.or(() -> Optional.of(decide()));
    network.countNodes(true);
    whenDone.accept(quiescence.get());
  }

  private long silence() {
    return Math.min(network.quietNanos(), loop.now() - begin);
  }

  private Quiescence decide() {
    long elapsed = Math.max(1, loop.now() - begin);
    long sent = network.stats().servers().sent() - sentAtBegin;
    return decide(nanos, elapsed, silence(), sent, intervals, retransmissions);
  }

  /**
   * Judges a recovery. Times are in nanoseconds.
   *
   * @param nanos its full duration
   * @param silence the time since its last message between nodes
   * @param sent the number of those messages
   */
  public static Quiescence decide(
      long nanos,
      long elapsed,
      long silence,
      long sent,
      RepeatIntervals intervals,
      Retransmissions retransmissions) {
    boolean silent = silence >= QUIET_NANOS;
    boolean undecided = silent && silence < nanos && silence <= intervals.longestNanos();
    boolean quiet = silent && !undecided;
    return new Quiescence(
        quiet,
        undecided,
        TimeUnit.NANOSECONDS.toMillis(quiet ? elapsed - silence : elapsed),
        sent * 1e9 / elapsed,
        quiet ? Optional.empty() : retransmissions.found());
  }
}
