package glomers.workbench.lines;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.DynamicTest;

/**
 * Runs real-time tests side by side. They spend most of their time waiting, and would otherwise
 * occupy all of JUnit's few threads while the processors are idle.
 */
public final class Overlapping {
  private Overlapping() {}

  /** The test of one case. */
  public interface Check<T> {
    void of(T given) throws Exception;
  }

  /** Checks each case on its own thread, waits for all, and returns their results as tests. */
  public static <T> List<DynamicTest> tests(List<T> cases, Check<T> check) {
    List<DynamicTest> tests = new ArrayList<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (T given : cases) {
        Future<?> result =
            threads.submit(() -> {
              check.of(given);
              return null;
            });
        tests.add(dynamicTest(given.toString(), () -> rethrow(result)));
      }
    }
    return tests;
  }

  private static void rethrow(Future<?> result) throws Throwable {
    try {
      result.get();
    } catch (ExecutionException e) {
      throw e.getCause();
    }
  }
}
