package glomers.workbench.learn.steps;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.SourceFile;
import glomers.workbench.program.SystemUnderTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GotTest {
  @Test
  void another_programs_file_beside_a_binary_is_not_quoted(@TempDir Path directory)
      throws Exception {
    Path top = directory.toRealPath();
    Files.writeString(top.resolve("main.go"), "echo");
    Path own =
        Files.writeString(Files.createDirectory(top.resolve("b")).resolve("main.go"), "broadcast");
    String binary = "\177ELF" + "\0".repeat(64) + "/go/runtime/proc.go\0" + own + "\0";
    Path node = Files.writeString(top.resolve("node"), binary);
    assertThat(Got.sourceOf(SystemUnderTest.executable("node", node, List.of())).files())
        .extracting(SourceFile::text)
        .containsExactly("broadcast");
  }
}
