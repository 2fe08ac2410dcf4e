package glomers.workbench.program;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.Compilation.Compiled;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramProcessTest {
  @Test
  void the_jvm_of_a_node_writes_its_own_messages_to_stderr(@TempDir Path directory)
      throws Exception {
    String main =
        "public static void main(String[] args) {"
            + " glomers.common.io.StdioNode.main(Mine::new, args); }";
    Compiled program = (Compiled) Source.compile(directory, Source.program("", main));
    assertThat(ProgramProcess.command(program, LoadedProgram.load(program)))
        .containsSubsequence("-Xlog:disable", "-Xlog:all=error:stderr", "-cp", "Mine");
  }
}
