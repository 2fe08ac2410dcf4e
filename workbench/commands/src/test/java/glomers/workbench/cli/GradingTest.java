package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.UserException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code glomers learn --once --json} prints one JSON object, whatever a submission does. */
class GradingTest {
  private static final String RIGHT =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body.*;
      import java.util.*;

      public class Mine implements NodeProgram {
        private final Set<Long> values = new LinkedHashSet<>();
        private Node node;

        public String name() {
          return "mine";
        }

        public void start(Node node, List<String> args) {
          this.node = node;
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Broadcast.class, this::broadcast);
          node.on(Read.class, this::read);
        }

        private void broadcast(Request<Broadcast> request) {
          long value = request.body().message();
          synchronized (values) {
            values.add(value);
          }
          node.reply(request, new BroadcastOk());
          if (!node.peers().contains(request.src())) {
            node.peers().forEach(peer -> node.send(peer, new Broadcast(value)));
          }
        }

        private void read(Request<Read> request) {
          synchronized (values) {
            node.reply(request, new ReadOk(List.copyOf(values)));
          }
        }
      }
      """;

  @TempDir private Path directory;

  @Test
  void a_submission_that_passes_has_its_costs() throws Exception {
    JsonNode climb = climb(RIGHT, 0);
    assertThat(climb.get("status").asString()).isEqualTo("passed");
    assertThat(climb.get("reason").asString()).isEmpty();
    JsonNode costs = climb.get("costs");
    assertThat(costs.get("messages-per-value").asDouble()).isEqualTo(4);
    assertThat(costs.get("half-ms").asLong()).isLessThanOrEqualTo(costs.get("all-ms").asLong());
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          values.add(value);                       | values.clear();            | failed           | value 100 is missing
          values.add(value);                       | values.put(value);         | does-not-compile | Mine.java:23: error: cannot find symbol
          values.add(value);                       | System.exit(0);            | refused          | exits the process
          public class Mine implements NodeProgram | public class Mine          | refused          | NodeProgram
          values.add(value);                       | while (value >= 0) { }     | failed           | did not finish
          """)
  void a_submission_that_does_not_pass_has_a_status_and_a_reason(
      String right, String wrong, String status, String reason) throws Exception {
    JsonNode climb = climb(RIGHT.replace(right, wrong), 1);
    assertThat(climb.get("status").asString()).isEqualTo(status);
    assertThat(climb.get("reason").asString()).contains(reason);
    assertThat(climb.get("steps")).hasSize(9);
  }

  @Test
  void a_directory_that_is_not_there_is_refused() throws Exception {
    CommandLineRun run =
        CommandLineRun.of(directory, "learn", "none", "--once", "--json", "--challenge", "3b");
    JsonNode climb = JsonMapper.shared().readTree(run.out());
    assertThat(climb.get("name").asString()).isEqualTo("none");
    assertThat(climb.get("status").asString()).isEqualTo("refused");
    assertThat(climb.get("reason").asString()).contains("there is no program 'none'");
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"values.add(value);", "this.node = node;"})
  void a_submission_that_takes_all_memory_is_named_so(String line) throws Exception {
    write(
        RIGHT.replace(
            line,
            line
                + " List<long[]> all = new ArrayList<>(); while (all.size() >= 0) all.add(new"
                + " long[1 << 20]);"));
    CommandLineRun run =
        CommandLineRun.ofProcess(
            directory,
            Map.of(),
            List.of("-Xmx100m"),
            "learn",
            "theirs",
            "--once",
            "--json",
            "--challenge",
            "3b");
    JsonNode climb = JsonMapper.shared().readTree(run.out());
    assertThat(climb.get("status").asString()).isEqualTo("out-of-memory");
    assertThat(run.status()).isNotZero();
  }

  private JsonNode climb(String source, int status) throws Exception {
    write(source);
    CommandLineRun run =
        CommandLineRun.of(directory, "learn", "theirs", "--once", "--json", "--challenge", "3b");
    assertThat(run.status()).as(run.err()).isEqualTo(status);
    return JsonMapper.shared().readTree(run.out());
  }

  private void write(String source) throws Exception {
    Path program = Files.createDirectories(directory.resolve("theirs"));
    Files.writeString(program.resolve("Mine.java"), source);
  }
}
