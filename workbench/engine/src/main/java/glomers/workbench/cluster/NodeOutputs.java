package glomers.workbench.cluster;

import glomers.workbench.guard.ProgramGuard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Tracks the outputs of a simulated node between a start and the next crash. An output is a sent
 * message or a disk sync; a crash can interrupt a handler at any output. Confined to the event-loop
 * thread.
 */
final class NodeOutputs {
  private final StringBuilder disk;
  private final List<String> unsynced = new ArrayList<>();
  private final long earlier; // the number of outputs before the latest restart
  private long count;
  private long countBeforeCall;
  private int interruptAt; // which of a handler's outputs to interrupt (1-based); 0 for none
  private Runnable interruption = () -> {};
  private boolean over;

  private NodeOutputs(StringBuilder disk, long earlier) {
    this.disk = disk;
    this.earlier = earlier;
  }

  /** Creates the tracker for a node's first start, with an empty disk. */
  static NodeOutputs ofFirstLife() {
    return new NodeOutputs(new StringBuilder(), 0);
  }

  /**
   * Creates the tracker that replaces this one when the node restarts after a crash. The new
   * tracker keeps the data that was synced to the disk, but not the unsynced data.
   */
  NodeOutputs ofNextLife() {
    return new NodeOutputs(disk, earlier + count);
  }

  /**
   * Returns the number of outputs before the latest restart. The restarted node assigns RPC ids
   * above this number, so that it never reuses an id.
   */
  long earlier() {
    return earlier;
  }

  /** Returns the text that has been synced to the disk. */
  String stored() {
    return disk.toString();
  }

  /** Marks the start of a call into the program's code. */
  void callBegins() {
    countBeforeCall = count;
  }

  /** Marks the node as stopped. Any later attempt at output throws, aborting the calling code. */
  void end() {
    over = true;
  }

  boolean isOver() {
    return over;
  }

  /**
   * Schedules an action to interrupt a handler. For example, if {@code output} is 2, the action
   * runs at a handler's second output. It runs at once if {@code output} is 0 or the node has
   * stopped.
   */
  void interrupt(int output, Runnable action) {
    interruptAt = output;
    interruption = action;
    if (output == 0 || over) {
      action.run();
    }
  }

  /** Counts an outgoing message. Throws if the node crashes before the message is sent. */
  void sends() {
    if (!countOutput()) {
      throw ProgramGuard.crashed();
    }
  }

  /** Buffers a line until the next sync. This does not count as an output. */
  void store(String line) {
    unsynced.add(line);
  }

  /**
   * Writes the buffered lines to the disk. If the node crashes during this sync, only the first
   * half of the lines is written.
   */
  void sync() {
    boolean completes = unsynced.isEmpty() || countOutput();
    List<String> written = unsynced.subList(0, completes ? unsynced.size() : unsynced.size() / 2);
    written.forEach(line -> disk.append(line).append('\n'));
    written.clear();
    if (!completes) {
      throw ProgramGuard.crashed();
    }
  }

  boolean isSynced() {
    return unsynced.isEmpty();
  }

  /** Returns the lines that have been stored but not yet synced. */
  List<String> unsynced() {
    return Collections.unmodifiableList(unsynced);
  }

  /** Counts an output and runs the interruption if it is due. Returns whether the node survived. */
  private boolean countOutput() {
    if (over) {
      throw ProgramGuard.crashed();
    }
    count++;
    if (count - countBeforeCall == interruptAt) {
      interruptAt = 0;
      interruption.run();
    }
    return !over;
  }
}
