package glomers.workbench.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A snapshot of a process and its descendants. Descendants are included because the root may be
 * only a wrapper script that starts the real program. Immutable.
 *
 * @param processes the processes that were running when the snapshot was taken, root first
 */
public record ProcessTree(List<ProcessHandle> processes, Proc proc) {
  /** Matches the kernel functions in which a thread sleeps or waits for another thread. */
  private static final Pattern SLEEP_FUNCTIONS = Pattern.compile("nanosleep|futex");

  /** Matches the contents of a thread's {@code stat} file if the thread is waiting (state S). */
  private static final Pattern WAITING_STATE = Pattern.compile("\\) S [^)]*$");

  private static final double KIB_PER_MB = 1e6 / 1024;

  /** The combined state of all threads in a process tree at one moment. */
  public enum Activity {
    /** At least one thread is running, or is waiting for a processor or a disk. */
    RUNNING,
    /** All threads are waiting, possibly for input. */
    READING,
    /** The program's threads are sleeping or waiting for each other, rather than for input. */
    SLEEPING,
    /** The operating system does not report thread states. */
    UNKNOWN
  }

  public static ProcessTree of(ProcessHandle root) {
    Stream<ProcessHandle> all = Stream.concat(Stream.of(root), scan(root::descendants));
    return new ProcessTree(all.filter(ProcessTree::isRunning).toList(), Proc.SYSTEM);
  }

  /**
   * Runs a listing such as {@link ProcessHandle#descendants}, and returns no processes if it fails.
   * On macOS, that can happen while many processes start (JDK-8339487).
   */
  public static Stream<ProcessHandle> scan(Supplier<Stream<ProcessHandle>> listing) {
    try {
      return listing.get();
    } catch (RuntimeException e) { // the JDK throws nothing more specific
      return Stream.empty();
    }
  }

  /**
   * Whether a process is alive and not a zombie. Java reports zombies as alive, so they are
   * recognised by their empty {@code info().command()}.
   */
  public static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && process.info().command().isPresent();
  }

  /** Returns the subset of these processes whose executable matches the predicate. */
  public ProcessTree running(Predicate<Path> executable) {
    Predicate<ProcessHandle> runs =
        process -> process.info().command().map(Path::of).filter(executable).isPresent();
    return new ProcessTree(processes.stream().filter(runs).toList(), proc);
  }

  public boolean isEmpty() {
    return processes.isEmpty();
  }

  /**
   * Sends a signal to each process. Uses the shell's built-in {@code kill}, because not every
   * system has a {@code kill} executable.
   *
   * @param name the signal's name without the SIG prefix, such as {@code STOP}
   */
  public void signal(String name) {
    String pids =
        processes.stream().map(process -> " " + process.pid()).collect(Collectors.joining());
    try {
      if (!isEmpty()) {
        new ProcessBuilder("/bin/sh", "-c", "kill -s " + name + pids).start().waitFor();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("SIG" + name + " can't be sent: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the current total resident memory in megabytes, or empty if it is unknown. */
  public OptionalDouble residentMegabytes() {
    return megabytes("VmRSS:");
  }

  /** Returns the sum of each process's peak resident memory in megabytes, if known. */
  public OptionalDouble peakMegabytes() {
    return megabytes("VmHWM:");
  }

  private OptionalDouble megabytes(String field) {
    return processes.stream()
        .flatMap(process -> proc.read(process.pid() + "/status").orElse("").lines())
        .filter(line -> line.startsWith(field))
        .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / KIB_PER_MB)
        .reduce(Double::sum);
  }

  /** Processor time so far, in nanoseconds; empty if the system does not report it. */
  public OptionalDouble cpuNanos() {
    return processes.stream()
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .mapToDouble(Duration::toNanos)
        .reduce(Double::sum);
  }

  /**
   * Returns the total time that runnable threads have spent waiting for a processor, in
   * nanoseconds; 0 if the system does not report it.
   */
  public long waitedNanos() {
    return readPerThread("schedstat")
        .mapToLong(times -> Long.parseLong(times.split(" ", -1)[1]))
        .sum();
  }

  /** Samples the current state of the threads. */
  public Activity activity() {
    List<String> states = readPerThread("stat").toList();
    if (states.isEmpty() || !states.stream().allMatch(WAITING_STATE.asPredicate())) {
      return states.isEmpty() ? Activity.UNKNOWN : Activity.RUNNING;
    }
    List<Boolean> asleep = readPerThread("wchan").map(SLEEP_FUNCTIONS.asPredicate()::test).toList();
    return asleep.isEmpty() || asleep.contains(false) ? Activity.READING : Activity.SLEEPING;
  }

  private Stream<String> readPerThread(String file) {
    return processes.stream()
        .flatMap(process -> proc.readEach(process.pid() + "/task", file).stream());
  }
}
