package glomers.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.docs.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A part is treated like a learner's copy of it, whether or not it has been edited. */
class PartAsCopyTest {
  private static final String SOURCE = "src/main/java/glomers/part3b/MultiNodeBroadcast.java";

  @TempDir private Path directory;

  @Test
  void an_unedited_part_gets_a_trace() throws Exception {
    CommandRun run =
        CommandRun.of(
            directory, "simulate", "3b", "--nemesis", "partition", "--seed", "1", "--shrink");
    assertThat(run.output())
        .contains("Inside the program (line numbers refer to MultiNodeBroadcast.java)");
  }

  @Tag("slow")
  @Test
  void a_part_runs_without_its_source_and_only_lacks_the_trace() throws Exception {
    CommandRun run = run("simulate", "3b", "--nemesis", "partition", "--seed", "1", "--shrink");
    assertThat(run.output()).contains("Smallest case").doesNotContain("Inside the", "trac");
    assertThat(run.status()).isEqualTo(1);
  }

  @Tag("slow")
  @Test
  void the_line_of_a_failure_is_quoted() throws Exception {
    edit("values.add(value);", "values.add(value / 0);");
    assertThat(run("learn", "3b", "--once").output())
        .containsPattern("MultiNodeBroadcast.java:\\d+  values.add\\(value / 0\\);");
  }

  @Tag("slow")
  @Test
  void a_part_with_a_parallel_stream_is_not_simulated() throws Exception {
    edit("this.node = node;", "this.node = node; args.parallelStream();");
    CommandRun run = run("simulate", "3b", "--seed", "1");
    assertThat(run.output()).contains("parallelStream").doesNotContain("Everything looks good");
    assertThat(run.status()).isEqualTo(254);
  }

  @Tag("slow")
  @Test
  void the_edited_part_decides_which_arguments_it_takes() throws Exception {
    assertThat(CommandRun.of(directory, "learn", "3b", "--once", "--", "--fast").output())
        .contains("invalid node arguments");
    edit("Option.requireNone(name(), args);", "");
    assertThat(run("learn", "3b", "--once", "--", "--fast").output()).contains("All steps pass");
  }

  /** Makes a workbook whose part 3b was edited after the build. */
  private void edit(String before, String after) throws Exception {
    String built = Files.readString(Part.HOME.resolve("part-3b").resolve(SOURCE));
    assertThat(built).contains(before);
    write("part-3b/target/built-source/" + SOURCE, built);
    write("part-3b/" + SOURCE, built.replace(before, after));
  }

  private void write(String name, String text) throws Exception {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private CommandRun run(String... arguments) throws Exception {
    List<String> command = CommandRun.command(Shell.classPath(Optional.empty()), directory);
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new CommandRun(process.waitFor(), output);
  }
}
