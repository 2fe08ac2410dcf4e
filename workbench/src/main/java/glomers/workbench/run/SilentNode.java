package glomers.workbench.run;

import glomers.workbench.cluster.Cluster.NodeProcess;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Phrases;
import glomers.workbench.message.Packet;
import glomers.workbench.program.language.Language.Trait;
import glomers.workbench.program.language.Languages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a {@link PostMortem} sees of one node, and what follows from that. All texts begin with a
 * space. Confined to the event-loop thread.
 */
final class SilentNode {
  /** A node that used at most this much processor time before its STDIN was closed was idle. */
  private static final long IDLE_NANOS = PostMortem.IDLE_CHECK_NANOS / 50;

  /** A node that waited longer for a processor had work. Idle ones wait, too, when they wake up. */
  private static final long WAITING_NANOS = PostMortem.IDLE_CHECK_NANOS / 2;

  /** A node that used more could have answered, even on a busy machine. */
  private static final long BUSY_NANOS = PostMortem.IDLE_CHECK_NANOS / 10;

  /** An idle program does something now and then. */
  private static final int SELDOM = 2;

  /** What a log has of an exception that may have ended a thread. */
  private static final Pattern EXCEPTION =
      Pattern.compile("Traceback \\(most recent|Exception in thread|terminated with exception");

  /** Why a node that flushes its output may answer only when its STDIN is closed. */
  private static final String WAITED =
      " had read the requests, and waited: for time to pass, or for more input, as select() and"
          + " poll() do even if lines lie in the program's own buffer.";

  private final NodeProcess process;
  private final long usedBefore;
  private final long waitedBefore;
  private final List<Packet> answers = new ArrayList<>(); // to clients, since the examination began
  private String log = ""; // the last words, before its threads were asked
  private Optional<String> awaited = Optional.empty(); // the command of a process, before that
  private boolean isSilent = true; // to everybody
  private boolean wasIdle; // until its STDIN was closed
  private boolean mayAwaitInput = true; // whenever it was looked at: it did not sleep
  private int delayed; // how often it waited for a processor or a disk
  private boolean awaitedInput; // whether it was idle since it had handled all requests
  private boolean wasAsked; // what its threads do, before its STDIN was closed
  private boolean wasBusy; // it had the processors, and did not only wait for them
  private boolean wasHeld; // whether it ran, or slept, in place of awaiting input

  SilentNode(NodeProcess process) {
    this.process = process;
    usedBefore = process.processorNanos();
    waitedBefore = process.waitedNanos();
  }

  void sentSomething() {
    isSilent = false;
  }

  void answered(Packet answer) {
    answers.add(answer);
  }

  boolean hasAnswered() {
    return !answers.isEmpty();
  }

  boolean wasIdle() {
    return wasIdle;
  }

  /** Whether it was asleep whenever it was looked at. */
  boolean wasAsleep() {
    return wasIdle && delayed == 0;
  }

  boolean awaitedInput() {
    return awaitedInput;
  }

  /** The last words of the node. */
  String log() {
    return log;
  }

  boolean outputEnded() {
    return process.outputEnded();
  }

  Optional<String> whereItWaits() {
    return process.whereThreadsWait();
  }

  /** To be called often: a script that starts other programs sleeps between them. */
  void look() {
    delayed += process.isAsleep() ? 0 : 1;
    mayAwaitInput &= process.awaitsInput();
  }

  /** Closes its STDIN, which may end it. So if it is stuck, its threads are asked first. */
  void endInput(String lastWords) {
    long used = process.processorNanos() - usedBefore;
    long waited = process.waitedNanos() - waitedBefore;
    wasIdle = used <= IDLE_NANOS && waited <= WAITING_NANOS && answers.isEmpty();
    // One that sleeps while it handles a request may answer just now, and is slow.
    boolean isSettled = wasIdle && delayed <= SELDOM;
    awaitedInput = isSettled && mayAwaitInput && process.awaitsInput();
    wasBusy = used > BUSY_NANOS;
    wasHeld = wasBusy || (wasIdle && !awaitedInput);
    awaited = process.awaitedProcess();
    boolean isStuck = answers.isEmpty() && (wasBusy || isSettled);
    log = lastWords;
    wasAsked = isStuck && process.endsWithItsThreads() && process.askThreads();
    process.endInput();
  }

  /** Whether other programs still keep it from going on. */
  boolean waitsForProcessor() {
    return !wasBusy && process.lives() && !process.isAsleep();
  }

  /** Whether it was stuck, and asked where. */
  boolean wasAsked() {
    return wasAsked;
  }

  /** Asks its threads what they do; returns whether an answer can be expected. */
  boolean askThreads(String lastWords) {
    if (wasAsked) {
      return true;
    }
    log = lastWords;
    return answers.isEmpty() && process.lives() && process.askThreads();
  }

  /** What kept the whole program from answering, if its language does one thing at a time. */
  Optional<String> blocked() {
    return process.lives() && isSilent && wasHeld
        ? process
            .language()
            .flatMap(language -> language.text(Trait.BLOCKED))
            .map(text -> " " + text + "." + whatItAwaits())
        : Optional.empty();
  }

  private String whatItAwaits() {
    return awaited
        .map(
            command ->
                " Perhaps it waits for a process that it started, and does nothing else meanwhile: "
                    + command
                    + ".")
        .orElse("");
  }

  /**
   * What it did, if it wrote nothing when its STDIN was closed.
   *
   * @param hasSent whether it has sent anything, so that it once ran
   */
  String whatItDid(String node, boolean hasSent) {
    if (wasAsked) {
      return wasIdle
          ? " It waits for more input, so it reads, and does not answer."
          : " Perhaps a loop in it never ends.";
    }
    if (process.lives() && EXCEPTION.matcher(log).find()) {
      return " Its process is still running. Perhaps an exception ended the thread that reads its"
          + " STDIN.";
    }
    if (process.lives() && isSilent && wasBusy) {
      return " Perhaps a loop in it never ends.";
    }
    if (process.lives() && awaited.isPresent()) {
      return whatItAwaits();
    }
    if (delayed > SELDOM && !wasBusy) {
      return hasSent
          ? " Perhaps it is only slow: it waited for a processor or a disk, and not for input."
          : " Perhaps it has only just started: it was not waiting for input before.";
    }
    String state =
        process.lives()
            ? "it went on and wrote nothing. Perhaps it does not read, or it is stuck, or its"
                + " replies are in a buffer that it does not flush."
            : "it ended and wrote nothing, so it reads, and does not answer. Or its replies were in"
                + " a buffer that it did not flush.";
    return " When the STDIN of " + node + " was closed, " + state;
  }

  /** The finding, if it answered when its STDIN was closed. */
  FindingKind kind() {
    return process.neverFlushes() ? FindingKind.NOT_FLUSHED : FindingKind.HELD_BACK;
  }

  /** The text of that finding, after the node's name; with what to do, if that is wanted. */
  String whenItAnswered(boolean advised) {
    String seen =
        " wrote %s only when its STDIN was closed, and the first was %s."
            .formatted(Phrases.count(answers.size(), "reply"), answers.get(0).text());
    String how = Languages.howToFlush(process.language());
    String advice = advised && !how.isEmpty() ? " " + how : "";
    if (process.neverFlushes()) {
      return seen + " Until then its output sat in a buffer." + advice;
    }
    return advised ? seen + causes(advice) : seen;
  }

  /** What its source does not tell; some languages write without a buffer. */
  private static String causes(String advice) {
    return advice.isEmpty()
        ? " It" + WAITED
        : " If it flushes STDOUT after each message, it"
            + WAITED
            + " Otherwise its replies were in a buffer. In that case:"
            + advice;
  }
}
