package glomers.workbench.diagnosis;

import static glomers.workbench.diagnosis.Observation.Sign.ENDED;
import static glomers.workbench.diagnosis.Observation.Sign.ENDED_BY_DUMP;
import static glomers.workbench.diagnosis.Observation.Sign.REPLY_WITH_OPEN_INPUT;
import static glomers.workbench.diagnosis.Observation.Sign.SLOW_HANDLER;
import static glomers.workbench.diagnosis.Observation.Sign.SPOKE;
import static glomers.workbench.diagnosis.Observation.Sign.STARTED;

import glomers.workbench.cluster.Silence.Form;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Located;
import glomers.workbench.finding.Phrases;

/**
 * What an observation shows about a process that did not reply. Immutable.
 *
 * @param sentence the explanation shown to the user
 * @param delayNanos the shortest delay on a busy machine that could explain the missing reply, or
 *     {@link Excuse#NEVER} if the cause is certain
 */
record Cause(Kind kind, Located sentence, Form form, long delayNanos) {
  private Cause(Kind kind, String sentence, Form form, long delayNanos) {
    this(kind, Located.of(sentence), form, delayNanos);
  }

  enum Kind {
    /** The process buffered or postponed its replies until its STDIN was closed. */
    HELD_BACK,
    /** The process replied late, was still starting, or was waiting for a processor or a disk. */
    SLOW,
    /** The process consumed processor time but sent nothing. */
    SPINNING,
    /** The process's last message was a request that has received no reply. */
    AWAITS_PEER,
    /** The process is waiting for a lock or a timer, rather than for input. */
    BLOCKED,
    /** There is no sign that the process is working on a reply. */
    IDLE
  }

  /** Puts an observation into words. If the machine was busy, a running process gets no advice. */
  static Cause of(Observation observation) {
    Cause cause = infer(observation);
    boolean wasRunning = cause.kind == Kind.SPINNING || cause.kind == Kind.SLOW;
    String busy = "This machine is busy: the node spent most of its time waiting for a processor.";
    return wasRunning && observation.wasStarved()
        ? new Cause(
            cause.kind,
            Located.sentences(busy, describeLocation(observation)),
            cause.form,
            Excuse.STARVED)
        : cause;
  }

  private static Cause infer(Observation observation) {
    if (!observation.replies().isEmpty()) {
      boolean awaitedInput =
          observation.wasIdle()
              && !observation.slept()
              && !observation.has(REPLY_WITH_OPEN_INPUT)
              && !observation.has(SLOW_HANDLER);
      return awaitedInput
          ? heldBack(observation)
          : slow("It replied eventually, so it may just be slow.");
    }
    if (observation.wasBusy() && !observation.has(SPOKE)) {
      Located text =
          Located.sentences(
              "It kept computing, but sent nothing.",
              describeLocation(observation),
              "Look for a loop that never ends.");
      return new Cause(Kind.SPINNING, text, Form.PLAIN, Excuse.NOTICEABLE);
    }
    if (!observation.wasIdle() && !observation.has(STARTED)) {
      return slow("It was still at work, and had not sent anything yet.");
    }
    if (observation.wasDelayed()) {
      return slow("It was waiting for a processor or a disk.");
    }
    if (!observation.peer().isEmpty()) {
      return new Cause(
          Kind.AWAITS_PEER, describeLocation(observation), Form.ONLY_LOCATION, Excuse.NOTICEABLE);
    }
    if (observation.where().isPresent()) {
      return new Cause(
          Kind.BLOCKED,
          describeLocation(observation),
          Form.ONLY_LOCATION,
          delayIfIdle(observation));
    }
    if (observation.slept() && !observation.has(ENDED)) {
      String text = "It was sleeping or waiting for a lock instead of reading its STDIN.";
      return new Cause(Kind.BLOCKED, text, Form.PLAIN, delayIfIdle(observation));
    }
    return idle(observation);
  }

  private static Cause heldBack(Observation observation) {
    boolean isCertain = observation.isActivityKnown();
    String text = observation.node() + " replied only after its STDIN was closed.";
    return new Cause(
        Kind.HELD_BACK, text, Form.NAMES_NODE, isCertain ? Excuse.NEVER : Excuse.UNSEEN);
  }

  private static Cause slow(String sentence) {
    return new Cause(Kind.SLOW, sentence, Form.PLAIN, Excuse.UNSEEN);
  }

  private static Cause idle(Observation observation) {
    if (observation.has(ENDED_BY_DUMP)) {
      String text = "It is waiting for more input instead of replying.";
      return new Cause(Kind.IDLE, text, Form.PLAIN, delayIfIdle(observation));
    }
    String end =
        observation.has(ENDED) ? "exited without replying" : "kept running but did not reply";
    boolean hasSent = observation.has(STARTED) || observation.has(SPOKE);
    String text =
        Phrases.sentences(
            "After its STDIN was closed, %s %s.".formatted(observation.node(), end),
            hasSent ? "" : "Check that it reads each line, replies, and flushes STDOUT.");
    return new Cause(Kind.IDLE, text, Form.NAMES_NODE, delayIfIdle(observation));
  }

  /**
   * Returns the shortest delay that could explain why a seemingly idle process did not reply. A
   * live process with unknown thread states may be starved of CPU time, so any delay is enough.
   */
  private static long delayIfIdle(Observation observation) {
    if (!observation.isActivityKnown() && !observation.has(ENDED)) {
      return Excuse.UNSEEN;
    }
    return observation.wasIdle() ? Excuse.NEVER : Excuse.NOTICEABLE;
  }

  private static Located describeLocation(Observation observation) {
    return observation.where().map(where -> Located.of("It ", where, ".")).orElse(Located.EMPTY);
  }
}
