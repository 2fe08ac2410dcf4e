package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.correct.Scripts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The verdict on a compiled program is not taken for one on its newer source. */
@EnabledOnOs(OS.LINUX)
@Tag("environment")
class OldBinaryTest {
  @TempDir private Path directory;

  @Test
  void a_program_that_is_older_than_its_source_is_named_beside_its_verdict() throws Exception {
    Path node = Files.copy(Path.of("/bin/true").toRealPath(), directory.resolve("node"));
    Scripts.makeExecutable(node);
    Files.setLastModifiedTime(node, FileTime.fromMillis(1000));
    Path main = Files.writeString(directory.resolve("main.rs"), "");
    Files.writeString(directory.resolve("node.d"), "node: " + main.toString().replace(" ", "\\ "));
    String remark = "node is older than main.rs, so you may need to rebuild it";
    assertThat(CommandLineRun.of(directory, "test", "3a", "--bin", "node").out())
        .contains("  program       " + remark + "\n");
    String[] learn = {"learn", "--bin", "node", "--challenge", "3a", "--once"};
    assertThat(CommandLineRun.of(directory, learn).out()).contains(" s\n" + remark);
  }
}
