package glomers.workbench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LastWordsTest {
  @TempDir Path directory;

  @Test
  void a_short_log_is_quoted_whole_and_so_shows_each_error() {
    String error =
        "TypeError: values.push is not a function\n" + "    at handle (node.js:15:9)\n".repeat(10);
    String log = error + error.replace("TypeError", "ReferenceError");
    assertThat(describe(log)).isEqualTo("From its STDERR:\n" + log.indent(2).stripTrailing());
  }

  @Test
  void a_long_log_is_quoted_with_its_first_and_last_lines() {
    assertThat(describe(numbers(1, 100)))
        .isEqualTo(
            "From its STDERR:\n"
                + (numbers(1, 12) + "…\n" + numbers(89, 100)).indent(2).stripTrailing());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "fatal error: concurrent map writes",
        "panic: assignment to entry in nil map",
        "thread 'main' (18988) panicked at src/main.rs:2:32:",
        "Traceback (most recent call last):",
        "Exception in thread \"main\" java.lang.IllegalStateException",
        "Caused by: java.lang.NullPointerException",
        "ReferenceError: value is not defined"
      })
  void the_last_error_in_the_middle_of_a_long_log_replaces_its_first_lines(String error) {
    String log = "Error: handled\n" + numbers(1, 50) + error + "\n" + numbers(51, 5000);
    String quoted = "…\n" + error + "\n" + numbers(51, 61) + "…\n" + numbers(4989, 5000);
    assertThat(describe(log)).isEqualTo("From its STDERR:\n" + quoted.indent(2).stripTrailing());
  }

  @Test
  void the_records_of_messages_do_not_displace_other_lines() {
    String records =
        "2026/12/22 01:54:08 Received {c0 n0}\n2026/12/22 01:54:08 Sent {}\n".repeat(50);
    assertThat(describe(records + "no peers\n" + records))
        .isEqualTo("From its STDERR:\n  no peers");
  }

  @Test
  void a_log_of_routine_lines_is_not_said_to_be_empty() throws IOException {
    assertThat(describe(Files.writeString(directory.resolve("log"), "Received {}\n"))).isEmpty();
  }

  @Test
  void an_empty_log_is_said_to_be_empty() throws IOException {
    Path log = Files.createFile(directory.resolve("log"));
    assertThat(describe(log)).isEqualTo("It wrote nothing to STDERR.");
  }

  @Test
  void only_the_end_of_a_log_larger_than_the_memory_is_read() throws IOException {
    Path log = directory.resolve("log");
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
      file.setLength(40L << 30); // a sparse file takes no disk space
      file.seek(file.length());
      file.write("\nthe reason\n".getBytes(StandardCharsets.UTF_8));
    }
    assertThat(describe(log)).endsWith("\n  the reason").hasSizeLessThan(2000);
  }

  @Test
  void long_lines_are_truncated_and_control_characters_and_malformed_text_are_escaped()
      throws IOException {
    Path log = directory.resolve("log");
    byte[] broken = {(byte) 0xFF, 0x1b, '[', '2', 'J', '\r', 'x', '\n'};
    Files.write(log, broken);
    assertThat(describe(log)).endsWith("\n  \ufffd\\x1b[2J\n  x");
    Files.writeString(log, "y".repeat(5000));
    assertThat(describe(log)).endsWith("y...").hasSizeLessThan(400);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          true  | Error: ENOENT: no such file or directory, open 'config.json'
          true  | Error: Unable to access jarfile target/node.jar
          true  | java.nio.file.NoSuchFileException: config.json
          true  | /home/me/run.sh: 2: exec: bin/node: not found
          false | /home/me/run.sh: 2: python4: not found
          false | /usr/bin/env: 'python4': No such file or directory
          """)
  void if_a_file_is_missing_the_working_directory_is_named(boolean isNamed, String line) {
    assertThat(describe(line).startsWith("Nodes start in the temporary directory"))
        .isEqualTo(isNamed);
  }

  /** What programs with Maelstrom's library for Go log when they end. */
  @ParameterizedTest
  @CsvSource({"gossip_ok, true", "topology, false"})
  void a_reply_without_a_request_is_explained(String type, boolean isExplained) {
    String line = "No handler for {\"src\":\"n1\",\"body\":{\"type\":\"" + type + "\"}}";
    assertThat(describe(line)).endsWith(line);
    assertThat(describe(line).contains("reply only to messages that have a msg_id"))
        .isEqualTo(isExplained);
  }

  @ParameterizedTest
  @ValueSource(strings = {" #!/bin/bash", "\n#!/bin/bash", "print(1)"})
  void a_script_that_a_shell_ran_is_told_to_name_its_interpreter(String script) throws IOException {
    Files.writeString(directory.resolve("program"), script);
    assertThat(describe(Files.createFile(directory.resolve("log"))))
        .startsWith("Its file does not begin with #!, so it was run as a shell script.")
        .endsWith(" It wrote nothing to STDERR.");
  }

  private static String numbers(int first, int last) {
    return IntStream.rangeClosed(first, last)
        .mapToObj(it -> it + "\n")
        .collect(Collectors.joining());
  }

  private static String describe(String log) {
    return LastWords.of(new Stderr(log.lines().toList()));
  }

  private String describe(Path log) {
    return LastWords.of(directory.resolve("program"), Stderr.end(log));
  }
}
