package glomers.workbench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.workbench.program.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A limit on the size of files stands for a full disk. */
@Tag("environment")
class FullDiskTest {
  private static final int BLOCKS = 200; // of 512 or 1024 bytes, which depends on the shell

  @TempDir private Path directory;

  @Test
  void a_page_that_does_not_fit_is_not_there_and_one_line_says_why() throws Exception {
    assertThat(run("simulate", "relay", "--time-limit", "1", "--seed", "1")).isEqualTo(255);
    assertThat(directory.resolve("stderr"))
        .content(UTF_8)
        .matches("glomers: store/simulated-relay/.*/report.html can't be written: .*\n");
    try (var files = Files.walk(directory.resolve("store"))) {
      assertThat(files).noneMatch(file -> file.getFileName().toString().matches("latest|report.*"));
    }
  }

  @Tag("slow")
  @Test
  void results_that_are_cut_off_on_stdout_are_an_error() throws Exception {
    Files.writeString(directory.resolve("stdout"), "x".repeat(BLOCKS * 1024));
    assertThat(run("simulate", "relay", "--seeds", "2", "--json")).isEqualTo(255);
    assertThat(directory.resolve("stderr"))
        .content(UTF_8)
        .endsWith(
            "glomers: can't write to STDOUT, so the output is incomplete. The disk may be full.\n");
  }

  /** The messages fit into the file system, but not with the temporary file for explaining them. */
  @Tag("slow")
  @Test
  void a_run_that_leaves_no_room_for_its_explanation_still_has_its_verdict() throws Exception {
    String mount =
        "unshare -rm sh -c 'mount -t tmpfs -o size=30m none store && exec \"$@\"' sh \"$@\"";
    Files.createDirectory(directory.resolve("store"));
    ProcessBuilder trial = new ProcessBuilder("sh", "-c", mount, "sh", "true");
    assumeTrue(trial.directory(directory.toFile()).start().waitFor() == 0, "can't mount");
    Source.project(
        Files.createDirectory(directory.resolve("mine")),
        Source.program(
                "node.send(node.peers().get(0), new Noise(node.random().longs(4000).toArray()));",
                "record Noise(long[] numbers) implements glomers.common.protocol.Body {}")
            .replace("this.node = node;", "this.node = node; node.on(Noise.class, any -> {});"));
    String[] args = "simulate mine --challenge 3b --seed 1 --rate 30".split(" ");
    ProcessBuilder process = CommandLineRun.process(directory, Map.of(), List.of("-Xmx64m"), args);
    process.command().addAll(0, List.of("sh", "-c", mount, "sh"));
    Path output = directory.resolve("output");
    int status =
        process.redirectErrorStream(true).redirectOutput(output.toFile()).start().waitFor();
    assertThat(output)
        .content(UTF_8)
        .containsPattern("a temporary file in\\s+\\S*store/simulated-mine/")
        .contains("Analysis invalid!");
    assertThat(status).isEqualTo(1);
  }

  /** The library's jars are larger than the limit, and so is a POM with this comment. */
  @Tag("slow")
  @Test
  void an_update_that_does_not_fit_damages_no_file_and_the_next_one_completes_it()
      throws Exception {
    CommandLineRun.ofProcess(directory, Map.of(), "new", "3a", "mine");
    Path project = directory.resolve("mine");
    Path pom = project.resolve("pom.xml");
    String current = Files.readString(pom) + "<!-- " + "my note ".repeat(BLOCKS * 256) + "-->\n";
    String old = current.replaceAll("(>common</artifactId>\\s*<version>)[^<]+", "$10.1");
    Files.writeString(pom, old);
    byte[] jar = Files.readAllBytes(project.resolve("lib/jackson-databind.jar"));

    assertThat(run("new", "--update", "mine")).isEqualTo(254);

    assertThat(directory.resolve("stderr")).content(UTF_8).contains("pom.xml can't be written");
    assertThat(pom).hasContent(old);
    assertThat(project.resolve("lib/jackson-databind.jar")).hasBinaryContent(jar);
    Path leftByKill = Files.writeString(project.resolve(".pom.xml.glomers-part1"), "half");
    assertThat(CommandLineRun.ofProcess(directory, Map.of(), "new", "--update", "mine").status())
        .isZero();
    assertThat(pom).hasContent(current);
    assertThat(leftByKill).doesNotExist();
  }

  private int run(String... args) throws IOException, InterruptedException {
    ProcessBuilder process = CommandLineRun.process(directory, Map.of(), List.of(), args);
    process.command().addAll(0, List.of("sh", "-c", "ulimit -f " + BLOCKS + "; exec \"$@\"", "sh"));
    return process
        .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("stdout").toFile()))
        .redirectError(directory.resolve("stderr").toFile())
        .start()
        .waitFor();
  }
}
