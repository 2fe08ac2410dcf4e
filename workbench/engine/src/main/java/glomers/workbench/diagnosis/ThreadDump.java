package glomers.workbench.diagnosis;

import glomers.workbench.program.executable.ProgramFile;
import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Line;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Interprets the thread dump that a process writes on SIGQUIT. A Go program writes it to STDERR and
 * exits; a JVM writes it to STDOUT. Other programs are not sent the signal, because it would only
 * terminate them. Thread-safe.
 */
final class ThreadDump {
  /** The marker that Go's linker embeds in every executable. */
  private static final String GO_BUILD_MARKER = "\u00ff Go buildinf:";

  /** Caches which files are Go executables, because rereading them would stall the event loop. */
  private static final Map<Map.Entry<Path, Long>, Boolean> IS_GO = new ConcurrentHashMap<>();

  private static final int MAX_THREADS = 3;
  private static final int MAX_CALLERS = 3;

  private static final Pattern LOCK = Pattern.compile("(?i).*lock");

  private ThreadDump() {}

  /** Whether an executable writes a thread dump when it receives SIGQUIT. */
  static boolean isWrittenBy(Path file) {
    return Languages.JAVA.isInterpreter(file) || ends(file);
  }

  /** Whether an executable exits after writing its thread dump, as Go programs do. */
  static boolean ends(Path file) {
    return IS_GO.computeIfAbsent(
        Map.entry(file, file.toFile().lastModified()),
        version -> ProgramFile.contains(file, GO_BUILD_MARKER));
  }

  /**
   * Describes where the program's own code is stuck, in a phrase such as {@code is waiting at
   * main.go:41 for Node.SyncRPC}. Threads that are waiting for input are ignored. Returns empty if
   * the output shows no thread stuck in that code.
   */
  static Optional<String> words(Stderr output) {
    List<ThreadSummary> summaries =
        output.first(Line.THREAD_DUMP).stream()
            .flatMap(dump -> dump.rest().events(Line.THREAD))
            .filter(
                thread ->
                    !thread.ownLocations().isEmpty()
                        && thread.trace().first(Line.INPUT_FRAME).isEmpty())
            .map(ThreadDump::summarize)
            .toList();
    // Busy threads keep the others waiting, so prefer them. An idle main thread is often just
    // waiting for other threads or for input, so it is the last choice.
    boolean anyBusy = summaries.stream().anyMatch(ThreadSummary::isBusy);
    boolean anyNonMain = summaries.stream().anyMatch(summary -> !summary.isMain);
    List<ThreadSummary> shown =
        summaries.stream()
            .filter(summary -> anyBusy ? summary.isBusy : !summary.isMain || !anyNonMain)
            .toList();
    // Show one thread that is waiting for a lock, and then the threads that may hold that lock.
    return Stream.concat(
            shown.stream().filter(ThreadSummary::awaitsLock).limit(1),
            shown.stream().sorted(Comparator.comparing(ThreadSummary::awaitsLock)))
        .map(ThreadSummary::text)
        .distinct()
        .limit(MAX_THREADS)
        .reduce((first, next) -> first + ". Another thread " + next);
  }

  private record ThreadSummary(boolean isMain, boolean isBusy, boolean awaitsLock, String text) {}

  private static ThreadSummary summarize(Stderr.Event thread) {
    boolean isMain = thread.group("main").isPresent();
    List<String> locations = thread.ownLocations().stream().map(Object::toString).toList();
    String state =
        thread.trace().first(Line.THREAD_STATE).orElse(thread).group("state").orElse("unknown");
    String call =
        thread.frames().stream()
            .takeWhile(frame -> !frame.isOwn())
            .map(Stderr.Frame::function)
            .filter(function -> !function.startsWith("runtime.")) // skip Go's runtime functions
            .reduce("", (inner, outer) -> outer);
    if (!state.toLowerCase(Locale.ROOT).startsWith("run")) {
      String what = call.isEmpty() ? " (" + state + ")" : ", in " + call;
      boolean awaitsLock = state.equals("BLOCKED") || LOCK.matcher(call).matches();
      return new ThreadSummary(
          isMain, false, awaitsLock, "is waiting at " + locations.get(0) + what);
    }
    // An endless loop may be in a caller of the current function, so list the callers too.
    List<String> outer = locations.subList(1, Math.min(locations.size(), 1 + MAX_CALLERS));
    String callers = outer.isEmpty() ? "" : ", called from " + String.join(", called from ", outer);
    String inside = call.isEmpty() ? "" : ", in " + call;
    // A runnable JVM thread may be waiting for input in native code, so native calls count as idle.
    boolean isBusy =
        thread.trace().lines().stream().limit(2).noneMatch(line -> line.contains("Native Method"));
    return new ThreadSummary(
        isMain,
        isBusy,
        false,
        (isBusy ? "is running at " : "is at ") + locations.get(0) + inside + callers);
  }
}
