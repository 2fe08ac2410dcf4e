package glomers.workbench.program.executable;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildCommandTest {
  @TempDir private Path directory;

  @Test
  void a_build_that_is_interrupted_ends_without_an_error() throws Exception {
    Failures failures = new Failures();
    Queue<Object> results = new ConcurrentLinkedQueue<>();
    Thread climb =
        new Thread(
            failures,
            () -> {
              Thread.currentThread().interrupt();
              try {
                results.add(new BuildCommand("exec sleep 60", directory).run().orElseThrow());
                results.add(Thread.currentThread().isInterrupted());
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    climb.start();
    climb.join();
    failures.joinAll();
    assertThat(failures.thrown).isEmpty();
    assertThat(results).containsExactly(List.of(), true);
  }

  @Test
  void a_build_may_print_much() throws Exception {
    String line = "for i in 1 2 3 4; do seq 1 300000 || exit; done";
    assertThat(new BuildCommand(line, directory).run()).isEmpty();
  }

  /** Some threads, and what ended them: in the workbench, that ends the process. */
  private static final class Failures extends ThreadGroup {
    private final Queue<Throwable> thrown = new ConcurrentLinkedQueue<>();

    Failures() {
      super("build");
    }

    @Override
    public void uncaughtException(Thread thread, Throwable e) {
      thrown.add(e);
    }

    void joinAll() throws InterruptedException {
      Thread[] threads = new Thread[activeCount() + 1];
      int count = enumerate(threads);
      for (int i = 0; i < count; i++) {
        threads[i].join();
      }
    }
  }
}
