package glomers.common.io;

import glomers.common.node.Environment;
import glomers.common.node.LogEntry;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * The environment of a real process: messages as lines, real timers, the real clock. Thread-safe.
 */
final class ProcessEnvironment implements Environment {
  private final MessageCodec codec;
  private final LineWriter out;
  private final PrintStream log;
  private DiskFile disk; // null until the program asks for its disk
  private final RandomGenerator random = new Random(); // thread-safe, unlike most generators
  private final ScheduledThreadPoolExecutor timers =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().name("timers").daemon().factory());

  ProcessEnvironment(MessageCodec codec, LineWriter out, PrintStream log) {
    this.codec = codec;
    this.out = out;
    this.log = log;
    timers.setRemoveOnCancelPolicy(true); // an answered RPC leaves no timer behind
  }

  @Override
  public void send(Message message) {
    out.write(codec.encode(message));
  }

  @Override
  public Timer runLater(Duration delay, Runnable task) {
    ScheduledFuture<?> scheduled =
        timers.schedule(() -> runLogged(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    return () -> scheduled.cancel(false);
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public void log(String text) {
    log.println(text);
  }

  @Override
  public void debug(LogEntry entry) {
    if (LogLevel.isDebug()) {
      report(entry);
    }
  }

  @Override
  public String stored() {
    String path = System.getenv("GLOMERS_DISK"); // null under Maelstrom
    try {
      disk = path == null ? DiskFile.temporary() : new DiskFile(Path.of(path));
      return disk.read();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void store(String line) {
    disk.add(line);
  }

  @Override
  public void sync() {
    disk.sync();
  }

  /** A thousand million for each time that the workbench started the node again. */
  @Override
  public long lastRpc() {
    return 1_000_000_000 * Long.parseLong(System.getenv().getOrDefault("GLOMERS_RESTARTS", "0"));
  }

  private void runLogged(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      report(new LogEntry.TimerFailed(false, e));
    }
  }
}
