package glomers.workbench.program.executable;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                BuildCommand build = new BuildCommand("exec sleep 60", directory);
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
            "my node is older than main.go, and this command did not build it: touch node",
            "So nothing is tested. To build it: --build 'go build -o '\\''my node'\\'' .'");
    assertThat(run("touch 'my node'", late)).isEmpty();
    ProjectFiles.saved(late, 4);
    assertThat(run("true", late)).as("it is newer than its source").isEmpty();
  }

  @Test
  void a_build_may_print_much() throws Exception {
    assertThat(run("for i in 1 2 3 4; do seq 1 300000 || exit; done", directory.resolve("node")))
        .isEmpty();
  }

  @Test
  void without_a_better_command_the_way_out_is_named() throws Exception {
    ProjectFiles project = new ProjectFiles(directory);
    project.file("main.zig", 3, "");
    Path node = project.program("node", 2);
    assertThat(run("true", node).orElseThrow().lines().get(1))
        .endsWith("If it needs no build, end the command with: && touch " + node);
    assertThat(run("true && touch " + node, node)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          target/release/node | make: Nothing to be done for 'all'.                 | true
          target/release/node | make[1]: 'node' is up to date.                      | true
          target/release/node | make: 'other' is up to date.                        | false
          target/release/node | ninja: no work to do.                               | true
          target/release/node | [100%] Built target node                            | true
          target/release/node | [100%] Built target other                           | false
          target/release/node | [ 50%] Linking C executable node\\n[100%] Built target node | false
          target/release/node | [INFO] Nothing to compile - all classes are up to date. | true
          target/release/node | 3 actionable tasks: 3 up-to-date                     | true
          target/release/node | Finished `release` profile [optimized] target(s) in 0.1s | true
          target/release/node | Finished release [optimized] target(s) in 0.1s       | true
          target/debug/node   | Finished `release` profile [optimized] target(s) in 0.1s | false
          target/debug/node   | Finished `dev` profile [unoptimized + debuginfo] target(s) in 0.1s | true
          target/release/node | Finished `dev` profile [unoptimized + debuginfo] target(s) in 0.1s | false
          target/release/node | Compiling x v1.0.0\\nFinished `release` profile [optimized] | false
          target/release/node | done                                                 | false
          """)
  void an_old_file_is_tested_if_the_tool_says_that_there_was_nothing_to_do(
      String file, String printed, boolean tested) throws Exception {
    ProjectFiles project = new ProjectFiles(directory);
    project.file("Cargo.toml", 1, "");
    project.file("src/main.rs", 3, "");
    Path node = project.program(file, 2);
    Optional<BuildCommand.Failure> failure =
        run("printf '%b\\n' \"" + printed.replace("`", "\\`") + "\"", node);
    assertThat(failure.isEmpty()).isEqualTo(tested);
  }

  @Test
  void a_script_needs_no_build() throws Exception {
    ProjectFiles project = new ProjectFiles(directory);
    Path node = project.file("node.py", 1, "#!/usr/bin/env python3\n");
    project.file("values.py", 2, "");
    assertThat(run("true", node)).isEmpty();
  }

  private Optional<BuildCommand.Failure> run(String line, Path program) throws IOException {
    return new BuildCommand(line, directory).run(program, () -> BuiltFile.of(program));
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
