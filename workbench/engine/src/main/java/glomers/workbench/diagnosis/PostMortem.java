package glomers.workbench.diagnosis;

import glomers.workbench.cluster.Silence;
import glomers.workbench.diagnosis.Observation.Sign;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.machine.ProcessTree;
import glomers.workbench.machine.ProcessTree.Activity;
import glomers.workbench.message.Packet;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Line;
import glomers.workbench.program.language.Trait.Quirk;
import glomers.workbench.scenario.NodeNames;
import java.nio.file.Path;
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

/**
 * Observes silent processes, at the end of a test. For 0.5 s, it watches what they do. Then it
 * closes their STDIN, and waits up to 1 s for their output: a program that never flushes is idle,
 * and its output arrives when it ends, but a slow one replies whether its STDIN is closed or not.
 * {@link Cause} says what follows from that. Used once. Confined to the event-loop thread.
 */
public final class PostMortem {
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long OUTPUT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long DUMP_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

  private final EventLoop loop;
  private final Predicate<Packet> wasDue;
  private final Consumer<Map<String, Silence>> whenDone;
  private final Map<String, Case> cases = new LinkedHashMap<>(); // by node
  private final Map<String, Silence> found = new LinkedHashMap<>();

  /** A process that can be examined. */
  public interface Patient {
    Path program();

    ProcessTree tree();

    boolean hasSent();

    /** Whether it has written the beginning of a line to STDOUT, but not the end. */
    boolean hasUnfinishedLine();

    /** Closes its STDIN. */
    void endInput();

    /** Whether it has ended, and all of its output was read. */
    boolean outputEnded();

    /** From now on, its STDOUT has no messages, and belongs to {@link #log}. */
    void expectThreads();

    /** The end of its log. */
    Stderr log();

    /** Describes its last output. */
    String lastWords();
  }

  /**
   * @param wasDue whether a message to a client is one of the missing replies
   * @param whenDone gets what was found, by node
   */
  public PostMortem(
      EventLoop loop, Predicate<Packet> wasDue, Consumer<Map<String, Silence>> whenDone) {
    this.loop = loop;
    this.wasDue = wasDue;
    this.whenDone = whenDone;
  }

  /**
   * Adds a process, before the examination begins.
   *
   * @param peer a sentence about the reply that it may wait for; empty if there is none
   */
  public void add(String node, Patient process, String peer) {
    if (process.hasUnfinishedLine()) { // which would look complete if the process ended now
      found.put(node, new Silence(peer, process.lastWords(), Excuse.NEVER));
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
      cases.values().forEach(Case::endInput);
      awaitOutput(OUTPUT_NANOS / LOOK_NANOS);
    }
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
      List<Boolean> asked = cases.values().stream().map(Case::askLast).toList();
      loop.after(asked.contains(true) ? DUMP_NANOS : 0, this::conclude);
    }
  }

  private void conclude() {
    boolean advises = true;
    for (Case one : cases.values()) {
      Observation seen = one.observation();
      Cause cause = Cause.of(seen);
      Optional<Finding> finding = Optional.empty();
      if (cause.kind() == Cause.Kind.HELD_BACK) {
        finding = Optional.of(HeldBack.of(seen, cause, advises));
        advises = false;
      }
      String afterReply = seen.has(Sign.SLOW_HANDLER) ? one.process.lastWords() : "";
      String log = seen.replies().isEmpty() ? one.lastWords : afterReply;
      String guess = cause.kind() == Cause.Kind.AWAITS_PEER ? seen.peer() : "";
      found.put(
          one.node,
          new Silence(
              cause.sentence(),
              cause.form(),
              guess,
              log,
              cause.delayNanos(),
              finding,
              seen.where()));
    }
    whenDone.accept(found);
  }

  /** The command of a process that an interpreted program has started. */
  static Optional<String> child(ProcessTree tree) {
    // A compiled program can't be told from a launcher, whose child is the program.
    Predicate<Path> interprets =
        file -> Languages.ALL.stream().anyMatch(one -> one.isInterpreter(file));
    return tree.running(interprets).processes().stream()
        .flatMap(parent -> ProcessTree.scan(parent::children))
        .filter(child -> ProcessTree.of(child).running(interprets).isEmpty())
        .flatMap(child -> child.info().commandLine().stream())
        .findFirst();
  }

  /** Collects the observation of one process. */
  private static final class Case {
    private final String node;
    private final Patient process;
    private final String peer;
    private final Optional<Language> language;
    private final Buffering buffering;
    private final Set<Sign> signs = EnumSet.noneOf(Sign.class);
    private final List<Activity> looks = new ArrayList<>();
    private final List<Packet> replies = new ArrayList<>();
    private ProcessTree tree; // at the last look
    private long used; // both negative until the input ends
    private long waited;
    private boolean isSteady = true; // false if children come and go, whose time is not counted
    private Optional<String> child = Optional.empty();
    private String lastWords = ""; // before its threads were asked

    Case(String node, Patient process, String peer) {
      this.node = node;
      this.process = process;
      this.peer = peer;
      language = Language.of(process.program());
      buffering = Buffering.of(process.program(), System.getenv());
      note(Sign.STARTED, process.hasSent());
      note(Sign.NEVER_FLUSHES, buffering == Buffering.NEVER_FLUSHED);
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
      boolean hasOneThread = language.filter(known -> known.has(Quirk.ONE_THREAD)).isPresent();
      isSteady &= tree.equals(before);
      looks.add(tree.equals(before) ? tree.activity(hasOneThread) : Activity.RUNNING);
    }

    /**
     * That may end the process. So if it is stuck, and has no buffer, its threads are asked first.
     */
    void endInput() {
      used += (long) tree.cpuNanos().orElse(0);
      waited += tree.waitedNanos();
      child = child(tree);
      note(Sign.REPLY_WITH_OPEN_INPUT, !replies.isEmpty());
      boolean isStuck = replies.isEmpty() && !observation().wasDelayed();
      note(Sign.ASKED_FIRST, isStuck && buffering == Buffering.NONE && ask(ThreadDump::ends));
      process.endInput();
    }

    /** Returns whether it has been asked for its threads. */
    boolean askLast() {
      note(Sign.ENDED, process.tree().isEmpty());
      note(Sign.SLOW_HANDLER, process.log().first(Line.SLOW_HANDLER).isPresent());
      return signs.contains(Sign.ASKED_FIRST)
          || (replies.isEmpty() && ask(ThreadDump::isWrittenBy));
    }

    private boolean ask(Predicate<Path> executable) {
      lastWords = process.lastWords();
      note(Sign.LOGGED_ERROR, process.log().first(Line.ERROR).isPresent());
      ProcessTree able = process.tree().running(executable);
      if (!able.isEmpty()) {
        process.expectThreads();
        able.signal("QUIT");
      }
      return !able.isEmpty();
    }

    Observation observation() {
      Optional<String> where = ThreadDump.words(process.log());
      return new Observation(
          node,
          used,
          waited,
          List.copyOf(looks),
          Set.copyOf(signs),
          List.copyOf(replies),
          where,
          child,
          peer,
          language);
    }
  }
}
