package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.UserException;
import glomers.workbench.correct.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A program that can't be started is a bad argument, not a failed test. */
class UnstartableProgramTest {
  @TempDir private Path directory;

  @BeforeEach
  void make_programs() throws IOException {
    Files.createDirectory(directory.resolve("folder"));
    Files.writeString(directory.resolve("plain"), "#!/bin/sh\n");
    script("windows", "#!/bin/sh\r\n");
    script("gone", "#!/no/such/interpreter -u\n");
    script("unknown", "#!/usr/bin/env no-such-interpreter\n");
    script("marked", "\ufeff#!/bin/sh\n");
    script("accented", "#!/no/such/café/sh\n");
    script("nested", "#!" + directory.resolve("gone") + "\n");
  }

  @ParameterizedTest
  @CsvSource({
    "missing, does not exist",
    "folder, is a directory",
    "plain, is not executable: run chmod +x on it",
    "windows, its first line has a Windows line ending",
    "marked, it begins with a byte order mark",
    "gone, names an interpreter that is missing or not executable: /no/such/interpreter",
    "accented, /no/such/café/sh",
    "nested, can't be started: "
  })
  void it_is_refused_in_a_line_that_says_why_and_nothing_is_stored(String file, String why)
      throws Exception {
    assertRefused("test", file, why);
    assertThat(tests()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"compare", "learn --once", "bench", "maelstrom"})
  void every_command_refuses_it_at_once(String command) throws Exception {
    assertRefused(command, "gone", "an interpreter that is missing or not executable");
    assertRefused(command, "plain", "is not executable");
    assertRefused(command, "windows", "its first line has a Windows line ending");
    assertThat(tests()).isEmpty();
  }

  @Test
  void an_interpreter_that_is_not_on_the_path_is_named_by_the_log() throws Exception {
    CommandLineRun run = CommandLineRun.of(directory, "test", "--bin", "unknown");
    assertThat(run.out())
        .containsSubsequence("node-died", "From its STDERR:", "no-such-interpreter");
    assertThat(run.status()).isOne();
  }

  @Test
  void the_latest_test_stays_the_latest() throws Exception {
    Path before = Files.createDirectories(directory.resolve("store/nested/earlier"));
    Files.createSymbolicLink(directory.resolve("store/latest"), before);
    assertRefused("test", "nested", "can't be started");
    assertThat(directory.resolve("store/latest").toRealPath()).isEqualTo(before.toRealPath());
    assertThat(tests()).containsExactly(before);
  }

  @Test
  void a_jar_gets_the_script_that_starts_it() throws Exception {
    Files.writeString(directory.resolve("node.jar"), "PK\3\4");
    CommandLineRun run = CommandLineRun.of(directory, "test", "--bin", "node.jar");
    assertThat(run.err()).contains("\n  #!/bin/sh\n  exec java -jar ");
    assertThat(run.status()).isEqualTo(254);
  }

  private void assertRefused(String command, String file, String why) throws Exception {
    String[] words = (command + " --bin " + file).split(" ");
    CommandLineRun run = CommandLineRun.of(directory, words);
    assertThat(run.err()).startsWith("glomers: --bin: ").contains(file, why).hasLineCount(1);
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
  }

  /** The directories of tests in the store. */
  private List<Path> tests() throws IOException {
    Path store = directory.resolve("store");
    if (!Files.exists(store)) {
      return List.of();
    }
    try (Stream<Path> files = Files.find(store, 2, (path, is) -> is.isDirectory())) {
      return files.filter(path -> store.relativize(path).getNameCount() == 2).toList();
    }
  }

  private void script(String name, String text) throws IOException {
    Scripts.executable(directory.resolve(name), text);
  }
}
