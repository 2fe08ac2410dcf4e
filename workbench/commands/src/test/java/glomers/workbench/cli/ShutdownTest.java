package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ShutdownTest {
  @Test
  void an_exception_in_a_shutdown_hook_does_not_keep_the_process_alive(@TempDir Path directory)
      throws Exception {
    ProcessBuilder builder = CommandLineRun.process(directory, Map.of(), List.of(), "--version");
    builder
        .command()
        .replaceAll(it -> it.equals(Glomers.class.getName()) ? BrokenHook.class.getName() : it);
    Process process = builder.start();
    try {
      assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).isZero();
    } finally {
      process.destroyForcibly();
    }
  }

  /** Fails as a hook does whose classes a build has replaced. */
  public static final class BrokenHook {
    private BrokenHook() {}

    public static void main(String[] args) {
      Runtime.getRuntime()
          .addShutdownHook(
              new Thread(() -> {
                throw new NoClassDefFoundError();
              }));
      Glomers.main(args);
    }
  }
}
