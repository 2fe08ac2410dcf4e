package glomers.workbench.run;

import glomers.workbench.cluster.Cluster;
import glomers.workbench.cluster.Cluster.NodeProcess;
import glomers.workbench.finding.FindingListener;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.run.watch.WaitingNodes;
import glomers.workbench.scenario.NodeNames;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Examines why nodes are silent, at the end of a test. It measures for 0.5 s whether they use the
 * processor. Then it closes their STDIN and observes their output for 1 s, or for 5 s if they still
 * wait for a processor. A program that never flushes its output is idle, and its output arrives
 * when it ends. So does that of a program that waits for more input before it handles a line, and
 * by chance that of one that sleeps: only its source can tell them apart. A slow program answers
 * whether its STDIN is closed or not. Only processes are examined. Confined to the event-loop
 * thread.
 */
final class PostMortem {
  static final long IDLE_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long OUTPUT_CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long LATE_OUTPUT_CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long DUMP_NANOS = TimeUnit.MILLISECONDS.toNanos(400);
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final EventLoop loop;
  private final Cluster cluster;
  private final WaitingNodes waiting;
  private final FindingListener listener;
  private final Map<String, SilentNode> cases = new LinkedHashMap<>(); // by node
  private boolean othersAnswer;
  private boolean advised;

  PostMortem(EventLoop loop, Cluster cluster, WaitingNodes waiting, FindingListener listener) {
    this.loop = loop;
    this.cluster = cluster;
    this.waiting = waiting;
    this.listener = listener;
  }

  /**
   * Examines nodes.
   *
   * @param whenDone called afterwards; at once if there is nothing to examine
   */
  void examine(Collection<String> nodes, Runnable whenDone) {
    for (String node : nodes) {
      cluster
          .process(node)
          // An unfinished line explains the silence. If the node ended now, it would look like a
          // complete line.
          .filter(process -> !process.hasUnfinishedLine())
          .ifPresent(process -> cases.put(node, new SilentNode(process)));
    }
    if (cases.isEmpty()) {
      whenDone.run();
    } else {
      loop.after(0, () -> look(IDLE_CHECK_NANOS / LOOK_NANOS, whenDone));
    }
  }

  /**
   * Each look schedules the next. Otherwise, after a stall of the workbench, all would be overdue,
   * and STDIN would be closed before a reply is handled that the node wrote long ago.
   */
  private void look(long times, Runnable whenDone) {
    if (times == 0) {
      endInputs(whenDone);
    } else {
      cases.values().forEach(SilentNode::look);
      loop.after(LOOK_NANOS, () -> look(times - 1, whenDone));
    }
  }

  /**
   * Whether an examination has begun. From then on, the nodes' messages and failures no longer
   * belong to the test.
   */
  boolean hasBegun() {
    return !cases.isEmpty();
  }

  /** A node sent something, so it is not stuck. */
  void heard(String node) {
    if (cases.containsKey(node)) {
      cases.get(node).sentSomething();
    }
  }

  /** A node sent a message to a client. */
  void sent(String node, Packet packet) {
    if (packet.isReply() && NodeNames.isClient(packet.dest())) {
      if (cases.containsKey(node)) {
        cases.get(node).answered(packet);
      } else {
        othersAnswer = true;
      }
    }
  }

  /** Whether a node was silent, it seems, only until its STDIN was closed. */
  boolean heldBack(String node) {
    // If nodes with an open STDIN answer too, the nodes are slow.
    return hasAnswered(node) && cases.get(node).awaitedInput() && !othersAnswer;
  }

  private boolean hasAnswered(String node) {
    return cases.containsKey(node) && cases.get(node).hasAnswered();
  }

  /**
   * Whether a node has nothing left to do that could bring an answer: it is idle or stuck, and
   * waits for no other node, or it has written a line without an end.
   */
  boolean isDone(String node) {
    return cases.containsKey(node)
        ? (cases.get(node).wasAsleep() || cases.get(node).wasAsked())
            && waiting.wasReached(node)
            && !hasAnswered(node)
            && waiting.words(node).isEmpty()
        : cluster.process(node).filter(NodeProcess::hasUnfinishedLine).isPresent();
  }

  /** Describes why a node is silent, as a text that follows the unanswered request. */
  String words(String node) {
    return words(node, "");
  }

  /**
   * As above.
   *
   * @param further another possible reason; it comes before what the node logged
   */
  String words(String node, String further) {
    if (hasAnswered(node)) {
      return heldBack(node)
          ? " When the STDIN of " + node + " was closed, it answered."
          : " It answered later: it is slow." + further;
    }
    String waits = waiting.words(node);
    if (!cases.containsKey(node)) {
      return waits + further + cluster.lastWords(node);
    }
    SilentNode silent = cases.get(node);
    String busy = silent.wasIdle() ? "" : " It was busy until then.";
    Optional<String> blocked = waiting.hasSent(node) ? silent.blocked() : Optional.empty();
    if (blocked.isPresent()) {
      return busy + blocked.get() + waits + further + silent.log();
    }
    return whereItWaits(node)
            .map(where -> " It " + where + "." + waits)
            .orElseGet(
                () -> waits.isEmpty() ? silent.whatItDid(node, waiting.hasSent(node)) : waits)
        + busy
        + further
        + silent.log();
  }

  /** Where the code of a node waits, as a predicate; empty if it is not known. */
  Optional<String> whereItWaits(String node) {
    return Optional.ofNullable(cases.get(node)).flatMap(SilentNode::whereItWaits);
  }

  private void endInputs(Runnable whenDone) {
    cases.forEach((node, silent) -> silent.endInput(cluster.lastWords(node)));
    awaitOutput(loop.now(), whenDone);
  }

  private void awaitOutput(long begin, Runnable whenDone) {
    boolean ended = cases.values().stream().allMatch(SilentNode::outputEnded);
    boolean wrote = cases.keySet().stream().anyMatch(this::hasAnswered);
    boolean late = cases.values().stream().anyMatch(SilentNode::waitsForProcessor);
    long end = begin + (late ? LATE_OUTPUT_CHECK_NANOS : OUTPUT_CHECK_NANOS);
    if (loop.now() < end && (wrote || !ended)) { // other nodes that are slow may still answer
      loop.after(POLL_NANOS, () -> awaitOutput(begin, whenDone));
    } else {
      cases.forEach(this::reportIfHeldBack);
      boolean asked = false;
      for (Map.Entry<String, SilentNode> silent : cases.entrySet()) {
        asked |= silent.getValue().askThreads(cluster.lastWords(silent.getKey()));
      }
      loop.after(asked ? DUMP_NANOS : 0, whenDone);
    }
  }

  private void reportIfHeldBack(String node, SilentNode silent) {
    if (heldBack(node)) {
      listener.add(node, silent.kind(), node + silent.whenItAnswered(!advised));
      advised = true; // once, since it is the same for all nodes
    }
  }
}
