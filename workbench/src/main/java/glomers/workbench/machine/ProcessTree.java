package glomers.workbench.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A process and its descendants, as they were at one moment. Descendants count because the program
 * of a wrapper script does the work. Immutable.
 *
 * @param processes those that were running, the root first
 */
public record ProcessTree(List<ProcessHandle> processes, Proc proc) {
  /** The functions of the kernel in which a thread waits for a clock, or for another thread. */
  private static final Pattern SLEEPS = Pattern.compile("nanosleep|futex");

  private static final Pattern WAITS = Pattern.compile("\\) S [^)]*$"); // the state, after the name
  private static final double KIB_PER_MB = 1e6 / 1024;

  /** What the threads do at one moment. */
  public enum Activity {
    /** One of them runs, or waits for a processor or a disk. */
    RUNNING,
    /** They wait, perhaps for input. */
    READING,
    /** They wait for a clock or for each other, and not for input. */
    SLEEPING,
    /** This system does not tell. */
    UNKNOWN
  }

  public static ProcessTree of(ProcessHandle root) {
    Stream<ProcessHandle> all = Stream.concat(Stream.of(root), root.descendants());
    return new ProcessTree(all.filter(ProcessTree::isRunning).toList(), Proc.SYSTEM);
  }

  /** Java calls a zombie alive, but it has no command any more. */
  public static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && process.info().command().isPresent();
  }

  /** Those of the processes whose executable is of some kind. */
  public ProcessTree running(Predicate<Path> executable) {
    Predicate<ProcessHandle> runs =
        one -> one.info().command().map(Path::of).filter(executable).isPresent();
    return new ProcessTree(processes.stream().filter(runs).toList(), proc);
  }

  public boolean isEmpty() {
    return processes.isEmpty();
  }

  /**
   * Sends each process a signal. The shell does it, since not every system has an executable for
   * it.
   *
   * @param name the name without SIG, such as {@code STOP}
   */
  public void signal(String name) {
    String pids = processes.stream().map(one -> " " + one.pid()).collect(Collectors.joining());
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

  /** Resident memory now, in megabytes; empty if the system does not report it. */
  public OptionalDouble residentMegabytes() {
    return megabytes("VmRSS:");
  }

  /** The sum of the peak resident memory of each process, likewise. */
  public OptionalDouble peakMegabytes() {
    return megabytes("VmHWM:");
  }

  private OptionalDouble megabytes(String field) {
    return processes.stream()
        .flatMap(one -> proc.read(one.pid() + "/status").orElse("").lines())
        .filter(line -> line.startsWith(field))
        .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / KIB_PER_MB)
        .reduce(Double::sum);
  }

  /** Processor time so far, in nanoseconds; empty if the system does not report it. */
  public OptionalDouble cpuNanos() {
    return processes.stream()
        .flatMap(one -> one.info().totalCpuDuration().stream())
        .mapToDouble(Duration::toNanos)
        .reduce(Double::sum);
  }

  /**
   * For how long threads were ready to run while others had the processors, in nanoseconds; 0 if
   * the system does not report it.
   */
  public long waitedNanos() {
    return threads("schedstat").mapToLong(times -> Long.parseLong(times.split(" ", -1)[1])).sum();
  }

  /**
   * What the threads do now.
   *
   * @param hasOneThread whether only the first thread runs the program's code
   */
  public Activity activity(boolean hasOneThread) {
    List<String> states = threads("stat").toList();
    if (states.isEmpty() || !states.stream().allMatch(WAITS.asPredicate())) {
      return states.isEmpty() ? Activity.UNKNOWN : Activity.RUNNING;
    }
    List<Boolean> asleep = threads("wchan").map(SLEEPS.asPredicate()::test).toList();
    boolean firstSleeps =
        proc.read(processes.get(0).pid() + "/wchan").filter(SLEEPS.asPredicate()).isPresent();
    return firstSleeps && (hasOneThread || !asleep.contains(false))
        ? Activity.SLEEPING
        : Activity.READING;
  }

  private Stream<String> threads(String file) {
    return processes.stream().flatMap(one -> proc.readEach(one.pid() + "/task", file).stream());
  }
}
