package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.docs.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nodes of 25 lines, and what becomes of one in exercises, run as real processes. */
class NodesTest {
  private static final List<String> CONVERSATION =
      List.of(
          "{\"src\":\"n1\",\"dest\":\"n0\",\"body\":{\"type\":\"early\",\"msg_id\":9}}",
          "{\"src\":\"c0\",\"dest\":\"n0\",\"body\":{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}}",
          "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"topology\",\"msg_id\":1,\"topology\":{\"n0\":[]}}}",
          "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"broadcast\",\"message\":8}}",
          "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"broadcast_ok\",\"in_reply_to\":4}}",
          "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"read\",\"msg_id\":3}}");

  @TempDir private Path directory;

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"node.py, python3", "node.js, node", "main.ts, node", "java-node, java"})
  void a_node_of_25_lines_speaks_the_protocol_and_nothing_more(String name, String interpreter)
      throws Exception {
    Shell.assumeRuns(interpreter + " --version");
    Path node = Part.HOME.resolve("docs/nodes").resolve(name);
    Path input = Files.write(directory.resolve("input"), CONVERSATION);
    Process process =
        new ProcessBuilder(node.toString())
            .redirectInput(input.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    List<String> replies =
        new String(process.getInputStream().readAllBytes()).replace(" ", "").lines().toList();
    assertThat(process.waitFor()).isZero();
    assertThat(Files.readAllLines(node)).hasSize(25);
    assertThat(replies)
        .containsExactly(
            "{\"src\":\"n0\",\"dest\":\"n1\",\"body\":{\"type\":\"error\",\"code\":10,\"text\":\"noearlyhere\",\"in_reply_to\":9}}",
            "{\"src\":\"n0\",\"dest\":\"c0\",\"body\":{\"type\":\"init_ok\",\"in_reply_to\":1}}",
            "{\"src\":\"n0\",\"dest\":\"c1\",\"body\":{\"type\":\"topology_ok\",\"in_reply_to\":1}}",
            "{\"src\":\"n0\",\"dest\":\"c1\",\"body\":{\"type\":\"error\",\"code\":10,\"text\":\"noreadhere\",\"in_reply_to\":3}}");
  }

  @Test
  void the_node_in_typescript_is_the_one_in_javascript_with_types() throws Exception {
    Path nodes = Part.HOME.resolve("docs/nodes");
    assertThat(
            Files.readString(nodes.resolve("main.ts")).replaceAll(": (any|string( \\| null)?)", ""))
        .isEqualTo(Files.readString(nodes.resolve("node.js")));
  }

  /** Both nodes of the second crash when they have the value. */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "node-3a.py | --challenge 3a --time-limit 1 --rate 50 --seed 1",
        "node-crash.py | --scenario {\"node-count\":2,"
            + "\"operations\":[{\"at\":\"0s\",\"node\":\"n0\",\"broadcast\":7}],"
            + "\"faults\":[{\"fault\":\"blackout\",\"from\":\"1s\",\"to\":\"1.5s\","
            + "\"nodes\":[\"n0\",\"n1\"]}]}"
      })
  void a_solution_in_python_solves_its_challenge(String name, String settings) throws Exception {
    Shell.assumeRuns("python3 --version");
    Path node = Path.of("../../docs/exercises/python", name).toAbsolutePath();
    CommandRun run = CommandRun.of(directory, ("test --bin " + node + " " + settings).split(" "));
    assertThat(run.output()).contains("Everything looks good!");
    assertThat(run.status()).isZero();
  }
}
