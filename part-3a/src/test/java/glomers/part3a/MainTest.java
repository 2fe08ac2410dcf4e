package glomers.part3a;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.Writer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class MainTest {
  private static final String INPUT =
      """
      {"src":"c0","dest":"n0","body":{"type":"init","node_id":"n0","node_ids":["n0"]}}
      {"src":"c1","dest":"n0","body":{"type":"broadcast","message":7}}
      {"src":"c1","dest":"n0","body":{"type":"read","msg_id":1}}
      """;
  private static final String OUTPUT =
      """
      {"src":"n0","dest":"c1","body":{"type":"read_ok","in_reply_to":1,"messages":[7]}}\
      """;

  @Test
  void the_program_runs_on_stdin_and_stdout() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");
    Process node = new ProcessBuilder(java, "-cp", classes, Main.class.getName()).start();
    try (Writer stdin = node.outputWriter()) {
      stdin.write(INPUT);
    }
    try (BufferedReader stdout = node.inputReader()) {
      assertThat(stdout.lines().limit(2).toList()).containsExactly(OUTPUT);
    }
    assertThat(node.waitFor()).as("the exit status").isZero();
  }
}
