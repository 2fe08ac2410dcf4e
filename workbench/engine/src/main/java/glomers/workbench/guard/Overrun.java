package glomers.workbench.guard;

import glomers.workbench.finding.Located;

/**
 * Code of a simulated program that did not end in time. Immutable.
 *
 * @param node the name of the node
 * @param message what it did, and where it was found
 */
public record Overrun(String node, Located message) {

  /**
   * Code that a thread still runs.
   *
   * @param does what it does, such as "handling a message"
   * @param limit the limit that it exceeded, such as "within 2 s"
   */
  static Overrun of(String node, String does, String limit, Thread thread) {
    StackTraceElement[] stack = thread.getStackTrace();
    boolean running = thread.getState() == Thread.State.RUNNABLE;
    return new Overrun(
        node,
        Located.of(
            node + " did not finish " + does + " " + limit,
            ". Its thread was " + (running ? "running" : "waiting"),
            ProgramFrames.place(" at ", stack),
            ". All nodes of a simulation share one thread, so the test can't continue. Look for"
                + " an infinite loop or a blocking call"));
  }
}
