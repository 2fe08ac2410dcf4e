package glomers.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.OurProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A learner can start a project from any of our programs. */
class NewFromOursTest {
  private static final String SOURCE = "mine/src/main/java/broadcast/BroadcastNode.java";

  @TempDir private Path directory;

  static List<String> names() {
    return OurProgram.NAMES;
  }

  @Test
  void a_parts_directory_gives_a_project_with_the_usual_class_and_the_new_task() throws Exception {
    CommandRun.of(
        directory, "new", "3c", "mine", "--from", Part.HOME.resolve("part-3b").toString());
    assertThat(directory.resolve(SOURCE))
        .content(UTF_8)
        .contains("Challenge 3c:", "node.send(", "StdioNode.main(BroadcastNode::new, args)")
        .doesNotContain("3b");
  }

  @Test
  void a_directory_wins_over_our_name() throws Exception {
    Files.writeString(Files.createDirectory(directory.resolve("3b")).resolve("A.java"), "class");
    assertThat(run("new 3c mine --from 3b").output()).contains("3b does not compile");
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("names")
  void the_copy_behaves_like_our_program_without_arguments(String name) throws Exception {
    assertThat(run("new 3c mine --from " + name).status()).isZero();
    assertThat(figures("mine")).hasSizeGreaterThan(3).isEqualTo(figures(name));
    assertThat(run("new crash next --from mine").status()).as("it has a main method").isZero();
  }

  private List<String> figures(String program) throws Exception {
    String flags = " --challenge 3c --time-limit 3 --seed 1 --brief --no-report";
    return run("simulate " + program + flags).output().lines().skip(1).toList();
  }

  private CommandRun run(String command) throws Exception {
    return CommandRun.of(directory, command.split(" ", -1));
  }
}
