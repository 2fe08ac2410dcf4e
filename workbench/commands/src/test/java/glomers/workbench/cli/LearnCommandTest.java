package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.StopSignal;
import glomers.workbench.correct.Scripts;
import glomers.workbench.learn.watch.Afterwards;
import glomers.workbench.scenario.Challenge;
import java.io.BufferedReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code glomers learn} with a learner's own program. */
class LearnCommandTest {
  /** A solution of 3a that keeps its values in a static field, which no other node sees. */
  private static final String SOLUTION =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body.*;
      import java.util.*;

      public class Mine implements NodeProgram {
        private static final List<Long> values = new ArrayList<>();

        public String name() {
          return "mine";
        }

        public void start(Node node, List<String> args) {
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Broadcast.class, request -> {
            synchronized (values) {
              values.add(request.body().message());
            }
            node.reply(request, new BroadcastOk());
          });
          node.on(Read.class, request -> {
            synchronized (values) {
              node.reply(request, new ReadOk(values));
            }
          });
        }
      }
      """;

  @TempDir private Path directory;
  private Path program;

  @BeforeEach
  void makeProject() throws Exception {
    program = Files.createDirectory(directory.resolve("my 3a"));
    Files.writeString(program.resolve("pom.xml"), "<challenge>3a</challenge>");
  }

  @Tag("slow")
  @Test
  void a_mistake_beyond_the_challenge_is_one_remark_after_the_verdict() throws Exception {
    String casts = SOLUTION.replace("add(request.body()", "add((long) (int) request.body()");
    CommandLineRun run = learn(casts, "--once");
    assertThat(run.status()).isZero();
    assertThat(run.out())
        .containsSubsequence(
            "All steps pass.",
            "\nremark: The program passes challenge 3a, but fails an extra test",
            "32 bits",
            "--scenario");
    assertThat(learn(casts, "--once", "--json", "--repeat", "2").out())
        .containsOnlyOnce("\"remark\"")
        .contains("remark.json");
  }

  @Test
  void a_solution_climbs_to_the_challenge_of_its_project() throws Exception {
    CommandLineRun run = learn(SOLUTION, "--once");
    assertThat(run.out())
        .startsWith("my 3a: challenge 3a, 5 steps\n  passes  answers init ")
        .contains("  passes  solves challenge 3a ")
        .containsPattern("\\n\\[#{30}] 5 of 5 steps, \\d+\\.\\d\\d s\\n")
        .endsWith(
            """
            All steps pass. Attempts so far: 1.
            What comes next:
              ./glomers new 3b 'my 3b' --from 'my 3a'
              ./glomers compare 'my 3a' --challenge 3a
              ./glomers manual part-3a  # explains our solution
            """);
    assertThat(run.status()).isZero();
    assertThat(program.resolve("target/classes/Mine.class")).exists();
  }

  @Test
  void a_line_that_fails_does_not_tell_which_of_several_files_to_edit() throws Exception {
    Files.writeString(
        program.resolve("Helper.java"),
        "class Helper { static long check(long value) { throw new IllegalStateException(); } }");
    CommandLineRun run =
        learn(SOLUTION.replace("request.body().message()", "Helper.check(1)"), "--once");
    assertThat(run.out()).contains("edit      my 3a\n", "Helper.java:1");
  }

  @Test
  @Tag("slow")
  void a_failure_fits_the_terminal_and_stays_whole_in_json() throws Exception {
    Files.writeString(program.resolve("Mine.java"), SOLUTION);
    List<String> failure =
        inNarrowTerminal("--json=false")
            .lines()
            .dropWhile(line -> !line.contains("expected "))
            .takeWhile(line -> !line.contains("to repeat it"))
            .toList();
    assertThat(failure)
        .anyMatch(line -> line.startsWith("          Inside the program"))
        .allMatch(line -> line.length() <= 72);
    assertThat(failure)
        .anyMatch(line -> line.contains("Smallest case"))
        .allMatch(line -> line.matches("( {10}.{0,62})?"));
    assertThat(inNarrowTerminal("--json")).containsPattern("Smallest case[^\\\\\"]*, 0 faults");
  }

  @Test
  void the_first_step_that_fails_is_explained_with_the_command_that_repeats_it() throws Exception {
    CommandLineRun run = learn(SOLUTION, "--once", "--challenge", "3b");
    assertThat(run.out())
        .contains("  fails   sends values to its peers ")
        .contains("          got       value 100 is missing from the final read of n1")
        .contains("n0 did not send it to any other node.")
        .contains("\n  later   shows each value once\n")
        .contains("5 of 9 steps");
    assertThat(run.status()).isEqualTo(1);
    String file = directory.relativize(program) + "/target/learn/counterexample.json";
    assertThat(run.out())
        .contains("./glomers simulate --program 'my 3a' --scenario '" + file + "'");
    CommandLineRun again =
        CommandLineRun.of(directory, "simulate", "--program", "my 3a", "--scenario", file);
    assertThat(again.out()).contains("at the end    n0 shows [100], n1 shows []\n");
  }

  /** A program that shows a value twice if it gets it twice. */
  private static final String SHOWS_TWICE =
      SOLUTION
          .replace("private static final List<Long> values", "private final List<Long> values")
          .replace(
              "synchronized (values) {\n        values.add",
              """
              if (!node.peers().contains(request.src())) {
                node.peers().forEach(peer -> node.send(peer, request.body()));
              }
              synchronized (values) {
                values.add\
              """);

  @Tag("slow")
  @Test
  void people_can_skip_a_step_that_asks_for_more_than_the_challenge() throws Exception {
    CommandLineRun fails = learn(SHOWS_TWICE, "--once", "--json", "--challenge", "3b");
    JsonNode failing = JsonMapper.shared().readTree(fails.out()).get("steps").get(6);
    assertThat(fails.status()).isEqualTo(1);
    assertThat(failing.get("id").asString()).isEqualTo("duplicates");
    assertThat(failing.get("optional").asString())
        .startsWith("This step goes beyond challenge 3b, in which ");
    CommandLineRun passes =
        learn(SHOWS_TWICE, "--once", "--json", "--challenge", "3b", "--skip", "duplicates");
    JsonNode climb = JsonMapper.shared().readTree(passes.out());
    assertThat(passes.status()).isZero();
    assertThat(climb.get("status").asString()).isEqualTo("passed");
    assertThat(climb.get("passed").asInt()).isEqualTo(8);
    assertThat(climb.get("steps").get(6).get("status").asString()).isEqualTo("skipped");
  }

  @Tag("slow")
  @Test
  void the_key_skips_a_step_besides_those_that_flags_skip() throws Exception {
    Files.writeString(program.resolve("Mine.java"), SHOWS_TWICE);
    String[] words = {
      "learn", "my 3a", "--challenge", "3b", "--skip", "concurrent", "--skip", "storm"
    };
    Process learn =
        CommandLineRun.process(directory, Map.of(), List.of(), words)
            .redirectErrorStream(true)
            .start();
    try (BufferedReader screen = learn.inputReader();
        PrintStream keys = new PrintStream(learn.getOutputStream(), true, StandardCharsets.UTF_8)) {
      assertThat(untilKeys(screen)).contains("fails   shows each value once");
      keys.println("s");
      assertThat(untilKeys(screen))
          .contains("6 of 9 steps, 3 skipped, ", "All steps pass or are skipped.");
      keys.println("q");
      assertThat(learn.waitFor()).isZero();
    } finally {
      learn.destroyForcibly().waitFor();
    }
  }

  private static String untilKeys(BufferedReader screen) {
    return String.join("\n", screen.lines().takeWhile(line -> !line.startsWith("keys: ")).toList());
  }

  /** Who accepts duplicates still wants no lost value. */
  @Tag("slow")
  @Test
  void values_that_concurrent_messages_of_peers_lose_are_found_without_the_step_for_duplicates()
      throws Exception {
    String loses =
        SOLUTION
            .replace("private static final List<Long> values", "private List<Long> values")
            .replaceAll("synchronized \\(values\\)", "synchronized (this)")
            .replace(
                "synchronized (this) {\n        values.add(request.body().message());\n      }",
                """
                boolean fromPeer = node.peers().contains(request.src());
                      if (!fromPeer) {
                        node.peers().forEach(peer -> node.send(peer, request.body()));
                      }
                      List<Long> more;
                      synchronized (this) {
                        more = new ArrayList<>(values);
                        more.add(request.body().message());
                        values = fromPeer ? values : more;
                      }
                      synchronized (this) {
                        values = fromPeer ? more : values;
                      }\
                """);
    CommandLineRun run = learn(loses, "--once", "--challenge", "3b", "--skip", "duplicates");
    assertThat(run.out())
        .contains("fails   sends values to its peers", "is lost: n0 acknowledged it");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stores", "duplicate"})
  void a_step_that_cannot_be_skipped_is_refused_with_the_names_of_those_that_can(String step)
      throws Exception {
    CommandLineRun run = learn(SOLUTION, "--once", "--skip", "storm", "--skip", step);
    assertThat(run.status()).isEqualTo(254);
    assertThat(run.err())
        .contains("'" + step + "' is not a step that can be skipped: choose one of concurrent, ");
  }

  @Test
  void the_steps_of_one_challenge_are_listed() throws Exception {
    CommandLineRun run = CommandLineRun.of(directory, "learn", "--steps", "--challenge", "3b");
    assertThat(run.out())
        .startsWith("steps for 3b:\n  peers ")
        .contains("  storm           avoids message storms (optional)\n")
        .endsWith("  challenge-3b    solves challenge 3b\n");
    assertThat(run.status()).isZero();
    assertThat(CommandLineRun.of(directory, "learn", "3b", "--steps").out()).isEqualTo(run.out());
    assertThat(CommandLineRun.of(directory, "learn", "--steps", "--challenge", "3x").status())
        .isEqualTo(254);
  }

  @Tag("slow")
  @Test
  void a_climb_is_counted_and_leaves_of_the_failure_before_only_what_repeats_it() throws Exception {
    Path kept = program.resolve("target/learn");
    learn(SOLUTION, "--once", "--challenge", "3b");
    assertThat(kept).isDirectoryContaining("glob:**counterexample.json");
    learn(SOLUTION, "--once");
    try (Stream<Path> files = Files.list(kept)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrder(
              "counterexample.json",
              "progress.properties",
              "index.html",
              "data.js",
              "version.js",
              "lock");
    }
    assertThat(kept.resolve("progress.properties"))
        .content(StandardCharsets.UTF_8)
        .contains("saves=2", "best=5");
  }

  @Tag("slow")
  @Test
  void programs_with_equal_names_have_histories_of_their_own() throws Exception {
    for (String place : new String[] {".", "one", "two"}) {
      Path node = Files.createDirectories(directory.resolve(place)).resolve("node");
      Scripts.executable(node, ENDS_EARLY);
      String file = place + "/node";
      CommandLineRun.of(directory, "learn", "--bin", file, "--challenge", "3a", "--once");
    }
    try (Stream<Path> files = Files.walk(directory.resolve("store"))) {
      assertThat(files.filter(file -> file.endsWith("progress.properties")))
          .hasSize(3)
          .contains(directory.resolve("store/learn-node/progress.properties"))
          .allSatisfy(file -> assertThat(file).content(StandardCharsets.UTF_8).contains("saves=1"));
    }
  }

  @Tag("slow")
  @Test
  void a_project_of_the_next_challenge_that_exists_is_what_comes_next() throws Exception {
    Path next = Files.createDirectory(directory.resolve("my 3b"));
    assertThat(learn(SOLUTION, "--once").out())
        .as("no project")
        .contains("\n  ./glomers learn 'my 3a' --challenge 3b\n");
    Files.writeString(next.resolve("pom.xml"), "<challenge>3b</challenge>");
    assertThat(learn(SOLUTION, "--once").out())
        .contains("What comes next:\n  ./glomers learn 'my 3b'\n")
        .doesNotContain("--challenge 3b");
  }

  @Test
  void the_command_for_the_next_challenge_builds_the_program_too() throws Exception {
    CommandLine glomers = Glomers.commandLine(directory, List.of("--fast"), new StopSignal());
    glomers.parseArgs("learn", "--bin", "node", "--build", "make node", "--challenge", "3a");
    LearnCommand learn = glomers.getSubcommands().get("learn").getCommand();
    assertThat(learn.afterwards().next().commands().apply(30))
        .contains(
            "./glomers learn %s/node --build 'make node' --challenge 3b -- --fast"
                .formatted(directory));
  }

  @Test
  void after_3c_come_compare_and_maelstrom_and_then_crashes_and_3d() throws Exception {
    CommandLine glomers = Glomers.commandLine(directory, List.of("--fast"), new StopSignal());
    glomers.parseArgs("learn", "--bin", "node", "--challenge", "3c");
    LearnCommand learn = glomers.getSubcommands().get("learn").getCommand();
    assertThat(learn.afterwards().next().commands().apply(30))
        .startsWith(
            "./glomers manual part-3c  # explains flooding and our solution",
            "./glomers compare %s/node --challenge 3c -- --fast".formatted(directory),
            "./glomers maelstrom %s/node --challenge 3c -- --fast".formatted(directory),
            "./glomers learn %s/node --challenge crash -- --fast  # survive crashes"
                .formatted(directory),
            "./glomers learn %s/node --challenge 3d -- --fast".formatted(directory));
    Afterwards project =
        new Afterwards(
            Challenge.C3C, List.of("my-3c"), Optional.of(directory.resolve("my-3c")), List.of());
    assertThat(project.next().words())
        .isEqualTo(
            "next: copy this program to %s/my-crash and start challenge crash"
                .formatted(directory));
    assertThat(project.next().commands().apply(30))
        .startsWith(
            "./glomers manual part-3c  # explains flooding and our solution",
            "./glomers compare my-3c --challenge 3c --seeds 30",
            "./glomers maelstrom my-3c --challenge 3c",
            "./glomers new crash %1$s/my-crash --from %1$s/my-3c  # survive crashes"
                .formatted(directory),
            "./glomers new 3d %1$s/my-3d --from %1$s/my-3c".formatted(directory));
  }

  @Test
  void after_crash_comes_3d_from_the_project_for_3c() throws Exception {
    Afterwards crash =
        new Afterwards(
            Challenge.CRASH,
            List.of("my-crash"),
            Optional.of(directory.resolve("my-crash")),
            List.of());
    assertThat(crash.original()).hasFileName("my-crash");

    Files.createFile(Files.createDirectories(directory.resolve("my-3c")).resolve("pom.xml"));

    assertThat(crash.next().commands().apply(30).get(0))
        .startsWith("./glomers new 3d %1$s/my-3d --from %1$s/my-3c ".formatted(directory));

    Files.createFile(Files.createDirectories(directory.resolve("my-3e")).resolve("pom.xml"));

    assertThat(crash.next().words()).isEmpty();
  }

  @Tag("slow")
  @Test
  void the_command_of_a_failing_process_repeats_the_operations_that_were_shown() throws Exception {
    Path node = directory.resolve("ends-early");
    Scripts.executable(node, ENDS_EARLY);
    CommandLineRun run =
        CommandLineRun.of(directory, "learn", "--bin", "ends-early", "--challenge", "3a", "--once");
    String died = "n0 died: exit status 3";
    assertThat(run.out())
        .contains("fails   stores values", "1 node, 7 requests from clients", died);
    String command =
        run.out()
            .lines()
            .filter(line -> line.contains("./glomers test "))
            .findFirst()
            .orElseThrow();
    String[] words = command.substring(command.indexOf("./glomers ") + 10).split(" ");
    CommandLineRun again = CommandLineRun.of(directory, words);
    assertThat(again.out()).contains("7 scheduled operations", died);
  }

  @Test
  void a_directory_without_java_source_gets_the_flags_for_other_languages() throws Exception {
    Files.writeString(Files.createDirectory(directory.resolve("go")).resolve("main.go"), "");
    CommandLineRun run = CommandLineRun.of(directory, "learn", "go", "--once");
    assertThat(run.err()).contains("there is no Java source", "--bin FILE", "--build COMMAND");
  }

  @Tag("slow")
  @Test
  void a_step_says_that_it_left_out_seeds_of_a_wasteful_program() throws Exception {
    String source =
        """
        import glomers.common.node.*;
        import glomers.common.protocol.Body;
        import glomers.common.protocol.Body.*;
        import java.util.*;
        public final class Mine implements NodeProgram {
          record Hop(long value, int left) implements Body {}
          private final Set<Long> values = java.util.concurrent.ConcurrentHashMap.newKeySet();
          public String name() { return "mine"; }
          public void start(Node node, List<String> args) {
            node.on(Topology.class, it -> node.reply(it, new TopologyOk()));
            node.on(Read.class, it -> node.reply(it, new ReadOk(List.copyOf(values))));
            node.on(Hop.class, it -> hop(node, it.body()));
            node.on(Broadcast.class, it -> {
              hop(node, new Hop(it.body().message(), 4));
              node.reply(it, new BroadcastOk());
            });
          }
          private void hop(Node node, Hop hop) {
            values.add(hop.value);
            if (hop.left > 0) node.peers().forEach(peer -> node.send(peer, new Hop(hop.value, hop.left - 1)));
          }
        }
        """;
    Files.writeString(
        Files.createDirectory(directory.resolve("hops")).resolve("Mine.java"), source);
    CommandLineRun run =
        CommandLineRun.of(directory, "learn", "hops", "--challenge", "3b", "--once", "--json");
    List<MatchResult> remarks =
        Pattern.compile("this attempt ran (\\d+) of its 200 seeds")
            .matcher(run.out())
            .results()
            .toList();
    assertThat(remarks).as(run.out()).hasSize(1);
    assertThat(Integer.parseInt(remarks.getFirst().group(1))).isLessThan(200);
    assertThat(run.out())
        .containsPattern("\"seeds\" ?: ?" + remarks.getFirst().group(1) + ",")
        .doesNotContain("your nodes");
    assertThat(run.status()).isZero();
  }

  @Test
  void a_compile_error_shows_file_line_source_and_caret() throws Exception {
    CommandLineRun run = learn(SOLUTION.replace("values.add(", "values.put("), "--once");
    assertThat(run.out())
        .contains("my 3a does not compile:\n", "Mine.java:16: error: cannot find symbol\n")
        .contains("\n          values.put(request.body().message());\n                ^\n");
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void what_a_simulation_does_not_offer_is_named_before_the_first_step() throws Exception {
    CommandLineRun run =
        learn(SOLUTION.replace("synchronized (values) {", "System.exit(0); {"), "--once");
    assertThat(run.out()).contains("my 3a can't be simulated:\n", "exits the process");
    assertThat(run.out()).endsWith("Use real processes instead: ./glomers learn 'my 3a' --real\n");
    assertThat(run.status()).isEqualTo(1);
  }

  @Tag("slow")
  @Test
  void with_real_a_program_with_threads_runs_as_processes() throws Exception {
    String main =
        "public static void main(String[] a) { glomers.common.io.StdioNode.main(Mine::new, a); }";
    String threaded =
        SOLUTION
            .replace("public String name", main + " public String name")
            .replace(
                "node.reply(request, new TopologyOk())",
                "new Thread(() -> node.reply(request, new TopologyOk())).start()")
            .replace("add(request.body().message())", "add(4711L)");
    CommandLineRun run = learn(threaded, "--once", "--real", "--repeat", "2");
    assertThat(run.out())
        .contains(
            "passes  acknowledges topology", "fails   stores", "4711", "./glomers test --program")
        .containsOnlyOnce("not traced line by line or checked for races");
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void suggested_commands_keep_real_except_for_an_executable() throws Exception {
    Files.createFile(Files.createDirectory(directory.resolve("my 3b")).resolve("pom.xml"));
    assertThat(suggested("learn", "my 3a", "--real"))
        .hasSize(2)
        .allMatch(line -> line.endsWith(" --real"));
    assertThat(suggested("learn", "3c", "--real"))
        .filteredOn(line -> !line.contains(" maelstrom ")) // which has no such flag
        .hasSize(3)
        .allMatch(line -> line.contains(" --real"));
    assertThat(suggested("learn", "--bin", "node", "--real"))
        .isEqualTo(suggested("learn", "--bin", "node"));
  }

  private List<String> suggested(String... words) throws Exception {
    CommandLine glomers = Glomers.commandLine(directory, List.of(), new StopSignal());
    glomers.parseArgs(words);
    LearnCommand learn = glomers.getSubcommands().get("learn").getCommand();
    return learn.afterwards().next().commands().apply(30).stream()
        .filter(line -> !line.contains(" manual "))
        .toList();
  }

  @Test
  void the_json_has_every_step_and_the_failure() throws Exception {
    CommandLineRun run = learn(SOLUTION, "--once", "--json", "--challenge", "3b");
    JsonNode climb = JsonMapper.shared().readTree(run.out());
    assertThat(climb.get("program").asString()).isEqualTo("my 3a");
    assertThat(climb.get("status").asString()).isEqualTo("failed");
    assertThat(climb.get("passed").asInt()).isEqualTo(5);
    assertThat(climb.get("steps")).hasSize(9);
    JsonNode failing = climb.get("steps").get(5);
    assertThat(failing.get("id").asString()).isEqualTo("peers");
    assertThat(failing.get("status").asString()).isEqualTo("fails");
    assertThat(failing.get("kind").asString()).isEqualTo("lost");
    assertThat(failing.get("hints")).isNotEmpty();
    assertThat(Path.of(failing.get("page").asString())).isRelative();
    assertThat(climb.get("steps").get(6).get("status").asString()).isEqualTo("not reached");
  }

  /** A node that ends when it is sent a value. */
  private static final String ENDS_EARLY =
      """
      #!/bin/sh
      while read -r line; do
        id=$(echo "$line" | sed 's/.*"msg_id":\\([0-9]*\\).*/\\1/')
        client=$(echo "$line" | sed 's/.*"src":"\\([^"]*\\)".*/\\1/')
        type=$(echo "$line" | sed 's/.*"type":"\\([^"]*\\)".*/\\1/')
        [ "$type" != broadcast ] || exit 3
        shown=
        [ "$type" != read ] || shown='"messages":[],'
        echo '{"src":"n0","dest":"'$client'","body":{'$shown'"type":"'$type'_ok","in_reply_to":'$id'}}'
      done
      """;

  private CommandLineRun learn(String source, String... flags) throws Exception {
    Files.writeString(program.resolve("Mine.java"), source);
    String[] words = new String[flags.length + 2];
    words[0] = "learn";
    words[1] = "my 3a";
    System.arraycopy(flags, 0, words, 2, flags.length);
    return CommandLineRun.of(directory, words);
  }

  private String inNarrowTerminal(String flag) throws Exception {
    String[] args = {"learn", "my 3a", "--once", "--challenge", "3b", flag};
    return CommandLineRun.ofProcess(directory, Map.of(), List.of("-Dglomers.columns=72"), args)
        .out();
  }
}
