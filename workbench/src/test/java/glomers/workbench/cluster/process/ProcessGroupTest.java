package glomers.workbench.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessGroupTest {
  /** A wrapper script that prints a line when its program runs, and does not end. */
  private static final List<String> WRAPPER =
      List.of("sh", "-c", "sleep 600 & echo started; wait; exit $?");

  @TempDir Path directory;

  private final ProcessGroup group = new ProcessGroup();

  @AfterEach
  void end_the_processes() {
    group.close();
  }

  @Test
  void no_process_outlives_its_group_not_even_a_wrappers_program() throws Exception {
    ProcessHandle wrapper = startWrapper().handle();
    ProcessHandle program = programOf(wrapper);
    group.close();
    wrapper.onExit().get(10, TimeUnit.SECONDS); // fails if it survives
    program.onExit().get(10, TimeUnit.SECONDS);
  }

  @Test
  void one_process_can_be_ended_while_the_others_survive() throws Exception {
    ChildProcess one = startWrapper();
    ChildProcess another = startWrapper();
    ProcessHandle program = programOf(one.handle());
    group.end(one);
    program.onExit().get(10, TimeUnit.SECONDS);
    assertThat(one.isAlive()).isFalse();
    assertThat(another.isAlive()).isTrue();
  }

  @Test
  void a_closed_group_starts_nothing() throws IOException {
    group.close();
    assertThat(group.start(WRAPPER, directory.resolve("log"))).isEmpty();
  }

  @Test
  void the_end_of_a_process_is_described() throws Exception {
    assertThat(start("exit 3").awaitStatus()).isEqualTo("exit status 3");
    assertThat(start("exit 255").awaitStatus()).as("no signal").isEqualTo("exit status 255");
    assertThat(start("kill -9 $$").awaitStatus()).isEqualTo("exit status 137 (signal 9)");
  }

  @Test
  void the_usage_of_a_wrapper_includes_its_program() throws Exception {
    assumeThat(ResourceUsage.reportsMemory()).isTrue();
    ProcessHandle wrapper = startWrapper().handle();
    ProcessHandle program = programOf(wrapper);
    double one = ResourceUsage.residentMegabytes(program).orElseThrow(); // first, since it grows
    double both = ResourceUsage.residentMegabytes(wrapper).orElseThrow();
    assertThat(both).isGreaterThan(one);
    assertThat(ResourceUsage.peakMegabytes(wrapper).orElseThrow()).isGreaterThanOrEqualTo(both);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          node.js | Error: ENOENT: no such file or directory, open 'config.json'          | __dirname
          node.ts | Error: ENOENT: no such file or directory, scandir 'data'              | __dirname
          node.js | Error: ENOENT: no such file or directory, open '/data/config.json'    |
          node.js | Error: Cannot find module '/tmp/main.js'                              | __dirname
          node.js | Error: Cannot find module './values'                                  |
          node.py | FileNotFoundError: [Errno 2] No such file or directory: 'config.json' | __file__
          node.py | FileNotFoundError: [Errno 2] No such file or directory: '/data'       |
          node.rb | a.rb:1:in 'read': No such file or directory @ rb_sysopen - config.json (Errno::ENOENT) | __dir__
          node.go | 2026/12/22 11:00:00 open config.json: no such file or directory       | os.Executable()
          node.go | panic: open /data/config.json: no such file or directory              |
          node    | java.nio.file.NoSuchFileException: config.json                        | dirname
          run.sh  | /home/me/run.sh: line 2: ./node: No such file or directory            | dirname
          node.py | /home/me/run.sh: line 2: ./node: No such file or directory            | $0
          run.sh  | /home/me/run.sh: line 2: TMP/node: No such file or directory          | dirname
          run.sh  | /home/me/run.sh: line 2: /opt/node: No such file or directory         |
          run.sh  | /home/me/run.sh: line 2: cd: bin: No such file or directory           | dirname
          run.sh  | /home/me/run.sh: 2: exec: bin/node: not found                         | dirname
          run.sh  | /home/me/run.sh: 2: python4: not found                                |
          run.sh  | /home/me/run.sh: 2: cd: can't cd to bin                               | dirname
          """)
  void a_relative_path_that_leads_nowhere_is_explained(String name, String line, String advice)
      throws Exception {
    String error = line.replace("TMP", System.getProperty("java.io.tmpdir"));
    Path program = directory.resolve(name);
    Files.writeString(program, "#!/bin/sh\ncat >&2 <<'END'\n" + error + "\nEND\nexit 1\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    ChildProcess process =
        group.start(List.of(program.toString()), directory.resolve("log")).orElseThrow();
    process.awaitStatus();
    if (advice == null) {
      assertThat(process.lastWords()).doesNotContain("temporary directory").contains(error);
    } else {
      assertThat(process.lastWords())
          .contains("Nodes start in the temporary directory, as in Maelstrom", advice);
    }
  }

  private ChildProcess start(String script) throws IOException {
    return group.start(List.of("sh", "-c", script), directory.resolve("log")).orElseThrow();
  }

  private ChildProcess startWrapper() throws IOException {
    ChildProcess wrapper = group.start(WRAPPER, directory.resolve("log")).orElseThrow();
    wrapper.stdout().read(); // returns when its program runs
    return wrapper;
  }

  private static ProcessHandle programOf(ProcessHandle wrapper) {
    return wrapper.children().findFirst().orElseThrow();
  }
}
