package glomers.workbench.threads.interleaving;

/**
 * Thrown to unwind the threads of a run that cannot continue. It is an {@code Error}, so a
 * program's {@code catch (Exception e)} does not swallow it.
 */
final class RunAbortedError extends Error {
  private static final long serialVersionUID = 1L;

  RunAbortedError() {
    super("the run of this schedule has ended", null, false, false);
  }
}
