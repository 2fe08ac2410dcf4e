package glomers.workbench.program.executable;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BuildCommandTest {
  @TempDir private Path directory;

  @Test
  void a_build_that_is_interrupted_ends_without_an_error() throws Exception {
    Failures failures = new Failures();
    Queue<Object> results = new ConcurrentLinkedQueue<>();
    Thread climb =
        new Thread(
            failures,
            () -> {
              Thread.currentThread().interrupt();
              try {
                BuildCommand build =
                    new BuildCommand("exec sleep 60", directory, directory.resolve("store"));
                results.add(
                    build.run(directory.resolve("node"), Optional::empty).orElseThrow().lines());
                results.add(Thread.currentThread().isInterrupted());
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    climb.start();
    climb.join();
    failures.joinAll();
    assertThat(failures.thrown).isEmpty();
    assertThat(results).containsExactly(List.of(), true);
  }

  @Test
  void a_build_that_leaves_the_tested_file_old_is_named_with_one_that_does_not() throws Exception {
    ProjectFiles project = new ProjectFiles(directory);
    project.file("go.mod", 1, "module node");
    project.file("main.go", 3, "package main\nfunc main() {}\n");
    Path late = project.program("my node", 2);
    BuildCommand.Failure failure = run("touch node", late).orElseThrow();
    assertThat(failure.built()).isTrue();
    assertThat(failure.lines())
        .containsExactly(
            "my node is older than main.go, but was not updated by the build command: touch node",
            "Nothing was tested. To check that the command builds the program, move the old file aside"
                + " and run learn again:",
            "  mv '%s' '%s.old'".formatted(late, late),
            "Or build it with --build 'go build -o '\\''my node'\\'' .'");
    assertThat(run("touch 'my node'", late)).isEmpty();
    ProjectFiles.saved(late, 4);
    assertThat(run("true", late)).as("it is newer than its source").isEmpty();
  }

  @Test
  void a_build_may_print_much() throws Exception {
    assertThat(run("for i in 1 2 3 4; do seq 1 300000 || exit; done", directory.resolve("node")))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"2 actionable tasks: 1 executed, 1 up-to-date", "make: Nothing to be done"})
  void what_a_build_prints_is_not_trusted(String printed) throws Exception {
    ProjectFiles project = new ProjectFiles(directory);
    project.file("main.zig", 3, "");
    assertThat(
            run("echo " + printed + "; chmod +x node", project.program("node", 2))
                .orElseThrow()
                .lines())
        .noneMatch(line -> line.contains("touch"));
  }

  @Test
  void a_command_is_trusted_for_a_file_once_the_file_has_appeared_whatever_its_time()
      throws Exception {
    ProjectFiles project = new ProjectFiles(directory);
    project.file("main.zig", 3, "");
    Path node = project.program("node", 2);
    Path cached = project.program("cached", 2);
    String line = "test -f node || cp -p cached node";
    assertThat(run(line, node)).isPresent();
    Files.move(node, directory.resolve("node.old"));
    assertThat(run(line, node)).as("it appears").isEmpty();
    assertThat(run(line, node)).as("that is remembered").isEmpty();
    assertThat(run("true", node)).as("another command").isPresent();
    assertThat(run(line, cached)).as("another file").isPresent();
  }

  @Test
  void a_file_that_is_replaced_with_an_older_one_has_changed() throws Exception {
    ProjectFiles project = new ProjectFiles(directory);
    project.file("main.zig", 3, "");
    project.program("cached", 1);
    assertThat(run("cp -p cached node", project.program("node", 2))).isEmpty();
  }

  @Test
  void a_script_needs_no_build() throws Exception {
    ProjectFiles project = new ProjectFiles(directory);
    Path node = project.file("node.py", 1, "#!/usr/bin/env python3\n");
    project.file("values.py", 2, "");
    assertThat(run("true", node)).isEmpty();
  }

  private Optional<BuildCommand.Failure> run(String line, Path program) throws IOException {
    return new BuildCommand(line, directory, directory.resolve("store"))
        .run(program, () -> BuiltFile.of(program));
  }

  /** Some threads, and what ended them: in the workbench, that ends the process. */
  private static final class Failures extends ThreadGroup {
    private final Queue<Throwable> thrown = new ConcurrentLinkedQueue<>();

    Failures() {
      super("build");
    }

    @Override
    public void uncaughtException(Thread thread, Throwable e) {
      thrown.add(e);
    }

    void joinAll() throws InterruptedException {
      Thread[] threads = new Thread[activeCount() + 1];
      int count = enumerate(threads);
      for (int i = 0; i < count; i++) {
        threads[i].join();
      }
    }
  }
}
