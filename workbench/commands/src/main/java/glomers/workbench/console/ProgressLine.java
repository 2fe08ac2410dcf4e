package glomers.workbench.console;

import glomers.workbench.machine.Daemon;
import glomers.workbench.text.Lines;
import glomers.workbench.text.StatusLine;
import java.util.function.Supplier;

/**
 * Shows the progress of a long activity on STDERR, if that is a terminal. It uses no terminal
 * library, because JLine resets the signal handlers that {@link StopSignal} needs. Only one thread
 * may call its methods.
 */
public final class ProgressLine implements AutoCloseable {
  static final int UPDATE_MILLIS = 250;
  private static final int BAR_WIDTH = 10;

  private static boolean isEnabled = Terminal.STDERR; // guarded by the class

  private final String name;
  private final long startNanos = System.nanoTime();
  private long nextDrawMillis;
  private Supplier<String> work; // null unless followed; guarded by this
  private boolean isClosed; // guarded by this

  /** Creates a line that begins with {@code name}. It appears at the first update. */
  public ProgressLine(String name) {
    this.name = name;
  }

  /**
   * Describes work that can't update the line itself. From a second after the first call until the
   * line is closed, a thread shows the latest description and the age of the line.
   */
  public synchronized void follow(Supplier<String> description) {
    if (work == null && Terminal.STDERR) {
      Daemon.start("progress", this::showWork);
    }
    work = description;
  }

  private synchronized void showWork() throws InterruptedException {
    for (wait(1000); !isClosed; wait(UPDATE_MILLIS)) {
      show(work.get() + " (" + elapsedMillis() / 1000 + " s so far)");
    }
  }

  /** Shows a message, unless the line has just been drawn. */
  public void show(String message) {
    if (elapsedMillis() >= nextDrawMillis) {
      nextDrawMillis = elapsedMillis() + UPDATE_MILLIS;
      String line = name + " " + message;
      print(StatusLine.of(line.substring(0, Math.min(line.length(), Lines.width()))));
    }
  }

  /** Shows a bar and a message, unless the line has just been drawn. */
  public void show(long done, long total, String unit, String message) {
    int percent = (int) Math.min(100, 100.0 * done / total);
    int filled = BAR_WIDTH * percent / 100;
    String bar = "[" + "#".repeat(filled) + "-".repeat(BAR_WIDTH - filled) + "] ";
    show(percent + "% " + bar + Math.min(done, total) + "/" + total + " " + unit + ", " + message);
  }

  /** Adds the remaining time to the bar. The units must take about equally long. */
  void showWithEstimate(long done, long total, String unit, String message) {
    long seconds = (long) Math.ceil(elapsedMillis() / 1e3 * (total - done) / done);
    String time = seconds < 120 ? seconds + " s" : seconds / 60 + " min";
    show(done, total, unit, time + " left, " + message);
  }

  /** Shows that a step begins, however recently the line was drawn. */
  public void begin(String what, int number, int total) {
    nextDrawMillis = 0;
    show(number, total, "steps", what);
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (nextDrawMillis > 0) { // otherwise the row has text of others, such as the shell's prompt
      erase();
    }
  }

  /** Erases the current line, to make room for other output. */
  public static void erase() {
    print(StatusLine.ERASE);
  }

  /** Erases the current line and the terminal's echo of Ctrl-C, and hides all further progress. */
  static synchronized void disable() {
    erase();
    isEnabled = false;
  }

  private long elapsedMillis() {
    return (System.nanoTime() - startNanos) / 1_000_000;
  }

  private static synchronized void print(String text) {
    if (isEnabled) {
      System.err.print(text);
    }
  }
}
