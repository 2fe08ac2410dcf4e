package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.Source;
import java.io.BufferedReader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two runs of {@code learn} on one program share the files of its failures. */
@Tag("slow")
class SharedDirectoryTest {
  @Test
  void the_second_waits_for_the_first_and_then_gives_its_verdict(@TempDir Path directory)
      throws Exception {
    Path shared = Files.createDirectories(directory.resolve("mine/target/learn"));
    Source.project(directory.resolve("mine"), Source.program("values.clear();", ""));
    ProcessBuilder learn =
        CommandLineRun.process(directory, Map.of(), List.of(), "learn", "mine", "--once")
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    Process second;
    try (FileChannel first =
        FileChannel.open(
            shared.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      first.lock();
      second = learn.start();
      BufferedReader err = second.errorReader(StandardCharsets.UTF_8);
      assertThat(err.lines().anyMatch(line -> line.startsWith("Waiting for another run"))).isTrue();
      assertThat(shared.resolve("counterexample.json")).doesNotExist();
    }
    assertThat(second.waitFor()).isOne();
    assertThat(shared.resolve("counterexample.json")).exists();
  }
}
