package glomers.workbench.concurrent;

import java.util.Optional;

/**
 * The task of a timer that stands for the JDK's clock. Unlike the library's timers, it needs none
 * of the node's own threads, because it only wakes or starts threads.
 */
public final class Alarm implements Runnable {
  private final Kind kind;
  private final Runnable action;

  /** What an alarm is for. */
  public enum Kind {
    SLEEP("a sleep ends"),
    TIMEOUT("a wait times out"),
    IDLE("an idle thread of a pool ends"),
    TASK("a scheduled task is due");

    private final String words;

    Kind(String words) {
      this.words = words;
    }

    /** Whether the alarm only ends a wait. */
    public boolean endsWait() {
      return this != TASK;
    }

    /** Says what happens when the alarm fires. */
    public String words() {
      return words;
    }
  }

  Alarm(Kind kind, Runnable action) {
    this.kind = kind;
    this.action = action;
  }

  /** Returns the kind of a timer's task; empty if the timer is one of the library. */
  public static Optional<Kind> kindOf(Runnable task) {
    return task instanceof Alarm alarm ? Optional.of(alarm.kind) : Optional.empty();
  }

  /** Whether a timer's task only wakes a thread. */
  public static boolean endsWait(Runnable task) {
    return task instanceof Alarm alarm && alarm.kind.endsWait();
  }

  @Override
  public void run() {
    action.run();
  }
}
