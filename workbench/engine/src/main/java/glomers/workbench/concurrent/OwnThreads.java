package glomers.workbench.concurrent;

import glomers.common.protocol.Message;
import glomers.workbench.finding.Located;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides on which of a node's own threads an event runs, and when. Confined to the simulation's
 * threads.
 */
final class OwnThreads {
  private final NodeThreads node;
  private final Map<Object, OwnThread> byName = new LinkedHashMap<>();
  private Optional<Located> longWait = Optional.empty();

  OwnThreads(NodeThreads node) {
    this.node = node;
  }

  /** Runs an event now, or queues it behind the task that waits on its thread. */
  void submit(Object cause, Runnable event) {
    OwnThread main = byName.get(NodeThreads.START);
    OwnThread thread = byName.get(nameFor(cause));
    if (main != null && main.isBusy() && cause instanceof Message) {
      main.backlog.add(() -> submit(cause, event));
    } else if (thread != null && (thread.isBusy() || !thread.backlog.isEmpty())) {
      thread.backlog.add(event);
    } else {
      event.run();
    }
  }

  /** Runs a queued event whose thread is free again. Returns whether there was one. */
  boolean runQueued() {
    for (OwnThread thread : byName.values()) {
      if (!thread.isBusy() && !thread.backlog.isEmpty()) {
        thread.backlog.poll().run();
        return true;
      }
    }
    return false;
  }

  /** Gives the code of an event to its thread, which must be free. */
  void begin(Object cause, Runnable code) {
    byName
        .computeIfAbsent(nameFor(cause), name -> new OwnThread(node, name.toString()))
        .begin(cause, code);
  }

  /** Returns the name of the thread that an event needs; null if it needs none. */
  private Object nameFor(Object cause) {
    return switch (cause) {
      case Message message -> node.host.handlerOf(message.src());
      case Alarm _ -> null;
      case Runnable _ -> "timers";
      default -> NodeThreads.START;
    };
  }

  /** Remembers the first task that holds up its thread for long, since it may yet end. */
  void noteLongWait() {
    for (OwnThread thread : byName.values()) {
      longWait = longWait.or(thread::longWait);
    }
  }

  Optional<Located> longWait() {
    return longWait;
  }

  void restartClocks() {
    byName.values().forEach(OwnThread::restartClock);
  }
}
