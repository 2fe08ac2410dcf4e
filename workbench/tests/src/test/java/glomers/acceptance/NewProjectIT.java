package glomers.acceptance;

import static glomers.docs.Shell.SHORT_RUN;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Projects of {@code glomers new}, built by Maven without a network, and run by their script. One
 * after another, because several processes can't fill Maven's local repository at once.
 */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class NewProjectIT {
  private static final String PROGRAM = "src/main/java/broadcast/BroadcastNode.java";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "3a, SingleNodeBroadcast, 5",
    "3b, MultiNodeBroadcast, 9",
    "3c, FaultTolerantBroadcast, 13"
  })
  void a_new_project_fails_its_test_at_the_second_step_and_passes_when_the_program_is_written(
      String challenge, String part, int steps) throws Exception {
    Path project = make(challenge);
    Run unfinished = maven("verify", project);
    assertThat(unfinished.status).as(unfinished.output).isNotZero();
    assertThat(unfinished.output)
        .contains(
            "step 2 of "
                + steps
                + " for challenge "
                + challenge
                + " fails: \"acknowledges topology\"",
            "expected  a topology_ok reply to topology within 5 s of virtual time",
            "got       n0 did not answer topology within 5 s",
            "debug     the test BroadcastNodeTest#replay_the_last_failure",
            "the step \"acknowledges topology\" still fails in the replayed run",
            "Tests run: %s, Failures: 2, Errors: 0, Skipped: %s".formatted(steps + 1, steps - 2),
            "To continue, run: " + Part.HOME.resolve("glomers") + " learn '" + project + "'")
        .doesNotContainPattern("\\[WARN\\S* (?!Tests run)|COMPILATION ERROR");
    Files.writeString(project.resolve(PROGRAM), solution(challenge, part));
    writeTestsOfReadme(project);
    Run finished = maven("verify", project);
    assertThat(finished.status).as(finished.output).isZero();
    assertThat(finished.output)
        .contains("Tests run: %s, Failures: 0, Errors: 0, Skipped: 1".formatted(steps + 4))
        .doesNotContainPattern("\\[WARN\\S* (?!Tests run)"); // Maven warns of a skipped test
  }

  @Test
  void a_new_program_can_declare_a_message_of_its_own_without_another_import() throws Exception {
    Path project = make("3c");
    String source = Files.readString(project.resolve(PROGRAM));
    Files.writeString(
        project.resolve(PROGRAM), source + "record Batch(List<Long> values) implements Body {}\n");
    assertThat(CommandRun.of(project, "learn", ".", "--once").output())
        .containsPattern("passes +answers init");
  }

  private static void writeTestsOfReadme(Path project) throws Exception {
    Matcher test =
        Pattern.compile("```java\n(package [^`]*class (\\w+)[^`]*)```")
            .matcher(Files.readString(project.resolve("README.md")));
    while (test.find()) {
      Files.writeString(
          project.resolve("src/test/java/broadcast/" + test.group(2) + ".java"), test.group(1));
    }
  }

  @Test
  void the_script_of_a_new_project_runs_its_program_once_it_is_compiled() throws Exception {
    Path project = make("3a");
    assertThat(maven("compile", project).status).isZero();
    assertThat(start(project).status).isZero();
    Path program = project.resolve(PROGRAM);
    Files.writeString(program, solution("3a", "SingleNodeBroadcast"));
    Run stale = start(project);
    assertThat(stale.output)
        .contains(program + " is newer than its class. Run: mvn -f '" + project + "' compile");
    assertThat(stale.status).isEqualTo(1);
    assertThat(maven("compile", project).status).isZero();
    Run test =
        run(
            directory,
            Part.HOME.resolve("glomers").toString(),
            "test",
            "3a",
            "--bin",
            project.resolve("node").toString(),
            "--time-limit",
            "1",
            "--seed",
            "1");
    assertThat(test.status).as(test.output).isZero();
  }

  @Test
  void the_script_starts_what_an_ide_has_compiled_and_its_advice_helps_otherwise()
      throws Exception {
    Path project = make("3a");
    Path outbox = project.resolve(PROGRAM).resolveSibling("Outbox.java");
    Path messages = outbox.resolveSibling("Messages.java");
    Files.writeString(outbox, "package broadcast; class Outbox {}");
    Files.writeString(messages, "package broadcast; record Gossip() {}");
    assertAdviceHelps(project, "the program is not compiled");

    Files.writeString(outbox, "package broadcast; class Outbox { int size; }");
    String[] onlyThisFile = {"-d", project.resolve("target/classes").toString(), outbox.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, onlyThisFile)).isZero();
    assertThat(start(project)).isEqualTo(new Run(0, ""));

    Files.writeString(outbox, "package broadcast; class Outbox { long size; }");
    assertAdviceHelps(project, outbox + " is newer than its class");

    Files.writeString(messages, "package broadcast; record Gossip(long value) {}");
    assertAdviceHelps(project, messages + " is newer than the main class");

    Files.writeString(outbox.resolveSibling("notes.txt"), "a new file is no deleted source");
    assertThat(start(project)).isEqualTo(new Run(0, ""));
    Files.delete(messages);
    assertAdviceHelps(project, "Gossip.class has been deleted");

    for (Path source : List.of(outbox, project.resolve(PROGRAM))) {
      Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(3600)));
    }
    Path lock =
        Files.createSymbolicLink(outbox.resolveSibling(".#Outbox.java"), Path.of("me@home"));
    assertAdviceHelps(project, " is newer than its class");
    assertThat(lock.resolveSibling("me@home")).as("where the lock of Emacs leads").doesNotExist();
  }

  @Test
  void a_compact_source_file_is_copied_into_a_project_whose_tests_pass_and_whose_script_starts_it()
      throws Exception {
    Files.writeString(
        Files.createDirectory(directory.resolve("compact")).resolve("Mine.java"),
        """
        import glomers.common.node.*;
        import glomers.common.protocol.Body.*;

        final Set<Long> values = ConcurrentHashMap.newKeySet();

        class Program implements NodeProgram {
          public String name() { return "mine"; }

          public void start(Node node, List<String> args) {
            node.on(Topology.class, it -> node.reply(it, new TopologyOk()));
            node.on(Read.class, it -> node.reply(it, new ReadOk(List.copyOf(values))));
            node.on(Broadcast.class, it -> {
              values.add(it.body().message());
              node.reply(it, new BroadcastOk());
            });
          }
        }

        void main(String[] args) { glomers.common.io.StdioNode.main(Program::new, args); }
        """);
    assertThat(CommandRun.of(directory, "new", "3a", "copy", "--from", "compact").status())
        .isZero();
    Path project = directory.resolve("copy");
    Run tests = maven("verify", project);
    assertThat(tests.output).contains("Tests run: 6, Failures: 0, Errors: 0");
    Executables.make(project.resolve("node"));
    assertThat(start(project)).isEqualTo(new Run(0, ""));
  }

  private void assertAdviceHelps(Path project, String problem) throws Exception {
    Run refused = start(project);
    assertThat(refused.output).contains(problem + ". Run: ");
    assertThat(refused.status).isEqualTo(1);
    String advice = refused.output.split(Pattern.quote(problem + ". Run: "))[1].strip();
    Run advised = run(directory, "env", SHORT_RUN, "sh", "-c", advice + " -o");
    assertThat(advised.status).as(advised.output).isZero();
    assertThat(start(project)).isEqualTo(new Run(0, ""));
  }

  private static Run start(Path project) throws Exception {
    return run(project, "sh", "-c", "./node </dev/null");
  }

  private Path make(String challenge) throws Exception {
    String name = "my " + challenge;
    assertThat(CommandRun.of(directory, "new", challenge, name).status()).isZero();
    Path script = directory.resolve(name).resolve("node");
    assertThat(script).isExecutable();
    Executables.make(script);
    return directory.resolve(name);
  }

  /** A part's program under the name of the new one. */
  private static String solution(String challenge, String name) throws Exception {
    String module = "part" + challenge;
    Path part = Part.HOME.resolve("part-" + challenge + "/src/main/java/glomers/" + module);
    return Files.readString(part.resolve(name + ".java"))
        .replace("package glomers." + module + ";", "package broadcast;")
        .replace(name, "BroadcastNode")
        .replaceFirst(
            "private Node node;",
            "private Node node;\n"
                + "  public static void main(String[] args) {\n"
                + "    glomers.common.io.StdioNode.main(BroadcastNode::new, args);\n"
                + "  }\n");
  }

  private record Run(int status, String output) {}

  /** Runs Maven from another directory, as an IDE does. */
  private Run maven(String phase, Path project) throws Exception {
    return run(directory, "env", SHORT_RUN, "mvn", "-o", "-B", "-f", project.toString(), phase);
  }

  private static Run run(Path directory, String... command) throws Exception {
    Process process =
        new ProcessBuilder(List.of(command))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Run(process.waitFor(), output);
  }
}
