package glomers.workbench.diagnosis;

import glomers.workbench.diagnosis.StackFormat.Frame;
import glomers.workbench.finding.Located;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.program.executable.ProgramFile;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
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

  private static final Pattern HEADING =
      Pattern.compile(
          "SIGQUIT: quit.*|fatal error: all goroutines are asleep.*|Full thread dump .*");

  private static final Pattern GO_THREAD =
      Pattern.compile("(?m)^goroutine (?:(?<main>1)|\\d+) .*\\[(?<state>[^,\\]]+).*\\]:$");

  private static final Pattern JVM_THREAD =
      Pattern.compile(
          "(?m)^(?:\"(?:(?<main>main)|[^\"]*)\" #\\d+ .*\\n\\s+java\\.lang\\.Thread\\.State:|#\\d+ \".*\" virtual) (?<state>\\w+)");

  /** Matches a frame which shows that its thread is waiting for input. */
  private static final Pattern READS_INPUT =
      Pattern.compile("os\\.\\(\\*File\\)\\.Read\\(|java\\.io\\.FileInputStream\\.read");

  private ThreadDump() {}

  /** Whether an executable writes a thread dump when it receives SIGQUIT. */
  static boolean isWrittenBy(Path file) {
    return file.endsWith("java") || ends(file);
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
  static Optional<Located> words(Stderr output) {
    List<String> stacks = output.from(HEADING.asMatchPredicate()).paragraphs();
    List<ThreadSummary> summaries =
        stacks.stream()
            .filter(READS_INPUT.asPredicate().negate())
            .flatMap(stack -> summarize(stack).stream())
            .toList();
    // Busy threads keep the others waiting, so prefer them. An idle main thread is often just
    // waiting for other threads or for input, so it is the last choice, unless it wants a lock.
    boolean anyBusy = summaries.stream().anyMatch(ThreadSummary::isBusy);
    boolean anyNonMain = summaries.stream().anyMatch(summary -> !summary.isMain);
    List<ThreadSummary> shown =
        summaries.stream()
            .filter(summary ->
                anyBusy ? summary.isBusy : !summary.isMain || summary.awaitsLock || !anyNonMain)
            .toList();
    // A node that still reads may have forgotten to reply, and its other threads may just be idle.
    boolean mayBeIdle =
        stacks.stream().anyMatch(READS_INPUT.asPredicate())
            && shown.stream().noneMatch(it -> it.isBusy || it.awaitsLock);
    // Show one thread that is waiting for a lock, and then the threads that may hold that lock.
    return Stream.concat(
            shown.stream().filter(ThreadSummary::awaitsLock).limit(1),
            shown.stream().sorted(Comparator.comparing(ThreadSummary::awaitsLock)))
        .map(ThreadSummary::text)
        .distinct()
        .limit(MAX_THREADS)
        .reduce((first, next) -> Located.of(first, ". Another thread ", next))
        .map(text ->
            mayBeIdle ? Located.of("is still reading its STDIN. Another thread ", text) : text);
  }

  private record ThreadSummary(boolean isMain, boolean isBusy, boolean awaitsLock, Located text) {}

  /** Describes one thread; empty unless its stack has the program's own code. */
  private static Optional<ThreadSummary> summarize(String stack) {
    boolean isGo = GO_THREAD.matcher(stack).find();
    Matcher thread = (isGo ? GO_THREAD : JVM_THREAD).matcher(stack);
    List<Frame> frames = (isGo ? StackFormat.GO : StackFormat.JVM).frames(stack);
    if (!thread.find() || frames.stream().noneMatch(Frame::isOwn)) {
      return Optional.empty();
    }
    // A runnable JVM thread may be waiting in native code, so native calls count as idle.
    boolean isNative =
        stack
            .substring(thread.end())
            .lines()
            .limit(2)
            .anyMatch(line -> line.contains("Native Method"));
    return Optional.of(
        summarize(thread.group("main") != null, thread.group("state"), isNative, frames));
  }

  private static ThreadSummary summarize(
      boolean isMain, String state, boolean isNative, List<Frame> frames) {
    List<SourceLocation> locations = StackFormat.ownLocations(frames);
    String call =
        frames.stream()
            .takeWhile(frame -> !frame.isOwn())
            .map(Frame::function)
            .filter(function -> !function.startsWith("runtime.")) // skip Go's runtime functions
            .reduce("", (inner, outer) -> outer);
    if (!state.toLowerCase(Locale.ROOT).startsWith("run")) {
      String what = call.isEmpty() ? " (" + state + ")" : ", in " + call;
      boolean awaitsLock = state.equals("BLOCKED") || LOCK.matcher(call).matches();
      return new ThreadSummary(
          isMain, false, awaitsLock, Located.of("is waiting at ", locations.get(0), what));
    }
    // An endless loop may be in a caller of the current function, so list the callers too.
    String inside = call.isEmpty() ? "" : ", in " + call;
    Located text = Located.of(isNative ? "is at " : "is running at ", locations.get(0), inside);
    for (SourceLocation caller : locations.stream().skip(1).limit(MAX_CALLERS).toList()) {
      text = Located.of(text, ", called from ", caller);
    }
    return new ThreadSummary(isMain, !isNative, false, text);
  }
}
