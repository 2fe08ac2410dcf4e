package glomers.workbench.concurrent;

import glomers.workbench.guard.ProgramFrames;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Says what a waiting thread waits for, judging by its stack. */
final class Activity {
  static final String LOCK = "waits for a lock";
  private static final String FUTURE = "waits for a future";

  /** The words for a stack that has one of these methods. The first match counts. */
  private static final List<Map.Entry<String, String>> WORDS =
      List.of(
          Map.entry("Monitors.acquire|Lock.lock", LOCK),
          Map.entry("Monitors.await", "waits for notify"),
          Map.entry("WaitCalls.parkNanos", "sleeps"),
          Map.entry("WaitCalls.join", "waits for another thread"),
          Map.entry("awaitTermination|invokeA(ll|ny)", "waits for an executor"),
          Map.entry("(Queue|Deque)\\.", "waits for a queue"),
          Map.entry("(Future\\w*|ForkJoinTask)\\.(get|join)", FUTURE),
          Map.entry("CountDownLatch", "waits for a latch"),
          Map.entry("Semaphore", "waits for a permit"),
          Map.entry("Condition", "waits for a signal"));

  private Activity() {}

  /** {@code isOfRpc} tells whether the future, if there is one, depends on a reply. */
  static String of(StackTraceElement[] stack, boolean isOfRpc) {
    String calls =
        Arrays.stream(stack)
            .takeWhile(it ->
                ProgramFrames.isLibrary(it.getClassName())
                    || ProgramFrames.isOurs(it.getClassName()))
            .map(frame -> frame.getClassName() + "." + frame.getMethodName())
            .collect(Collectors.joining(" "));
    return WORDS.stream()
        .filter(entry -> Pattern.compile(entry.getKey()).matcher(calls).find())
        .map(Map.Entry::getValue)
        .map(words -> isOfRpc && words.equals(FUTURE) ? "waits for a reply" : words)
        .findFirst()
        .orElse("waits");
  }
}
