package glomers.acceptance;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.openqa.selenium.io.TemporaryFilesystem;

/**
 * A command that runs once, for all tests that ask for it. It must give the same result each time,
 * and need no file of a test. Tests must not change its files.
 *
 * @param directory where it ran; deleted when this JVM ends
 */
public record SharedRun(CommandRun run, Path directory) {
  private static final Map<List<String>, FutureTask<SharedRun>> RUNS = new ConcurrentHashMap<>();

  /** Returns the result of a command that {@link CommandRun#typed} accepts. */
  public static SharedRun of(String command) {
    return of(CommandRun.arguments(command));
  }

  /** Returns the result of {@code glomers} with these arguments. */
  public static SharedRun of(List<String> arguments) {
    FutureTask<SharedRun> task =
        RUNS.computeIfAbsent(arguments, _ -> new FutureTask<>(() -> make(arguments)));
    task.run(); // has no effect if another test was first
    try {
      return task.get();
    } catch (ExecutionException | InterruptedException e) {
      RUNS.remove(arguments, task); // the test that ran it may have been interrupted
      throw new IllegalStateException(arguments.toString(), e);
    }
  }

  private static SharedRun make(List<String> arguments) throws Exception {
    Path directory = TemporaryFilesystem.getDefaultTmpFS().createTempDir("shared", "").toPath();
    return new SharedRun(CommandRun.of(directory, arguments.toArray(String[]::new)), directory);
  }

  /** Returns the page that the output names. */
  public Path page() {
    return run.pageIn(directory);
  }
}
