package glomers.workbench.explain;

import glomers.workbench.journal.Transmission;

/** What to look at in a program. */
record Advice(Kind kind, String text) {
  /** The kind that says most comes first. */
  enum Kind {
    HANDLER,
    FORGOTTEN,
    OLD_COPY,
    NOT_STORED
  }

  static final Advice UNLOCKED_OR_STARTED_OVER =
      new Advice(
          Kind.FORGOTTEN,
          "Usual causes: code that starts over with an empty list, or, in processes, handlers that run"
              + " at the same time and change the values without a lock.");
  static final Advice OLD_COPY =
      new Advice(
          Kind.OLD_COPY,
          "Usual causes: it acknowledges before it stores, or answers reads from an old copy.");
  static final Advice NOT_STORED =
      new Advice(
          Kind.NOT_STORED,
          "Usual causes: it acknowledges before it stores, or, in processes, handlers that run at the"
              + " same time overwrite each other's values because there is no lock.");

  /** The handler of a message. */
  static Advice lookAt(Transmission message) {
    String what = message.type().isEmpty() ? "that message" : "a " + message.type();
    return new Advice(
        Kind.HANDLER, "Look at what a node does with " + what + " from another node.");
  }
}
