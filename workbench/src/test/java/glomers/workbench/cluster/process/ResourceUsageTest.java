package glomers.workbench.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.workbench.correct.Scripts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ResourceUsageTest {
  /** More loops than processors: some of them must wait. */
  @Test
  void a_process_that_gets_no_processor_waits_for_one() throws Exception {
    assumeTrue(Files.exists(Path.of("/proc/self/schedstat")), "only Linux reports it");
    List<Process> loops = new ArrayList<>();
    try {
      for (int i = 0; i <= Runtime.getRuntime().availableProcessors(); i++) {
        loops.add(new ProcessBuilder("sh", "-c", "while :; do :; done").start());
      }
      while (sum(loops, ResourceUsage::cpuNanos) < 300_000_000) {
        Thread.onSpinWait();
      }
      assertThat(
              sum(loops, process -> OptionalDouble.of((double) ResourceUsage.waitedNanos(process))))
          .isGreaterThan(10_000_000);
    } finally {
      loops.forEach(Process::destroyForcibly);
    }
  }

  @Test
  void a_process_that_a_program_started_is_told_from_the_program_of_a_launcher() throws Exception {
    Scripts.assumePython();
    assertThat(started("print(); input()")).isEmpty();
    assertThat(started("import subprocess; subprocess.Popen(['sleep', '99']); print(); input()"))
        .hasValue("sleep 99");
  }

  /** What a Python program has started when it has printed a line. */
  private static Optional<String> started(String program) throws Exception {
    Process launcher =
        new ProcessBuilder("sh", "-c", "python3 -uc \"$0\"; exit 1", program).start();
    try {
      assertThat(launcher.inputReader().readLine()).isNotNull();
      Optional<String> started = ResourceUsage.startedByProgram(launcher.toHandle());
      return started.map(command -> command.replaceFirst("^\\S*/", ""));
    } finally {
      launcher.descendants().forEach(ProcessHandle::destroyForcibly);
      launcher.destroyForcibly();
    }
  }

  private static double sum(
      List<Process> processes, Function<ProcessHandle, OptionalDouble> figure) {
    return processes.stream()
        .mapToDouble(process -> figure.apply(process.toHandle()).orElse(0))
        .sum();
  }
}
