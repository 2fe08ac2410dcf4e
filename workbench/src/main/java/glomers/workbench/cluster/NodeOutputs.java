package glomers.workbench.cluster;

import glomers.workbench.guard.ProgramGuard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The outputs of a simulated node, which are its messages and the syncs of its disk. A crash can
 * interrupt a handler at one of them. Confined to the event-loop thread.
 */
final class NodeOutputs {
  private final StringBuilder disk;
  private final List<String> unsynced = new ArrayList<>();
  private final long earlier; // of the lives before
  private long count;
  private long countBefore; // the current call
  private int interrupted; // the output of a call at which something happens; 0 if nothing does
  private Runnable interruption = () -> {};
  private boolean over;

  private NodeOutputs(StringBuilder disk, long earlier) {
    this.disk = disk;
    this.earlier = earlier;
  }

  /** Those of a node with an empty disk. */
  static NodeOutputs ofFirstLife() {
    return new NodeOutputs(new StringBuilder(), 0);
  }

  /** Those of the same node after a crash. */
  NodeOutputs ofNextLife() {
    return new NodeOutputs(disk, earlier + count);
  }

  /** How many there were in earlier lives, which no id of an RPC exceeds. */
  long earlier() {
    return earlier;
  }

  /** What is on the disk. */
  String stored() {
    return disk.toString();
  }

  /** A call of the program's code begins. */
  void callBegins() {
    countBefore = count;
  }

  /** The node stops: from now on, an output ends the code that wants it. */
  void end() {
    over = true;
  }

  boolean isOver() {
    return over;
  }

  /** See {@link Cluster#atOutput}. */
  void interrupt(int output, Runnable action) {
    interrupted = output;
    interruption = action;
    if (output == 0 || over) {
      action.run();
    }
  }

  /** The program is about to send a message. */
  void sends() {
    if (!next()) {
      throw ProgramGuard.crashed();
    }
  }

  /** The program stores a line, which is not an output yet. */
  void store(String line) {
    unsynced.add(line);
  }

  /** The program syncs. If the node crashes now, the disk has the first half of the lines. */
  void sync() {
    boolean isWhole = unsynced.isEmpty() || next();
    List<String> written = unsynced.subList(0, isWhole ? unsynced.size() : unsynced.size() / 2);
    written.forEach(line -> disk.append(line).append('\n'));
    written.clear();
    if (!isWhole) {
      throw ProgramGuard.crashed();
    }
  }

  boolean isSynced() {
    return unsynced.isEmpty();
  }

  /** What was stored and not synced. */
  List<String> unsynced() {
    return Collections.unmodifiableList(unsynced);
  }

  /** Returns false if the node crashes at this output. */
  private boolean next() {
    if (over) {
      throw ProgramGuard.crashed();
    }
    count++;
    if (count - countBefore == interrupted) {
      interrupted = 0;
      interruption.run();
    }
    return !over;
  }
}
