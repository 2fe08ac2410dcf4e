package glomers.workbench.diagnosis;

import glomers.workbench.cluster.Silence;
import glomers.workbench.cluster.process.NodeProcess;
import glomers.workbench.diagnosis.Observation.Sign;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.Located;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.machine.ProcessTree;
import glomers.workbench.machine.ProcessTree.Activity;
import glomers.workbench.message.Packet;
import glomers.workbench.scenario.NodeNames;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Examines silent processes, at the end of a test. It watches them for 0.5 s, because a busy
 * machine may explain the silence. Then it runs two experiments. It asks for a thread dump, which
 * shows where a process is stuck. And it closes STDIN, and waits up to 1 s for output: a program
 * that never flushes is idle, and its output arrives when it ends, but a slow one replies whether
 * its STDIN is closed or not. {@link Cause} says what follows from that. Used once. Confined to the
 * event-loop thread.
 */
public final class PostMortem {
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long OUTPUT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long DUMP_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

  /** Each takes a JVM's start, and the nodes of one program tend to wait at the same line. */
  private static final int MAX_ASKED_BY_JCMD = 3;

  private final EventLoop loop;
  private final Predicate<Packet> wasDue;
  private final UnaryOperator<String> lastWords;
  private final Consumer<Map<String, Silence>> whenDone;
  private final Map<String, Case> cases = new LinkedHashMap<>(); // by node
  private final Map<String, Silence> found = new LinkedHashMap<>();

  /**
   * @param wasDue whether a message to a client is one of the missing replies
   * @param lastWords describes a node's last output
   * @param whenDone gets what was found, by node
   */
  public PostMortem(
      EventLoop loop,
      Predicate<Packet> wasDue,
      UnaryOperator<String> lastWords,
      Consumer<Map<String, Silence>> whenDone) {
    this.loop = loop;
    this.wasDue = wasDue;
    this.lastWords = lastWords;
    this.whenDone = whenDone;
  }

  /**
   * Adds a process, before the examination begins.
   *
   * @param peer a sentence about the reply that it may wait for; empty if there is none
   */
  public void add(String node, NodeProcess process, String peer) {
    if (process.hasUnfinishedLine()) { // which would look complete if the process ended now
      found.put(node, new Silence(peer, Located.quoting(lastWords.apply(node)), Excuse.NEVER));
    } else {
      cases.put(node, new Case(node, process, peer));
    }
  }

  public void begin() {
    if (cases.isEmpty()) {
      conclude();
    } else {
      look(Observation.NANOS / LOOK_NANOS, cpuShortfall());
    }
  }

  /** Any node sent a message since the examination began. */
  public void sent(String node, Packet packet) {
    boolean isDue = packet.isReply() && NodeNames.isClient(packet.dest()) && wasDue.test(packet);
    if (cases.containsKey(node)) {
      cases.get(node).sent(packet, isDue);
    } else if (isDue) {
      cases.values().forEach(one -> one.signs.add(Sign.REPLY_WITH_OPEN_INPUT));
    }
  }

  /**
   * Each look schedules the next. Otherwise, after a stall of the workbench, all would be overdue,
   * and STDIN would be closed before a reply is handled that the node wrote long ago.
   */
  private void look(long times, double shortfallAtStart) {
    cases.values().forEach(Case::look);
    if (times > 0) {
      loop.after(LOOK_NANOS, () -> look(times - 1, shortfallAtStart));
    } else {
      boolean usedLittle = cpuShortfall() > shortfallAtStart;
      cases.values().forEach(one -> one.note(Sign.LITTLE_CPU, usedLittle && one.isSteady));
      afterDumps(Case::askFirst, this::endInput);
    }
  }

  /** Asks each process for its threads, and continues when those that were asked have had time. */
  private void afterDumps(Predicate<Case> ask, Runnable next) {
    List<Boolean> asked = cases.values().stream().map(ask::test).toList();
    loop.after(asked.contains(true) ? DUMP_NANOS : 0, next);
  }

  private void endInput() {
    cases.values().stream()
        .filter(one -> VirtualThreads.areUsedIn(one.output()))
        .limit(MAX_ASKED_BY_JCMD)
        .forEach(Case::askForVirtualThreads);
    for (Case one : cases.values()) {
      one.note(Sign.REPLY_WITH_OPEN_INPUT, !one.replies.isEmpty());
      one.process.endInput();
    }
    awaitOutput(OUTPUT_NANOS / LOOK_NANOS);
  }

  /**
   * Returns a counter that grows while the workbench and its nodes use less than half of the
   * machine's processor time, and shrinks while they use more.
   */
  private double cpuShortfall() {
    double half = loop.now() / 2.0 * Runtime.getRuntime().availableProcessors();
    return half - ProcessTree.of(ProcessHandle.current()).cpuNanos().orElse(0);
  }

  private void awaitOutput(long times) {
    // After a reply, nodes with an open STDIN may still show that all are slow.
    if (times > 0
        && cases.values().stream()
            .anyMatch(one -> !one.process.outputEnded() || !one.replies.isEmpty())) {
      loop.after(LOOK_NANOS, () -> awaitOutput(times - 1));
    } else {
      afterDumps(Case::askLast, this::conclude);
    }
  }

  private void conclude() {
    boolean advises = true;
    for (Case one : cases.values()) {
      Observation seen = one.observation();
      Cause cause = Cause.of(seen);
      Optional<Finding> finding = Optional.empty();
      if (cause.kind() == Cause.Kind.HELD_BACK) {
        finding =
            Optional.of(
                HeldBack.of(seen, cause, advises ? HeldBack.advice(one.process.program()) : ""));
        advises = false;
      }
      String guess = cause.kind() == Cause.Kind.AWAITS_PEER ? seen.peer() : "";
      found.put(
          one.node,
          new Silence(
              cause.sentence(),
              cause.form(),
              guess,
              Located.quoting(one.quote()),
              cause.delayNanos(),
              finding,
              seen.where()));
    }
    whenDone.accept(found);
  }

  /** Collects the observation of one process. */
  private final class Case {
    private final String node;
    private final NodeProcess process;
    private final String peer;
    private final Set<Sign> signs = EnumSet.noneOf(Sign.class);
    private final List<Activity> looks = new ArrayList<>();
    private final List<Packet> replies = new ArrayList<>();
    private ProcessTree tree; // at the last look
    private long used; // both negative until the last look
    private long waited;
    private boolean isSteady = true; // false if children come and go, whose time is not counted
    private boolean wasAsked;
    private List<String> virtualThreads = List.of();
    private String log = ""; // its last words, without a thread dump

    Case(String node, NodeProcess process, String peer) {
      this.node = node;
      this.process = process;
      this.peer = peer;
      note(Sign.STARTED, process.hasSent());
      tree = process.tree();
    }

    private void note(Sign sign, boolean isTrue) {
      if (isTrue) {
        signs.add(sign);
      }
    }

    void sent(Packet packet, boolean isDue) {
      signs.add(Sign.SPOKE);
      if (isDue) {
        replies.add(packet);
      }
    }

    /**
     * A script that starts one program after another is at work, even if each look finds it asleep.
     */
    void look() {
      ProcessTree before = tree;
      tree = process.tree();
      if (looks.isEmpty()) {
        used = -(long) tree.cpuNanos().orElse(0);
        waited = -tree.waitedNanos();
      }
      isSteady &= tree.equals(before);
      looks.add(tree.equals(before) ? tree.activity() : Activity.RUNNING);
    }

    /**
     * Asks a stuck process for its threads while its STDIN is open, because it may exit afterwards.
     * If the request would end it, and it has never flushed any output, STDIN is closed first.
     */
    boolean askFirst() {
      used += (long) tree.cpuNanos().orElse(0);
      waited += tree.waitedNanos();
      boolean wouldEnd = !tree.running(ThreadDump::ends).isEmpty();
      if (!observation().wasDelayed() && (!wouldEnd || signs.contains(Sign.STARTED))) {
        ask();
      }
      note(Sign.ENDED_BY_DUMP, wasAsked && wouldEnd);
      return wasAsked;
    }

    boolean askLast() {
      note(Sign.ENDED, process.tree().isEmpty());
      note(Sign.SLOW_HANDLER, !fromSlowHandler().lines().isEmpty());
      return !wasAsked && ask();
    }

    private Stderr fromSlowHandler() {
      return Stderr.end(process.log()).from(LibraryLog::reportsSlowHandler);
    }

    /** Quotes its log. If it has replied after all, only a slow handler is of interest. */
    String quote() {
      if (replies.isEmpty()) {
        return log;
      }
      return signs.contains(Sign.SLOW_HANDLER) ? LastWords.of(fromSlowHandler()) : "";
    }

    /** Requests a thread dump, unless the process has replied or can't write one. */
    private boolean ask() {
      ProcessTree able = process.tree().running(ThreadDump::isWrittenBy);
      wasAsked = replies.isEmpty() && !able.isEmpty();
      log = lastWords.apply(node);
      if (wasAsked) {
        process.expectThreads();
        able.signal("QUIT");
      }
      return wasAsked;
    }

    void askForVirtualThreads() {
      virtualThreads =
          VirtualThreads.of(process.tree(), process.log().resolveSibling(node + ".threads"));
    }

    /** Returns the end of its log, and its thread dumps wherever it wrote them. */
    List<String> output() {
      return Stream.of(Stderr.end(process.log()).lines(), process.threads(), virtualThreads)
          .flatMap(List::stream)
          .toList();
    }

    Observation observation() {
      return new Observation(
          node,
          used,
          waited,
          List.copyOf(looks),
          Set.copyOf(signs),
          List.copyOf(replies),
          ThreadDump.words(new Stderr(output())),
          peer);
    }
  }
}
