package glomers.workbench.threads.races;

/**
 * The kinds of callers that can share a node's state, in the order in which a learner meets them. A
 * race between two kinds is attributed to the kind declared later.
 */
public enum Sharing {
  /** Handlers of clients' requests. */
  CLIENTS,
  /** Handlers of other nodes' messages, or callbacks for their replies. */
  PEERS,
  /** Tasks that run when a timer fires, and the threads that the program starts. */
  TIMERS
}
