package glomers.workbench.guard;

/** A node whose program a {@link ProgramGuard} calls. It is notified on the simulation's thread. */
public interface GuardedNode {
  String id();

  /** Reports a line that the program printed to STDOUT or STDERR. By default, it is dropped. */
  default void printed(String line, boolean toStdout) {}

  /** Reports that the program's own code found the heap full. */
  default void ranOutOfMemory() {}

  /** Reports a blocking call, while that call is still on the stack. */
  default void blocked() {}
}
