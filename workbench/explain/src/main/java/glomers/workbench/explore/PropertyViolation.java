package glomers.workbench.explore;

/**
 * A property that is violated at the end of a schedule. Nodes are given by their index. Immutable.
 */
sealed interface PropertyViolation {

  /** A node was asked to broadcast a value, and never acknowledged it. */
  record Unanswered(int value, int node) implements PropertyViolation {
    @Override
    public String toString() {
      return "n" + node + " never acknowledged value " + value;
    }
  }

  /** A value was acknowledged, and a node doesn't have it. */
  record Missing(int value, int node) implements PropertyViolation {
    @Override
    public String toString() {
      return "n" + node + "'s final read lacks value " + value + ", which was acknowledged";
    }
  }

  /** A node doesn't reply to a read, or not at once. */
  record Unread(int node) implements PropertyViolation {
    @Override
    public String toString() {
      return "n" + node + " doesn't immediately answer the final read with read_ok";
    }
  }

  /** The nodes never become quiescent. */
  record Restless(int steps) implements PropertyViolation {
    @Override
    public String toString() {
      return "the nodes are still sending messages or running timers after "
          + steps
          + " steps, even without faults or client requests";
    }
  }
}
