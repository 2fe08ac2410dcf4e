package glomers.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** When a part is broken, the tests that its page names fail, and Maven's output stays short. */
class BreakItTest {
  /** Maximum number of runs of the tests: a data race shows only by chance. */
  private static final int TRIES = 20;

  @TempDir Path directory;

  static Stream<Fence> failing() throws IOException {
    return Fence.all().stream().filter(fence -> fence.info().equals("text failing"));
  }

  @Test
  void each_part_is_broken_on_its_page() throws Exception {
    assertThat(failing().map(fence -> fence.page().name()))
        .contains("docs/03-part-3a.md", "docs/04-part-3b.md", "docs/05-part-3c.md");
  }

  @Test
  void only_an_exercise_that_runs_a_parts_tests_edits_the_part() throws Exception {
    List<String> withTests = failing().map(Fence::section).toList();
    assertThat(ChaptersTest.pages())
        .flatMap(BrokenPart::diffs)
        .extracting(Fence::section)
        .isSubsetOf(withTests);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("failing")
  void the_tests_that_a_page_names_fail_briefly(Fence names) throws Exception {
    String part = Page.manualName(names.page().path());
    copyBuild(part);
    BrokenPart.of(names, directory).orElseThrow();
    String command =
        names.page().lines().stream()
            .filter(line -> line.startsWith("mvn -pl " + part))
            .findFirst()
            .orElseThrow();

    List<String> lines = runUntilFailure(command).lines().toList();
    assertThat(String.join("\n", lines.subList(Math.max(0, lines.size() - 50), lines.size())))
        .as(names.place(0))
        .contains(names.text().lines().toList());

    assertBrief(runUntilFailure("mvn -pl " + part + " -am test"));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "part-3b | List.copyOf(values) | java.util.Collections.nCopies(5000, 7L) | and 4980 more",
        "part-3c | private final Set<Long> | private static final Set<Long> | expected the values",
        "part-3c | if (unacked.contains | while (unacked.contains | in an endless loop?",
        "part-3c | boolean isNew; | boolean isNew; for (int i = 0; value == 7 && i < 2000; i++)"
            + " node.send(\"n\" + i, request.body()); | to n5, which is not a node",
        "part-3c | -> sendUntilAcked(pending) | -> sendUntilAcked(null)"
            + " | sendUntilAcked(FaultTolerantBroadcast.java:"
      })
  void other_mistakes_are_explained_briefly(String part, String right, String wrong, String message)
      throws Exception {
    copyWithMistake(part, right, wrong);
    String output = runUntilFailure("mvn -pl " + part + " -am test");
    assertBrief(output);
    assertThat(output).contains(message);
  }

  @Tag("slow")
  @Test
  void a_program_that_blocks_in_start_times_out() throws Exception {
    // The wait ends in an exception, so that Maven ends even if no timeout applies.
    String blocks =
        "new java.util.concurrent.CompletableFuture<>()"
            + ".orTimeout(20, java.util.concurrent.TimeUnit.SECONDS).join();";
    copyWithMistake("part-3a", "this.node = node;", blocks);
    String command = "mvn -pl part-3a -am test -Dtest='BroadcastTest#a_new*' -Dtest.timeout=1s";
    assertThat(runUntilFailure(command)).contains("timed out after 1 second");
  }

  private void copyWithMistake(String part, String right, String wrong) throws IOException {
    copyBuild(part);
    Path source = BrokenPart.source(Path.of(part));
    Files.writeString(
        directory.resolve(PagesTest.HOME.relativize(source)),
        Files.readString(source).replace(right, wrong));
  }

  private static void assertBrief(String output) {
    assertThat(output.lines().count()).as("lines of output").isLessThanOrEqualTo(500);
    assertThat(output.length()).as("characters of output").isLessThanOrEqualTo(60_000);
  }

  /**
   * Copies what Maven needs to test a part, without the other modules and the tests of common.
   * Common is copied as classes, so that no test compiles it again.
   */
  private void copyBuild(String part) throws IOException {
    Files.writeString(
        directory.resolve("pom.xml"),
        Files.readString(PagesTest.HOME.resolve("pom.xml"))
            .replaceAll("<module>(?!common<|" + part + "<).*", ""));
    for (String path :
        List.of(
            ".mvn",
            "common/pom.xml",
            "common/target/classes",
            part + "/pom.xml",
            part + "/node",
            part + "/src")) {
      try (Stream<Path> files = Files.walk(PagesTest.HOME.resolve(path))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Path copy = directory.resolve(PagesTest.HOME.relativize(file));
          Files.createDirectories(copy.getParent());
          Files.copy(file, copy);
        }
      }
    }
  }

  /** Runs a Maven command in the copy until it fails, and returns that run's output. */
  private String runUntilFailure(String command) throws IOException, InterruptedException {
    for (int i = 0; i < TRIES; i++) {
      Process maven =
          new ProcessBuilder("sh", "-c", command + " -o -B")
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .start();
      String output = new String(maven.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (maven.waitFor() != 0) {
        return output;
      }
    }
    throw new AssertionError(command + " passed " + TRIES + " times");
  }
}
