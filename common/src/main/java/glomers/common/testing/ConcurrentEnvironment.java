package glomers.common.testing;

import glomers.common.node.Environment;
import glomers.common.node.LogEntry;
import glomers.common.protocol.Message;
import glomers.common.protocol.RecordMapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An environment for many threads at once. Messages gather in a list. Time stands still: a timer's
 * task runs when the test fires it. A race shows only in some runs, so a test should repeat, each
 * time with a new node. Thread-safe.
 */
public final class ConcurrentEnvironment implements Environment {
  private static final long TIMEOUT_SECONDS = 60;
  private static final int MAX_QUOTED_CHARS = 400;

  private final Queue<Message> sent = new ConcurrentLinkedQueue<>();
  private final Queue<String> log = new ConcurrentLinkedQueue<>();
  private final Queue<LogEntry.Failure> failures = new ConcurrentLinkedQueue<>();
  private final NavigableMap<Long, Runnable> timers = new ConcurrentSkipListMap<>(); // by number
  private final AtomicLong timerCount = new AtomicLong();
  private final RandomGenerator random = new Random(0);
  private final Consumer<Message> network;

  public ConcurrentEnvironment() {
    this(message -> {});
  }

  /**
   * @param network called with each message that is sent, on the thread that sends it
   */
  public ConcurrentEnvironment(Consumer<Message> network) {
    this.network = Objects.requireNonNull(network, "network");
  }

  /**
   * Runs the task on several threads, which start together, and waits until all have ended.
   *
   * @param task gets the number of its thread, from 0
   * @throws AssertionError if a task throws, with that as its cause, or runs for a minute
   */
  public static void runConcurrently(int threads, IntConsumer task) throws InterruptedException {
    ExecutorService executor = Executors.newFixedThreadPool(threads);
    CyclicBarrier start = new CyclicBarrier(threads);
    List<Callable<Void>> tasks = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      int number = i;
      tasks.add(() -> {
        start.await();
        task.accept(number);
        return null;
      });
    }
    try {
      for (Future<Void> end : executor.invokeAll(tasks, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        end.get();
      }
    } catch (ExecutionException e) {
      throw new AssertionError("a task failed: " + e.getCause(), e.getCause());
    } catch (CancellationException e) {
      throw new AssertionError("a task ran for more than " + TIMEOUT_SECONDS + " s", e);
    } finally {
      executor.shutdownNow();
    }
  }

  @Override
  public void send(Message message) {
    Message copy = RecordMapper.copy(message);
    sent.add(copy);
    network.accept(copy);
  }

  @Override
  public Timer runLater(Duration delay, Runnable task) {
    long number = timerCount.incrementAndGet();
    timers.put(number, Objects.requireNonNull(task));
    return () -> timers.remove(number);
  }

  @Override
  public long nanoTime() {
    return 0;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public void log(String text) {
    log.add(text);
  }

  @Override
  public void report(LogEntry entry) {
    log(entry.text());
    if (entry instanceof LogEntry.Failure failure) {
      failures.add(failure);
    }
  }

  /** The messages sent since the last call. The messages of one thread are in order. */
  public List<Message> takeSent() {
    List<Message> taken = new ArrayList<>();
    for (Message next = sent.poll(); next != null; next = sent.poll()) {
      taken.add(next);
    }
    return taken;
  }

  /** Everything that was logged. */
  public List<String> log() {
    return List.copyOf(log);
  }

  /**
   * Fails the test if the program threw an exception. The runtime catches and logs a program's
   * exceptions, so a test would not notice them otherwise.
   *
   * @param program the class to look for in a stack trace
   * @throws AssertionError with the start of the log's entry, and the program's line in it
   */
  void assertNoException(Class<?> program) {
    LogEntry.Failure first = failures.peek();
    if (first != null) {
      String quote = first.text().lines().limit(2).collect(Collectors.joining(": "));
      if (quote.length() > MAX_QUOTED_CHARS) {
        quote = quote.substring(0, MAX_QUOTED_CHARS) + "...";
      }
      throw new AssertionError(quote + location(first.thrown(), program));
    }
  }

  private static String location(Throwable thrown, Class<?> program) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .takeWhile(new HashSet<>()::add) // causes may form a cycle
        .flatMap(cause -> Stream.of(cause.getStackTrace()))
        .filter(frame -> (frame.getClassName() + "$").startsWith(program.getName() + "$"))
        .findFirst()
        .map(frame -> "\n  in " + frame)
        .orElse("");
  }

  /**
   * Runs the tasks of all pending timers on this thread, in the order in which they were set,
   * whatever their delay. A timer that a task sets waits for the next call.
   */
  public void fireTimers() {
    for (Long number : List.copyOf(timers.keySet())) {
      Runnable task = timers.remove(number);
      if (task != null) { // not cancelled by an earlier task
        task.run();
      }
    }
  }
}
