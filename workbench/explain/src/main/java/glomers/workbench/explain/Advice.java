package glomers.workbench.explain;

import glomers.workbench.journal.Transmission;

/** A hint about where to look for the bug in a program. */
record Advice(Kind kind, String text) {
  /** The kinds of advice, ordered from most to least informative. */
  enum Kind {
    HANDLER,
    FORGOTTEN,
    OLD_COPY,
    UNLOCKED
  }

  static final Advice TIMED_OUT =
      new Advice(
          Kind.HANDLER,
          "Had the request timed out when its reply arrived? If not, check how the reply was handled.");
  static final Advice STARTED_OVER =
      new Advice(
          Kind.FORGOTTEN,
          "A common cause is code that resets the node's state or clears its list of values.");
  static final Advice OLD_COPY =
      new Advice(
          Kind.OLD_COPY,
          "The node may be acknowledging values before it stores them, or answering reads from an"
              + " old copy.");
  static final Advice UNLOCKED =
      new Advice(
          Kind.UNLOCKED,
          "Another broadcast was in progress at the same time. When nodes run as real processes,"
              + " handlers without a lock can overwrite each other's values.");

  /**
   * Returns advice to inspect both a message and its handler, because the recorded run does not
   * show which of them is wrong.
   */
  static Advice lookAt(Transmission message) {
    String what = message.type().isEmpty() ? "the message" : "the " + message.type() + " message";
    return new Advice(
        Kind.HANDLER,
        "Check when " + what + " was sent, what it contained, and how it was handled.");
  }
}
