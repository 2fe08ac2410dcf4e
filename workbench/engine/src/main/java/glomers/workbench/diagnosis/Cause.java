package glomers.workbench.diagnosis;

import static glomers.workbench.diagnosis.Observation.Sign.ASKED_FIRST;
import static glomers.workbench.diagnosis.Observation.Sign.ENDED;
import static glomers.workbench.diagnosis.Observation.Sign.LOGGED_ERROR;
import static glomers.workbench.diagnosis.Observation.Sign.NEVER_FLUSHES;
import static glomers.workbench.diagnosis.Observation.Sign.REPLY_WITH_OPEN_INPUT;
import static glomers.workbench.diagnosis.Observation.Sign.SLOW_HANDLER;
import static glomers.workbench.diagnosis.Observation.Sign.SPOKE;
import static glomers.workbench.diagnosis.Observation.Sign.STARTED;

import glomers.workbench.cluster.Silence.Form;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Phrases;
import glomers.workbench.program.language.Trait.Quirk;
import java.util.Optional;

/**
 * The likely reason why a process did not reply. Immutable.
 *
 * @param sentence the explanation shown to the user
 * @param delayNanos the shortest delay on a busy machine that could explain the missing reply, or
 *     {@link Excuse#NEVER} if the cause is certain
 */
record Cause(Kind kind, String sentence, Form form, long delayNanos) {
  enum Kind {
    /** The process buffered or postponed its replies until its STDIN was closed. */
    HELD_BACK,
    /** The process replied late, was still starting, or was waiting for a processor or a disk. */
    SLOW,
    /** The process consumed processor time but sent nothing. */
    SPINNING,
    /** The process's last message was a request that has received no reply. */
    AWAITS_PEER,
    /** The process is waiting for a lock, a timer or a child process, rather than for input. */
    BLOCKED,
    /** There is no sign that the process is working on a reply. */
    IDLE
  }

  /**
   * Infers the most likely cause from an observation. If the machine was busy, that replaces any
   * guess about why a running process was silent.
   */
  static Cause of(Observation observation) {
    Cause cause = infer(observation);
    boolean wasRunning = cause.kind == Kind.SPINNING || cause.kind == Kind.SLOW;
    String busy = "This machine is busy: the node spent most of its time waiting for a processor.";
    String sentence = wasRunning && observation.wasStarved() ? busy : cause.sentence;
    return new Cause(cause.kind, sentence, cause.form, cause.delayNanos);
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
      String loop = blockedLoopHint(observation).orElse("Perhaps it is stuck in an infinite loop.");
      String text =
          Phrases.sentences("It was busy, and sent nothing.", describeLocation(observation), loop);
      return new Cause(Kind.SPINNING, text, Form.PLAIN, Excuse.NOTICEABLE);
    }
    if (!observation.wasIdle() && !observation.has(STARTED)) {
      return slow("Perhaps it was still starting up.");
    }
    if (observation.wasDelayed()) {
      return slow("Perhaps it is just slow, or waiting for CPU time or disk I/O.");
    }
    if (!observation.peer().isEmpty()) {
      return new Cause(
          Kind.AWAITS_PEER, describeLocation(observation), Form.ONLY_LOCATION, Excuse.NOTICEABLE);
    }
    boolean isStuck =
        !observation.has(ENDED) && (observation.slept() || observation.child().isPresent());
    return isStuck || observation.where().isPresent() ? blocked(observation) : idle(observation);
  }

  private static Cause heldBack(Observation observation) {
    boolean isCertain = observation.has(NEVER_FLUSHES) || observation.isActivityKnown();
    String text = observation.node() + " replied only after its STDIN was closed.";
    return new Cause(
        Kind.HELD_BACK, text, Form.NAMES_NODE, isCertain ? Excuse.NEVER : Excuse.UNSEEN);
  }

  private static Cause slow(String sentence) {
    return new Cause(Kind.SLOW, sentence, Form.PLAIN, Excuse.UNSEEN);
  }

  private static Cause blocked(Observation observation) {
    if (observation.child().isPresent()) { // a child process may just be slow, so we can't be sure
      String text = "Perhaps it is blocked waiting for a child process: ";
      return new Cause(
          Kind.BLOCKED, text + observation.child().get() + ".", Form.PLAIN, Excuse.UNSEEN);
    }
    String sleeps =
        Phrases.sentences(
            "It was sleeping or waiting for a lock instead of reading its STDIN.",
            errorHint(observation).orElse(""));
    String text =
        observation.where().isPresent()
            ? describeLocation(observation)
            : blockedLoopHint(observation).orElse(sleeps);
    Form form = observation.where().isPresent() ? Form.ONLY_LOCATION : Form.PLAIN;
    return new Cause(Kind.BLOCKED, text, form, delayIfIdle(observation));
  }

  private static Cause idle(Observation observation) {
    String text = "After its STDIN was closed, " + observation.node() + " ";
    if (observation.has(ASKED_FIRST)) {
      text = "It is waiting for more input instead of replying.";
    } else if (observation.has(ENDED)) {
      text += "exited without replying.";
      if (!observation.has(STARTED) && !observation.has(SPOKE)) {
        text += " Perhaps its replies were in a buffer that it did not flush.";
      }
    } else {
      String guess = "Perhaps it is stuck, does not read STDIN, or does not flush its replies.";
      text += "kept running but did not reply. " + errorHint(observation).orElse(guess);
    }
    Form form = observation.has(ASKED_FIRST) ? Form.PLAIN : Form.NAMES_NODE;
    return new Cause(Kind.IDLE, text, form, delayIfIdle(observation));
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

  private static String describeLocation(Observation observation) {
    return observation.where().map(where -> "It " + where + ".").orElse("");
  }

  private static Optional<String> errorHint(Observation observation) {
    String text = "Perhaps an exception killed the thread that reads its STDIN.";
    return observation.has(LOGGED_ERROR) ? Optional.of(text) : Optional.empty();
  }

  private static Optional<String> blockedLoopHint(Observation observation) {
    String text =
        "Perhaps an infinite loop blocked its event loop. %s runs only one task at a time.";
    return observation
        .language()
        .filter(language -> language.has(Quirk.ONE_THREAD) && observation.has(STARTED))
        .map(text::formatted);
  }
}
