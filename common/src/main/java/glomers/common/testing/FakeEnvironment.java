package glomers.common.testing;

import glomers.common.node.Environment;
import glomers.common.node.LogEntry;
import glomers.common.protocol.Message;
import glomers.common.protocol.RecordMapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * An environment in memory, which a test controls: messages gather in a list, and time stands still
 * until the test advances it. Not thread-safe.
 */
public final class FakeEnvironment implements Environment {
  private static final int MAX_AT_ONCE = 1_000_000; // tasks that may run without time advancing

  private final TreeSet<Task> tasks = // not a queue: cancelling a task must be cheap
      new TreeSet<>(Comparator.comparingLong(Task::time).thenComparingLong(Task::number));
  private final List<String> log = new ArrayList<>();
  private final List<String> debugLog = new ArrayList<>();
  private final RandomGenerator random = new Random(0);
  private List<Message> sent = new ArrayList<>();
  private long now;
  private long taskCount;
  private int maxBacklog = Integer.MAX_VALUE;
  Runnable onUse = () -> {}; // runs before each call that a program can make

  @Override
  public void send(Message message) {
    onUse.run();
    sent.add(RecordMapper.copy(message));
    checkBacklog();
  }

  @Override
  public Timer runLater(Duration delay, Runnable task) {
    onUse.run();
    Task added = new Task(later(delay), taskCount++, Objects.requireNonNull(task));
    tasks.add(added);
    checkBacklog();
    return () -> tasks.remove(added);
  }

  @Override
  public long nanoTime() {
    onUse.run();
    return now;
  }

  @Override
  public RandomGenerator random() {
    onUse.run();
    return random;
  }

  @Override
  public void log(String text) {
    onUse.run();
    log.add(text);
  }

  @Override
  public void debug(LogEntry entry) {
    debugLog.add(entry.text());
  }

  /**
   * Advances the clock, and runs every task that becomes due, each at its own time.
   *
   * @throws AssertionError if tasks without delay set each other endlessly
   */
  public void advance(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("can't advance by a negative duration: " + time);
    }
    long end = later(time);
    int atOnce = 0;
    checkBacklog();
    while (!tasks.isEmpty() && tasks.first().time <= end) {
      Task task = tasks.pollFirst();
      atOnce = task.time == now ? atOnce + 1 : 0;
      if (atOnce > MAX_AT_ONCE) {
        throw new AssertionError(
            MAX_AT_ONCE
                + " timer tasks ran at the same instant. Do they schedule each other with no"
                + " delay?");
      }
      now = task.time;
      task.action.run();
      checkBacklog();
    }
    now = end;
  }

  /** See {@link TestNode#limitBacklog}. */
  void limitBacklog(int max) {
    maxBacklog = max;
  }

  /**
   * Throws if the backlog exceeds its limit. The runtime catches what a handler or a timer throws,
   * so the methods that a test calls must check, too.
   */
  private void checkBacklog() {
    if (sent.size() + tasks.size() > maxBacklog) {
      throw new AssertionError(
          "the node has piled up more than "
              + maxBacklog
              + " messages and timers. Does it send or set timers in an endless loop?");
    }
  }

  private long later(Duration delay) {
    long nanos = delay.toNanos();
    return nanos > Long.MAX_VALUE - now ? Long.MAX_VALUE : now + nanos; // it saturates
  }

  /** The messages sent since the last call, in order. */
  public List<Message> takeSent() {
    checkBacklog();
    List<Message> taken = List.copyOf(sent);
    sent = new ArrayList<>();
    return taken;
  }

  /** Everything that was logged. */
  public List<String> log() {
    return List.copyOf(log);
  }

  /** Everything that was logged at the level {@code debug}. */
  public List<String> debugLog() {
    return List.copyOf(debugLog);
  }

  /** The number of timers that have neither run nor been cancelled. */
  public int pendingTimers() {
    return tasks.size();
  }

  private record Task(long time, long number, Runnable action) {}
}
