package glomers.workbench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.UserException;
import glomers.workbench.program.Source;
import glomers.workbench.program.executable.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The flag {@code --program} of each command, but of {@code compare}, which needs the parts. */
class OwnProgramTest {
  private static final String SOURCE =
      """
      import glomers.common.io.StdioNode;
      import glomers.common.node.*;
      import glomers.common.protocol.Body.*;
      import java.util.*;
      import java.util.concurrent.*;

      public final class Mine implements NodeProgram {
        private final List<Long> values = new CopyOnWriteArrayList<>();
        @Override public String name() { return "mine"; }
        @Override public void start(Node node, List<String> args) {
          if (!args.isEmpty()) throw new IllegalArgumentException("mine takes no arguments");
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
          node.on(Broadcast.class, request -> {
            values.add(request.body().message());
            node.reply(request, new BroadcastOk());
          });
        }
        public static void main(String[] args) { StdioNode.main(Mine::new, args); }
      }
      """;

  @TempDir private Path temporary;
  private Path directory;
  private Path program;

  @BeforeEach
  void write_the_program() throws IOException {
    directory = temporary.toRealPath();
    program = Files.createDirectory(directory.resolve("mine"));
    write(SOURCE);
  }

  @Tag("slow")
  @Test
  void simulate_runs_it_and_the_command_repeats_it() throws Exception {
    CommandLineRun run =
        CommandLineRun.ofProcess(
            directory,
            Map.of(),
            "simulate",
            "--challenge",
            "3a",
            "--program",
            "mine",
            "--seed",
            "7");
    assertThat(run.err()).isEmpty();
    assertThat(run.out())
        .startsWith("mine: 1 node, 20 s, rate 10, seed 7\n")
        .contains("stored in     store/simulated-mine/")
        .endsWith("Everything looks good! ヽ(‘ー`)ノ\n");
    assertThat(directory.resolve("store/latest/results.json"))
        .content()
        .contains("./glomers simulate --program " + program + " --node-count 1 ");
    assertThat(run.status()).isZero();
  }

  @Test
  void simulate_shrinks_its_failure() throws Exception {
    CommandLineRun run =
        glomers("simulate", "--challenge", "3b", "--program", "mine", "--seed", "7", "--shrink");
    assertThat(run.out())
        .contains(
            "Smallest case with the same failure (missing values), after ",
            ": 2 nodes, 1 broadcast, 0 faults")
        .contains("to run it: ./glomers simulate --program mine --scenario store/");
    assertThat(run.status()).isEqualTo(1);
  }

  @Tag("slow")
  @Test
  void a_failure_is_traced_to_its_file_and_line_with_what_was_logged() throws Exception {
    write(SOURCE.replace("values.add(", "if (Filter.passes(node)) values.add("));
    Path filter = program.resolve("Filter.java");
    Files.writeString(
        filter,
        """
        class Filter {
          static boolean passes(glomers.common.node.Node node) {
            node.log("asked");
            throw new IllegalStateException();
          }
        }
        """);
    CommandLineRun shrunk =
        glomers("simulate", "--challenge", "3a", "--program", "mine", "--shrink", "--log-stderr");
    assertThat(shrunk.out()).contains("logs \"asked\"", "> 4  throw new IllegalStateException();");
    assertThat(shrunk.err()).startsWith("n0: asked\n");
    assertThat(glomers("learn", "mine", "--challenge", "3a", "--once", "--json").out())
        .containsPattern("\"marked\" : \\{\\s+\"file\" : \".*mine/Filter.java\",\\s+\"line\" : 4");
  }

  @Test
  void simulate_sweeps_and_explores_it() throws Exception {
    CommandLineRun sweep =
        glomers("simulate", "--challenge", "3b", "--program", "mine", "--seeds", "3..5");
    assertThat(sweep.out())
        .contains("3 of 3 are invalid")
        .contains("run:\n  ./glomers simulate --program mine --node-count 5 ");
    CommandLineRun explored = glomers("simulate", "--program", "mine", "--exhaustive");
    assertThat(explored.out())
        .contains("n0 acknowledged 101, but n1 and n2 lack it")
        .contains("to play it    ./glomers play mine --moves 'give n0; end'\n")
        .contains("to repeat it  ./glomers simulate --program mine --exhaustive\n");
  }

  @Tag("slow")
  @Test
  void a_handler_that_does_not_end_ends_a_sweep_and_is_not_shrunk() throws Exception {
    write(SOURCE.replace("values.add(", "for (; values.size() > 2; ) { }\nvalues.add("));
    CommandLineRun sweep =
        glomers("simulate", "--challenge", "3a", "--program", "mine", "--seeds", "1000");
    assertThat(sweep.out())
        .contains("  stopped       after seed 0, because that run hangs\n")
        .contains("1 of 1 is invalid");
    assertThat(sweep.status()).isEqualTo(1);
    CommandLineRun run = glomers("simulate", "--challenge", "3a", "--program", "mine", "--shrink");
    assertThat(run.out())
        .contains(
            "handler-timeout, on n0",
            "but n0 did not finish handling ",
            "was running at Mine.java:15, in start")
        .contains(
            "Can't shrink this failure: a handler hangs, so shrinking would take too long.\n");
  }

  @Tag("slow")
  @Test
  void test_and_bench_compile_it_and_run_it_as_processes_which_may_do_more() throws Exception {
    write(SOURCE.replace("values.add(", "values.parallelStream(); values.add("));
    CommandLineRun run =
        glomers(
            "test", "--challenge", "3a", "--program", "mine", "--time-limit", "0.5", "--seed", "7");
    assertThat(run.out()).startsWith("mine: 1 node, 0.5 s, rate 10, seed 7\n");
    assertThat(directory.resolve("store/latest/results.json"))
        .content()
        .contains("./glomers test --program " + program + " --node-count 1 ");
    assertThat(run.status()).as(run.out() + run.err()).isZero();
    assertThat(program.resolve("target/classes/Mine.class")).exists();
    CommandLineRun bench = glomers("bench", "--program", "mine", "--quick");
    assertThat(bench.out()).contains("\n  mine ", "This was a quick run");
    assertThat(bench.status()).as(bench.err()).isZero();
  }

  @Test
  void a_script_node_in_the_directory_is_what_runs_as_a_process() throws Exception {
    CommandLineRun.script(program.resolve("node"), "echo this is the script >&2; exit 1\n");
    CommandLineRun run =
        glomers("test", "--challenge", "3a", "--program", "mine", "--time-limit", "0.5");
    assertThat(run.out()).contains("node-died").contains("this is the script");
  }

  @Test
  void errors_of_the_compiler_are_a_bad_argument_and_nothing_runs() throws Exception {
    write(SOURCE.replace("new BroadcastOk());", "new BroadcastOk()"));
    CommandLineRun run = glomers("simulate", "--challenge", "3a", "--program", "mine");
    assertThat(run.err())
        .startsWith("glomers: --program: mine does not compile:\nmine/Mine.java:16: error: ')'")
        .contains("\n      node.reply(request, new BroadcastOk()\n")
        .doesNotContain("at glomers");
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
    assertThat(directory.resolve("store")).doesNotExist();
  }

  @Test
  void what_a_simulation_does_not_offer_is_refused() throws Exception {
    write(SOURCE.replace("values.add(", "values.parallelStream(); values.add("));
    CommandLineRun run = glomers("simulate", "--challenge", "3a", "--program", "mine");
    assertThat(run.err())
        .startsWith(
            "glomers: --program: mine can't be simulated:\nmine/Mine.java:15: error: Collection.parallelStream")
        .endsWith("Use real processes instead: ./glomers test --program mine\n");
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
  }

  @Test
  void compare_suggests_its_own_command_for_a_program_that_needs_processes() throws Exception {
    write(SOURCE.replace("values.add(", "values.parallelStream(); values.add("));
    CommandLineRun run = glomers("compare", "mine", "3b", "--no-report", "--", "x");
    assertThat(run.err()).endsWith(": ./glomers compare mine 3b --no-report --real -- x\n");
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
  }

  @Test
  void bad_directories_and_arguments_are_bad_arguments() throws Exception {
    assertError("glomers: --program: none does not exist\n", "simulate", "--program", "none");
    assertError(
        "glomers: invalid node arguments: mine takes no arguments\n",
        "simulate",
        "--program",
        "mine",
        "--",
        "--fast");
    assertError(
        "glomers: invalid value '4a' for --challenge",
        "simulate",
        "--challenge",
        "4a",
        "--program",
        "mine");
  }

  @Tag("slow")
  @Test
  void a_new_project_with_the_name_of_a_part_is_learned_by_its_path() throws Exception {
    CommandLineRun made = CommandLineRun.ofProcess(directory, Map.of(), "new", "3a", "3a");
    assertThat(made.out()).as(made.err()).endsWith("next: ./glomers learn ./3a\n");
  }

  @Test
  void a_project_for_3d_or_3e_remembers_its_challenge() throws Exception {
    assertThat(glomers("new", "3d", "my-3d").status()).isZero();
    assertThat(directory.resolve("my-3d/README.md"))
        .content(UTF_8)
        .contains("new 3e ../my-3e --from .");
    assertThat(glomers("new", "3e", "my-3e", "--from", "my-3d").status()).isZero();
    assertThat(glomers("learn", "my-3e", "--steps").out()).startsWith("steps for 3e:");
    assertThat(directory.resolve("my-3e/src/main/java/broadcast/BroadcastNode.java"))
        .content(UTF_8)
        .contains("Challenge 3e: 25 nodes")
        .doesNotContain("Challenge 3d");
    assertThat(glomers("new", "3d", "loose", "--from", "my-3d/src/main/java/broadcast").status())
        .isZero();
    assertThat(directory.resolve("loose/src/main/java/BroadcastNode.java")).exists();
    assertThat(directory.resolve("loose/README.md"))
        .content(UTF_8)
        .contains("(src/main/java/BroadcastNode.java)");
  }

  @Tag("slow")
  @Test
  void new_makes_a_project_that_the_other_commands_take() throws Exception {
    CommandLineRun made = glomers("new", "3a", "my 3a");
    assertThat(made.out())
        .as(made.err())
        .startsWith("my 3a: created a project for challenge 3a\n  src/main/java/broadcast/")
        .endsWith("next: ./glomers learn 'my 3a'\n");
    CommandLineRun run =
        glomers("simulate", "--challenge", "3a", "--program", "my 3a", "--seed", "1");
    assertThat(run.out()).contains("no-topology-ok").contains("--program 'my 3a' ");
    CommandLineRun again = glomers("new", "3a", "my 3a");
    assertThat(again.err())
        .startsWith(
            "glomers: the project my 3a already exists. To continue with it, run: ./glomers learn 'my 3a'");
    assertThat(again.status()).isEqualTo(UserException.BAD_ARGUMENTS);
    CommandLineRun from = glomers("new", "3b", "my-3b", "--from", "my 3a");
    assertThat(from.status()).as(from.err()).isZero();
    assertThat(from.out()).doesNotContain("not copied");
    assertThat(glomers("simulate", "my-3b").out()).startsWith("my-3b: 5 nodes, 20 s, rate 10, ");
    String source = "my-3b/src/main/java/broadcast/BroadcastNode.java";
    assertError(
        "glomers: " + source + " is a source file: pass its project directory", "learn", source);
  }

  @Test
  void new_names_what_it_leaves_behind_in_a_directory_without_the_library() throws Exception {
    ProjectFiles old = new ProjectFiles(directory.resolve("old"));
    old.file(
        "src/main/java/Mine.java",
        1,
        Source.program("", "public static void main(String[] args) {}"));
    for (String name : List.of("test/java/MineTest.java", "main/resources/a.txt", ".DS_Store")) {
      old.file("src/" + name, 1, "");
    }
    old.file("lib/mine.jar", 1, "");
    assertThat(glomers("new", "3b", "next", "--from", "old").out())
        .contains(
            "not copied from old:\n  src/main/resources/a.txt\n  src/test/java/MineTest.java\n"
                + "  lib/mine.jar\nnext: ");
  }

  @Tag("slow")
  @Test
  void new_copies_the_users_jars_but_neither_the_old_library_nor_swap_files() throws Exception {
    glomers("new", "3a", "old");
    List<String> kept = List.of("lib/mine.jar", "lib/org/a/1/a-1.pom", "src/main/resources/.env");
    List<String> skipped =
        List.of(
            "src/.A.java.swp",
            "src/.A.java.un~",
            "src/.#A.java",
            "src/._A.java",
            "lib/.DS_Store",
            "lib/glomers/common/0/common-0.jar");
    List<String> renewed = List.of("lib/common.jar");
    ProjectFiles old = new ProjectFiles(directory.resolve("old"));
    for (String name : Stream.of(kept, skipped, renewed).flatMap(List::stream).toList()) {
      old.file(name, 1, "");
    }
    assertThat(glomers("new", "3b", "next", "--from", "old").out()).doesNotContain("not copied");
    Path next = directory.resolve("next");
    kept.forEach(name -> assertThat(next.resolve(name)).exists());
    skipped.forEach(name -> assertThat(next.resolve(name)).doesNotExist());
    renewed.forEach(name -> assertThat(next.resolve(name)).isNotEmptyFile());
  }

  private void assertError(String message, String... words) throws Exception {
    CommandLineRun run = glomers(words);
    assertThat(run.err()).startsWith(message).doesNotContain("\tat ");
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
  }

  private void write(String source) throws IOException {
    Files.writeString(program.resolve("Mine.java"), source);
  }

  private CommandLineRun glomers(String... words) throws Exception {
    return CommandLineRun.of(directory, words);
  }
}
