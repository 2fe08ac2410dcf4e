package glomers.workbench.cluster.process;

import static java.util.stream.Collectors.partitioningBy;

import glomers.workbench.program.executable.ProgramFile;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Language.Frame;
import glomers.workbench.program.language.Language.Trait;
import glomers.workbench.program.language.Languages;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the threads of a process do, as it writes at SIGQUIT: a program in Go on STDERR, after which
 * it ends, and a JVM on STDOUT. Other programs are not asked, because the signal would only end
 * them. Thread-safe.
 */
final class ThreadDump {
  private static final String JVM = "java";

  /** What the linker of Go writes into each program. */
  private static final String GO_BUILD = "\u00ff Go buildinf:";

  /** By file and time of its last change: reading it for each node would stall the event loop. */
  private static final Map<Map.Entry<Path, Long>, Boolean> IS_GO = new ConcurrentHashMap<>();

  private static final int MOST_THREADS = 3;
  private static final int MOST_CALLERS = 3;

  /** How a JVM marks code that is not Java. */
  private static final String NATIVE = "Native Method";

  /** How Go itself makes a goroutine wait, or stops one so that it can write where that was. */
  private static final String RUNTIME = "runtime.";

  private static final Pattern LOCK = Pattern.compile("(?i).*(lock|\\(blocked\\))");

  private ThreadDump() {}

  /** Whether a process answers the signal with a dump. */
  static boolean isWrittenBy(ProcessHandle process) {
    Optional<Path> file = process.info().command().map(Path::of);
    return file.filter(path -> path.endsWith(JVM) || isGo(path)).isPresent();
  }

  /** Whether a process ends with the dump. */
  static boolean isLast(ProcessHandle process) {
    return process.info().command().map(Path::of).filter(ThreadDump::isGo).isPresent();
  }

  private static boolean isGo(Path file) {
    return IS_GO.computeIfAbsent(
        Map.entry(file, file.toFile().lastModified()),
        version -> ProgramFile.contains(file, GO_BUILD));
  }

  /**
   * Where the program's own code waits, as a part of a sentence such as {@code waits in main.go:41
   * for Node.SyncRPC}; empty if no thread is in its code, or if there is no dump.
   */
  static Optional<String> words(List<String> dump) {
    List<Place> places = new ArrayList<>();
    for (Language language : Languages.ALL) {
      int begin = 0;
      while (begin < dump.size() && !language.matches(Trait.DUMP, dump.get(begin))) {
        begin++;
      }
      for (int i = begin; i < dump.size(); i++) {
        Optional<Matcher> thread = language.match(Trait.THREAD, dump.get(i));
        if (thread.isPresent()) {
          List<String> trace =
              dump.subList(i + 1, dump.size()).stream().takeWhile(line -> !line.isBlank()).toList();
          place(language, thread.get(), trace).ifPresent(places::add);
        }
      }
    }
    // A busy thread keeps the others waiting. The first often waits for the others, or for input.
    boolean busy = places.stream().anyMatch(Place::isBusy);
    boolean others = places.stream().anyMatch(place -> !place.isFirst);
    Map<Boolean, List<String>> byLock =
        places.stream()
            .filter(place -> busy ? place.isBusy : !place.isFirst || !others)
            .map(Place::text)
            .distinct()
            .collect(partitioningBy(LOCK.asMatchPredicate()));
    // One that waits for a lock is stuck. Any of the others may hold it, or only wait for a clock.
    List<String> texts =
        Stream.of(
                byLock.get(true).stream().limit(1),
                byLock.get(false).stream(),
                byLock.get(true).stream().skip(1))
            .flatMap(some -> some)
            .limit(MOST_THREADS)
            .toList();
    return texts.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", texts));
  }

  private record Place(boolean isFirst, boolean isBusy, String text) {}

  private static Optional<Place> place(Language language, Matcher thread, List<String> trace) {
    List<Frame> frames = language.frames(trace);
    List<String> own = frames.stream().filter(Frame::isOwn).map(Frame::place).distinct().toList();
    if (own.isEmpty() || trace.stream().anyMatch(line -> language.matches(Trait.INPUT, line))) {
      return Optional.empty();
    }
    Optional<String> state = state(language, thread, trace);
    boolean runs =
        state.filter(text -> text.toLowerCase(Locale.ROOT).startsWith("run")).isPresent();
    // A JVM also says that a thread runs if it waits for input, in native code.
    boolean isBusy = runs && trace.stream().limit(2).noneMatch(line -> line.contains(NATIVE));
    String call =
        frames.stream()
            .takeWhile(frame -> !frame.isOwn())
            .map(Frame::function)
            .filter(function -> !function.startsWith(RUNTIME))
            .reduce("", (inner, outer) -> outer);
    String where;
    if (runs) {
      String inside = call.isEmpty() ? "" : ", in " + call;
      where = "is in " + own.get(0) + inside + callers(own);
    } else {
      String reason = state.map(text -> " (" + text + ")").orElse("");
      where = "waits in " + own.get(0) + (call.isEmpty() ? reason : " for " + call);
    }
    return Optional.of(new Place(thread.group("number").equals("1"), isBusy, where));
  }

  /** An endless loop may be in any of them: a single look finds it in what it calls. */
  private static String callers(List<String> places) {
    List<String> outer = places.subList(1, Math.min(places.size(), 1 + MOST_CALLERS));
    return outer.isEmpty() ? "" : ", called from " + String.join(", from ", outer);
  }

  private static Optional<String> state(Language language, Matcher thread, List<String> trace) {
    return Language.group(thread, "state")
        .or(
            () ->
                trace.stream()
                    .limit(1)
                    .flatMap(line -> language.match(Trait.THREAD_STATE, line).stream())
                    .findFirst()
                    .flatMap(match -> Language.group(match, "state")));
  }
}
