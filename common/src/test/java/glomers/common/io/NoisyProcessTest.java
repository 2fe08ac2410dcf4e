package glomers.common.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NoisyProcessTest {
  private static final String INPUT =
      """
      {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}
      {"src":"c1","dest":"n0","body":{"type":"read","msg_id":2}}
      {"src":"c1","dest":"n0","body":{"type":"topology","msg_id":3,"topology":{}}}
      {"src":"c1","dest":"n0","body":{"type":"read","msg_id":4}}
      """;

  @Test
  void a_program_prints_to_stderr_and_a_failing_handler_is_answered_with_crash(@TempDir Path dir)
      throws Exception {
    Path err = dir.resolve("err");
    Process process = start(err);
    BufferedReader reader = process.inputReader(UTF_8);
    List<String> out = new ArrayList<>();
    try (OutputStream in = process.getOutputStream()) {
      in.write(INPUT.getBytes(UTF_8));
      in.flush();
      reader.lines().limit(4).forEach(out::add); // the input ends after the last reply
    }
    reader.lines().forEach(out::add);
    assertThat(process.waitFor()).isZero();
    assertThat(out)
        .containsExactly(
            "{\"src\":\"n0\",\"dest\":\"c0\",\"body\":{\"type\":\"init_ok\",\"in_reply_to\":1}}",
            "{\"src\":\"n0\",\"dest\":\"c1\",\"body\":"
                + "{\"type\":\"read_ok\",\"in_reply_to\":2,\"messages\":[]}}",
            "{\"src\":\"n0\",\"dest\":\"c1\",\"body\":{\"type\":\"error\",\"in_reply_to\":3,"
                + "\"code\":13,\"text\":\"java.lang.IllegalStateException: boom\"}}",
            "{\"src\":\"n0\",\"dest\":\"c1\",\"body\":"
                + "{\"type\":\"read_ok\",\"in_reply_to\":4,\"messages\":[]}}");
    assertThat(err)
        .content(UTF_8)
        .contains("noise of the constructor")
        .contains("noise of the start")
        .contains("noise of a handler")
        .contains("noise before a failure")
        .contains("a handler failed on {\"type\":\"topology\",\"topology\":{}} from c1")
        .contains("\tat " + NoisyProgram.class.getName());
  }

  @Test
  void a_node_whose_output_is_closed_ends_with_status_1_although_its_input_is_open(
      @TempDir Path dir) throws Exception {
    Path err = dir.resolve("err");
    Process process = start(err);
    process.getInputStream().close();
    try (OutputStream in = process.getOutputStream()) {
      in.write(INPUT.getBytes(UTF_8));
      in.flush();
      assertThat(process.waitFor(Threads.PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
    }
    assertThat(process.exitValue()).isOne();
    assertThat(err)
        .content(UTF_8)
        .contains("STDOUT can't be written, so no more messages are sent: ");
  }

  @Test
  void a_node_without_stdin_ends_at_once_and_says_why(@TempDir Path dir) throws Exception {
    Path err = dir.resolve("err");
    ProcessBuilder builder = builder(err);
    builder.command().addAll(0, List.of("sh", "-c", "exec \"$@\" <&-", "sh"));

    assertThat(builder.start().waitFor()).isOne();
    assertThat(err).content(UTF_8).contains("STDIN is closed").doesNotContain("not a message");
  }

  private static Process start(Path err) throws IOException {
    return builder(err).start();
  }

  private static ProcessBuilder builder(Path err) {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            NoisyProgram.class.getName())
        .redirectError(err.toFile());
  }
}
