package glomers.workbench.trace;

import glomers.common.node.NodeProgram;
import glomers.workbench.instrumentation.Observer;
import glomers.workbench.trace.FlowProbes.Method;
import glomers.workbench.trace.FlowProbes.ProbePoint;

/**
 * Observes the program during a {@link Replay}, and may alter its execution. The default methods
 * neither record nor alter anything. Confined to the simulation's thread.
 */
interface ReplayObserver extends Observer {
  default void onEventStart(Event event) {}

  /**
   * Lets the observer record or undo the program's last write, if one is pending. Called after the
   * write has taken effect: before the program's next action, or at the end of the event.
   */
  default void flushPendingWrite() {}

  /** Called at a conditional jump. Returns whether the program should take the jump. */
  default boolean shouldJump(
      ProbePoint point, boolean wouldJump, int comparison, Object left, Object right) {
    return wouldJump;
  }

  /** Called when the program cancels a timer. */
  default void onCancel(int timer) {}

  default void onEventEnd() {
    flushPendingWrite();
  }

  /** Called after the current node's program is constructed, and before it is started. */
  default void onProgramCreated(NodeProgram program) {}

  /** Called when the program uses its environment or throws an uncaught exception. */
  default void onAction(Action action) {}

  /** Whether {@link #onAction} also receives each {@link Action.Decision}. */
  default boolean wantsDecisions() {
    return false;
  }

  default void onMethodEntry(Class<?> owner, Method method) {
    flushPendingWrite();
  }

  default void onParameter(Object value, int slot, Method method) {}

  default void onReturn(ProbePoint point) {}

  default void onLine(ProbePoint line) {}

  /** Called when a method of the program catches an exception or exits with one. */
  default void onException(Throwable thrown) {}

  /**
   * Called when the program compares two {@code long} values, because {@link #shouldJump} does not
   * receive them. For a floating-point comparison, this method is called with null arguments.
   */
  default void onCompare(Long left, Long right) {}

  /** Called after an {@code instanceof}, with its operand and its result. */
  default void onInstanceOf(Object tested, boolean isInstance) {}

  @Override
  default void read(Object owner, int site) {
    flushPendingWrite();
  }

  @Override
  default void copy(Object from, int site) {
    flushPendingWrite();
  }
}
