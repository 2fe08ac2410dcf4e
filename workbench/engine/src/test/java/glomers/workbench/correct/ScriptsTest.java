package glomers.workbench.correct;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScriptsTest {
  @Test
  void a_script_runs_even_if_it_is_still_open_for_writing(@TempDir Path directory)
      throws Exception {
    Path script = directory.resolve("a script");
    try (OutputStream open = Files.newOutputStream(script)) {
      open.write("#!/bin/sh\nexit 7\n".getBytes(UTF_8));
      Scripts.makeExecutable(script);
      assertThat(new ProcessBuilder(script.toString()).start().waitFor()).isEqualTo(7);
    }
  }
}
