package glomers.exercises;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import glomers.docs.Shell;
import glomers.workbench.learn.steps.Ladder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a learner sees for each mistake in the catalogue. A name begins with its challenge. */
@Tag("slow")
@Tag("golden")
class CatalogueTest {
  private static final Path MISTAKES = Path.of("../../docs/mistakes");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "3a-check-then-act, concurrent, 0",
    "3a-endless-loop, concurrent, 0",
    "3a-no-lock, concurrent, 0",
    "3a-no-peers-yet, init, 27",
    "3a-unlocked-log-line, concurrent, 0",
    "3b-echo, storm, 0",
    "3b-forgets-to-store, peers, 0",
    "3c-counts-values, partition, 65",
    "3c-dirty-flag, peers, 65",
    "3c-duplicate-on-retry, partition, 0",
    "3c-reply-in-handler, quiet, 0",
    "3c-short-circuit-merge, peers, 49",
    "3c-short-timeout, quiet, 0",
    "3c-ten-tries, partition, 0",
    "3c-three-tries, partition, 52",
    "3d-missing-child, targets-3d, 50",
    "3e-slow-tree, targets-3e, 0",
    "crash-acknowledges-early, safe, 0",
    "crash-skips-last-record, safe, 41"
  })
  void a_mistake_fails_its_step(String name, String step, int markedLine) throws Exception {
    String output = learn(name);
    assertGolden(MISTAKES.resolve(name).resolve("learn.txt"), output);
    String title =
        Ladder.all().stream().filter(it -> it.id().equals(step)).findAny().orElseThrow().sentence();
    assertThat(output).contains("  fails   " + title);
    Matcher mark = Pattern.compile("(?m)^ +> (\\d+)  ").matcher(output);
    assertThat(mark.find() ? Integer.parseInt(mark.group(1)) : 0).as(name).isEqualTo(markedLine);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3a-endless-loop", "3a-unlocked-log-line", "3d-missing-child"})
  void an_umlaut_in_the_name_of_the_class_changes_nothing(String name) throws Exception {
    assertThat(learnAs(name, "Lösung").replace("Lösung", "Answer"))
        .contains("  fails   ")
        .isEqualTo(learnAs(name, "Answer"));
  }

  @Test
  void the_node_of_chapter_5_passes_without_its_limit() throws Exception {
    String source = Files.readString(MISTAKES.resolve("3c-three-tries/BroadcastNode.java"));
    Files.writeString(directory.resolve("BroadcastNode.java"), source.replace(" && tries < 3", ""));
    CommandRun run = CommandRun.of(directory, "learn", ".", "--challenge", "3c", "--once");
    assertThat(run.status()).as(run.output()).isZero();
  }

  /** Tests a copy of the program, and returns the output without the steps' times. */
  private String learn(String name) throws Exception {
    String source = Files.readString(MISTAKES.resolve(name).resolve("BroadcastNode.java"));
    Path copy = Files.createDirectories(Files.createTempDirectory(directory, "").resolve(name));
    Files.writeString(copy.resolve("BroadcastNode.java"), source);
    String challenge = name.substring(0, name.indexOf('-'));
    CommandRun run =
        CommandRun.of(copy.getParent(), "learn", name, "--challenge", challenge, "--once");
    assertThat(run.status()).as(run.output()).isOne();
    return withoutTimes(run.output());
  }

  /**
   * Tests a renamed copy in a shell, because this JVM may lack the locale that the launcher
   * ensures.
   */
  private String learnAs(String name, String className) throws Exception {
    Path copy = Files.createTempDirectory(directory, "");
    Files.writeString(
        copy.resolve("learn.sh"),
        """
        mkdir mine
        sed s/BroadcastNode/%2$s/g docs/mistakes/%1$s/BroadcastNode.java >mine/%2$s.java
        LC_ALL=C.UTF-8 ./glomers learn mine --challenge %1$.2s --once
        """
            .formatted(name, className));
    return withoutTimes(Shell.in(copy, Optional.empty()).run("sh learn.sh"));
  }

  private static String withoutTimes(String output) {
    return output.replaceAll(",? +\\d+\\.\\d\\d s\n", "\n");
  }
}
