package glomers.workbench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with names from the command line, as in Jepsen. */
class NodeFlagsTest {
  @TempDir private Path directory;

  @Test
  void nodes_have_the_names_that_are_given_and_the_command_repeats_them() throws Exception {
    CommandLineRun run = simulate("--nodes", "a, berlin,d-2", "--seed", "4");
    assertThat(run.status()).isZero();
    assertThat(run.out()).startsWith("relay: 3 nodes, ");
    assertThat(directory.resolve("store/latest/results.json"))
        .content()
        .contains("./glomers simulate relay --nodes a,berlin,d-2 --time-limit 1 ");
    assertThat(messages())
        .contains("\"node_ids\":[\"a\",\"berlin\",\"d-2\"]")
        .contains("\"src\":\"berlin\",\"dest\":\"a\"")
        .doesNotContain("n0");
    try (Stream<Path> logs = Files.list(directory.resolve("store/latest/node-logs"))) {
      assertThat(logs.map(log -> log.getFileName().toString()))
          .allMatch(name -> List.of("a.log", "berlin.log", "d-2.log").contains(name));
    }
  }

  @Test
  void a_number_as_the_only_name_is_refused() throws Exception {
    CommandLineRun run = simulate("--nodes", "5");
    assertThat(run.err()).contains("a single node named '5'. Did you mean --node-count 5?");
    assertThat(run.status()).isEqualTo(254);
    assertThat(simulate("-n", "5").status()).isEqualTo(254);
    assertThat(simulate("--nodes", "5,6").err()).isEmpty();
    assertThat(simulate("--nodes", "n5").err()).isEmpty();
    assertThat(simulate("--nodes", "5", "--node-count", "2").err()).isEmpty();
  }

  @Test
  void they_may_be_given_one_by_one_or_in_a_file_and_a_number_overrides_them() throws Exception {
    Files.writeString(directory.resolve("names"), "x\n\n y \n");
    simulate("-n", "a", "--node", "b", "--nodes", "z", "--nodes-file", "names");
    assertThat(messages()).contains("\"node_ids\":[\"x\",\"y\",\"z\",\"a\",\"b\"]");
    simulate("--nodes", "a,b", "--node-count", "2");
    assertThat(messages()).contains("\"node_ids\":[\"n0\",\"n1\"]");
  }

  @Test
  void a_process_gets_the_name_too() throws Exception {
    CommandLineRun.script(directory.resolve("node"), "read line\nexit 3\n");
    CommandLineRun run =
        CommandLineRun.of(directory, "test", "--bin", "node", "--nodes", "solo", "--log-net-send");
    assertThat(run.err()).contains("\"node_id\":\"solo\",\"node_ids\":[\"solo\"]");
    assertThat(run.out()).contains("solo died");
    assertThat(directory.resolve("store/latest/node-logs/solo.log")).exists();
  }

  @Tag("slow")
  @Test
  void a_failure_shrinks_to_fewer_nodes_that_keep_their_names() throws Exception {
    CommandLineRun run =
        simulate(
            "--nodes",
            "u,v,w",
            "--topology=line",
            "--nemesis=partition",
            "--rate=30",
            "--seed=1",
            "--shrink");
    assertThat(run.out())
        .contains("Smallest case with the same failure (missing values")
        .contains("2 nodes");
    assertThat(directory.resolve("store/latest/shrunk.json"))
        .content(UTF_8)
        .containsPattern("\"nodes\": \\[\"[uvw]\", \"[uvw]\"]")
        .doesNotContain("n0");
    String again = directory.resolve("store/latest/shrunk.json").toRealPath().toString();
    assertThat(CommandLineRun.of(directory, "simulate", "--scenario", again).status()).isEqualTo(1);
  }

  private CommandLineRun simulate(String... flags) throws Exception {
    List<String> words = new ArrayList<>(List.of("simulate", "relay", "--time-limit", "1"));
    words.addAll(List.of(flags));
    return CommandLineRun.of(directory, words.toArray(String[]::new));
  }

  private String messages() throws Exception {
    return Files.readString(directory.resolve("store/latest/messages.jsonl"));
  }
}
