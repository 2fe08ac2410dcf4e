package glomers.workbench.cluster.process;

import glomers.workbench.program.language.Languages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The memory and processor time of a process and its descendants, and what they wait for.
 * Descendants are included because a wrapper script's program does the work. Memory comes from
 * Linux's {@code /proc/PID/status}. Thread-safe.
 */
public final class ResourceUsage {
  private static final Path PROC = Path.of("/proc");
  private static final Pattern ASLEEP = Pattern.compile("nanosleep|futex");
  private static final Pattern ASLEEP_STATE = Pattern.compile("\\) S [^)]*$"); // after the name
  private static final double KIB_PER_MB = 1e6 / 1024;

  private ResourceUsage() {}

  /** Whether this system reports the memory of a process. */
  public static boolean reportsMemory() {
    return memory(ProcessHandle.current(), "VmRSS").findAny().isPresent();
  }

  /** Resident memory now, in megabytes; empty if the system does not report it. */
  public static OptionalDouble residentMegabytes(ProcessHandle process) {
    return sum(tree(process).flatMapToDouble(one -> memory(one, "VmRSS")));
  }

  /**
   * The sum of the peak resident memory of each process, in megabytes; empty if the system does not
   * report it.
   */
  public static OptionalDouble peakMegabytes(ProcessHandle process) {
    return sum(tree(process).flatMapToDouble(one -> memory(one, "VmHWM")));
  }

  /** Processor time so far, in nanoseconds; empty if the system does not report it. */
  public static OptionalDouble cpuNanos(ProcessHandle process) {
    return sum(
        tree(process)
            .flatMap(one -> one.info().totalCpuDuration().stream())
            .mapToDouble(Duration::toNanos));
  }

  /**
   * For how long the threads that live were ready to run while other programs had the processors,
   * in nanoseconds. It comes from Linux's {@code /proc/PID/task/TID/schedstat}; 0 if there is none.
   */
  public static long waitedNanos(ProcessHandle process) {
    return tree(process).mapToLong(ResourceUsage::waitedNanosAlone).sum();
  }

  private static long waitedNanosAlone(ProcessHandle process) {
    return threads(process, "schedstat").stream()
        .mapToLong(times -> Long.parseLong(times.split(" ", -1)[1]))
        .sum();
  }

  /**
   * Whether a thread may wait for input: no if each sleeps, or waits for another. It comes from
   * Linux's {@code /proc/PID/task/TID/wchan}, the function of the kernel in which a thread waits.
   */
  static boolean awaitsInput(ProcessHandle process) {
    List<String> waits = tree(process).flatMap(one -> threads(one, "wchan").stream()).toList();
    return waits.isEmpty() || !waits.stream().allMatch(function -> ASLEEP.matcher(function).find());
  }

  /** The ids of a process and of those that it has started. */
  static List<Long> processes(ProcessHandle process) {
    return tree(process).map(ProcessHandle::pid).sorted().toList();
  }

  /**
   * Whether each thread sleeps until something happens. It comes from Linux's {@code
   * /proc/PID/task/TID/stat}; no if there is none.
   */
  static boolean isAsleep(ProcessHandle process) {
    List<String> all = tree(process).flatMap(one -> threads(one, "stat").stream()).toList();
    return !all.isEmpty() && all.stream().allMatch(text -> ASLEEP_STATE.matcher(text).find());
  }

  /** Whether the first thread of a process may wait for input: no if it sleeps. */
  static boolean firstThreadAwaitsInput(ProcessHandle process) {
    try {
      Path wait = PROC.resolve(Long.toString(process.pid())).resolve("wchan");
      return !ASLEEP.matcher(Files.readString(wait)).find();
    } catch (IOException e) {
      return true; // there is no /proc, or the process has ended
    }
  }

  /**
   * The command of a process that a program has started and that still runs; empty if the program
   * has no interpreter: then it can't be told from a launcher, whose child is the program.
   */
  static Optional<String> startedByProgram(ProcessHandle process) {
    return tree(process)
        .filter(ResourceUsage::isInterpreter)
        .flatMap(ProcessHandle::children)
        .filter(child -> tree(child).noneMatch(ResourceUsage::isInterpreter))
        .flatMap(child -> child.info().commandLine().stream())
        .findFirst();
  }

  private static boolean isInterpreter(ProcessHandle process) {
    return process.info().command().map(Path::of).filter(Languages::isInterpreter).isPresent();
  }

  /** What this file says of each thread that lives; empty if there is no {@code /proc}. */
  private static List<String> threads(ProcessHandle process, String file) {
    List<String> texts = new ArrayList<>();
    Path threads = PROC.resolve(Long.toString(process.pid())).resolve("task");
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(threads)) {
      for (Path thread : entries) {
        texts.add(Files.readString(thread.resolve(file)));
      }
    } catch (IOException | DirectoryIteratorException e) {
      return texts; // there is no /proc, or a thread has ended meanwhile
    }
    return texts;
  }

  private static Stream<ProcessHandle> tree(ProcessHandle process) {
    return Stream.concat(Stream.of(process), process.descendants());
  }

  private static OptionalDouble sum(DoubleStream values) {
    return values.reduce(Double::sum);
  }

  private static DoubleStream memory(ProcessHandle process, String field) {
    Path status = PROC.resolve(Long.toString(process.pid())).resolve("status");
    try {
      return Files.readAllLines(status, StandardCharsets.ISO_8859_1).stream()
          .filter(line -> line.startsWith(field + ":"))
          .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / KIB_PER_MB);
    } catch (IOException e) {
      return DoubleStream.empty(); // there is no /proc, or the process has ended
    }
  }
}
