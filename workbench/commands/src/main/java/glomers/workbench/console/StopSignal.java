package glomers.workbench.console;

import glomers.workbench.report.Store;
import glomers.workbench.text.TemporaryFiles;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * SIGINT (Ctrl-C), SIGTERM and SIGHUP. The signal makes the current run end early, which then has
 * some seconds to print and store its results. The exit status is the JVM's: 128 plus the number of
 * the signal. Thread-safe.
 */
public final class StopSignal {
  /** How long the exit of this process waits for the run to end. */
  private static final long SHUTDOWN_TIMEOUT_SECONDS = 10;

  /** After Ctrl-C, a node may die this long before the workbench gets the signal. */
  private static final long GRACE_MILLIS = 500;

  private final CountDownLatch requested = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);
  private Runnable stop = () -> {}; // guarded by this
  private boolean running; // guarded by this
  private volatile String kept = ""; // a sentence for the message about a stop

  /** A signal that never comes. */
  public StopSignal() {}

  /** Starts to listen for the signals. */
  public static StopSignal install() {
    StopSignal signal = new StopSignal();
    Runtime.getRuntime().addShutdownHook(new Thread(signal::stop, "stop"));
    return signal;
  }

  /**
   * Registers how to stop the run that begins now, until {@link Running#over}. After a stop, the
   * exit of this process waits for {@link #ended}.
   *
   * @param howToStop called at most once: by the thread of the signal, or here if the signal has
   *     already come
   */
  public Running running(Runnable howToStop) {
    synchronized (this) {
      stop = howToStop;
      running = true;
      if (isRequested()) {
        howToStop.run();
      }
    }
    return () -> {
      synchronized (this) {
        stop = () -> {};
        running = isRequested(); // after a signal, the results must still be printed
      }
    };
  }

  /** Makes a later stop tell the user where the records of a finished run are. */
  public void keeps(Store store) {
    kept = ". The history and the messages are in " + store.directory();
  }

  public boolean isRequested() {
    return requested.getCount() == 0;
  }

  /**
   * Waits for the signal for a short time; true if it has come. Ctrl-C goes to the nodes as well,
   * and one of them may die before this process gets the signal.
   */
  public boolean isRequestedSoon() throws InterruptedException {
    return requested.await(GRACE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** The finding of a test that was stopped at this time. */
  public static String finding(long nanos, String phase) {
    return String.format(
        Locale.ROOT,
        "the test was stopped at %.1f s (%s), so it has no verdict",
        nanos / 1e9,
        phase);
  }

  /** To be called when everything is printed and stored. */
  public void ended() {
    ended.countDown();
  }

  /** Stops the current run. False if there is none, and so nothing to wait for. */
  public synchronized boolean request() {
    requested.countDown();
    boolean wasRunning = running;
    stop.run();
    return wasRunning;
  }

  private void stop() {
    if (ended.getCount() == 0) {
      return; // the JVM ends normally
    }
    ProgressLine.disable();
    try {
      if (!request()) {
        System.err.println("glomers: stopped" + kept);
      } else if (!ended.await(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        System.err.println("glomers: stopped; some results may not have been stored" + kept);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    TemporaryFiles.deleteAll();
  }

  /** A run that can be stopped until it is over. */
  public interface Running {
    void over();
  }
}
