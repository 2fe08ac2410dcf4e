package glomers.workbench.trace;

import glomers.workbench.concurrent.SimulatedThread;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.guard.ProgramFrames;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;

/**
 * Tells where threads start, wait, wake and end. A thread is named after the line that started it.
 * Confined to the simulation's threads.
 */
final class ThreadSteps {
  private final BiConsumer<SourceLocation, Action> recorder;
  private final Map<SimulatedThread, String> names = new WeakHashMap<>();
  private final Map<SimulatedThread, SourceLocation> waits = new WeakHashMap<>();
  private SourceLocation lastLine = SourceLocation.NONE; // of the current turn
  private boolean hasThrown; // whether an exception has ended the current turn's code
  private boolean isOfProgram;

  ThreadSteps(BiConsumer<SourceLocation, Action> recorder) {
    this.recorder = recorder;
  }

  /** Whether the running thread is one that the program has started. */
  boolean isOfProgram() {
    return isOfProgram;
  }

  void onLine(SourceLocation line) {
    lastLine = line;
  }

  void onUncaught(SourceLocation line) {
    lastLine = line;
    hasThrown = true;
  }

  /** {@code scheduledAt} is the line that set the current event's timer, if there is one. */
  void starts(SimulatedThread thread, SourceLocation scheduledAt) {
    if (thread.isOfProgram()) {
      SourceLocation line = ProgramFrames.locationOf(new Throwable());
      SourceLocation origin = line.isKnown() ? line : scheduledAt;
      String given = thread.name().map(" \"%s\""::formatted).orElse("");
      names.put(
          thread,
          origin.isKnown() ? "the thread" + given + " of line " + origin.line() : "a thread");
      record(line, "starts a thread");
    }
  }

  void runs(SimulatedThread thread, Runnable turn) {
    String name = names.getOrDefault(thread, "the node's own thread");
    record(waits.getOrDefault(thread, SourceLocation.NONE), name + " wakes");
    lastLine = SourceLocation.NONE;
    hasThrown = false;
    isOfProgram = thread.isOfProgram();
    turn.run();
    isOfProgram = false;
    waits.put(thread, thread.line().orElse(SourceLocation.NONE));
    if (thread.isAlive()) {
      record(waits.get(thread), name + " " + thread.activity());
    } else {
      record(lastLine, name + (hasThrown ? " dies" : " ends"));
    }
  }

  void queues() {
    record(
        ProgramFrames.locationOf(new Throwable()),
        "the task must wait, because its executor has no free thread");
  }

  private void record(SourceLocation line, String description) {
    if (line.isKnown()) {
      recorder.accept(line, new Action.ThreadStep(description));
    }
  }
}
