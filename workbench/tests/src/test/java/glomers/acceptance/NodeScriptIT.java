package glomers.acceptance;

import static glomers.acceptance.NodeProcess.INIT;
import static glomers.acceptance.NodeProcess.INIT_OK;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.NodeProcess.Outcome;
import java.io.BufferedReader;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script {@code node}, which all parts have, started as Maelstrom and people start it. */
@Tag("environment")
class NodeScriptIT {
  private Part part;
  @TempDir private Path dir;

  @BeforeEach
  void take_the_first_part() throws Exception {
    part = Part.all().get(0);
  }

  @Test
  void all_parts_have_the_same_script() throws Exception {
    for (Part other : Part.all()) {
      assertThat(other.script()).hasSameTextualContentAs(part.script());
    }
  }

  @Test
  void it_runs_from_any_directory() throws Exception {
    assertRuns(run(dir, Map.of(), script()));
    assertRuns(run(Part.HOME, Map.of(), "sh", "-c", part.directoryName() + "/node"));
    assertRuns(run(part.directory(), Map.of(), "./node"));
    assertRuns(run(part.directory(), Map.of(), "sh", "node"));
  }

  @Test
  void it_runs_through_a_link_to_a_link() throws Exception {
    String link = link();
    Path aside = Files.createDirectory(dir.resolve("aside"));
    Path linkToLink = Files.createSymbolicLink(aside.resolve("link"), Path.of("../a link"));
    assertRuns(run(aside, Map.of(), link));
    assertRuns(run(aside, Map.of(), linkToLink.toString()));
    assertRuns(run(aside, Map.of(), "sh", "link"));
    assertRuns(run(dir, Map.of(), "sh", "-c", "aside/link"));
  }

  @Test
  void it_runs_in_a_directory_that_is_a_link() throws Exception {
    Path link = Files.createSymbolicLink(dir.resolve("link"), part.directory());
    assertRuns(run(dir, Map.of(), link.resolve("node").toString()));
    assertRuns(run(dir, Map.of(), "sh", "-c", "link/node"));
  }

  @Test
  void it_runs_in_a_directory_with_a_blank_in_its_name() throws Exception {
    Path copy = copyOfTheScript(Files.createDirectory(dir.resolve("a b")));
    Files.createSymbolicLink(copy.resolveSibling("target"), part.directory().resolve("target"));
    Files.createSymbolicLink(copy.resolveSibling("src"), part.directory().resolve("src"));
    assertRuns(run(dir, Map.of(), copy.toString()));
    Path link = Files.createSymbolicLink(dir.resolve("link"), copy);
    assertRuns(run(dir, Map.of(), link.toString()));
  }

  @Test
  void it_runs_whatever_the_shell_has_in_its_cdpath() throws Exception {
    Files.createDirectory(dir.resolve(part.directoryName()));
    Map<String, String> elsewhere = Map.of("CDPATH", dir.toString());
    assertRuns(run(Part.HOME, elsewhere, "sh", "-c", part.directoryName() + "/node"));
  }

  /** Each program would cost a millisecond at every start, so the PATH in this test has none. */
  @Test
  void it_needs_no_other_program_on_the_way_to_java() throws Exception {
    assertRuns(run(dir, Map.of("PATH", dir.toString()), script()));
  }

  @Test
  void what_the_jvm_has_to_say_stays_off_the_wire() throws Exception {
    Outcome told = run(dir, Map.of("JAVA_TOOL_OPTIONS", "-Dsome=thing"), script());
    assertRuns(told);
    assertThat(told.err()).contains("Picked up JAVA_TOOL_OPTIONS: -Dsome=thing");
    String warning = "-XX:SharedArchiveFile=/nonexistent -Xlog:cds -Xlog:class+path=info";
    assertRuns(run(dir, Map.of("JDK_JAVA_OPTIONS", warning), script()));
  }

  @Test
  void it_runs_although_every_jvm_is_told_to_use_another_collector() throws Exception {
    assertRuns(run(dir, Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC"), script()));
  }

  @Tag("slow")
  @Test
  void it_runs_only_classes_that_were_compiled_from_the_current_source() throws Exception {
    Path copy = copyOfTheScript(dir);
    Path target = Files.createDirectory(copy.resolveSibling("target"));
    String jar = part.directoryName() + ".jar";
    Files.createSymbolicLink(target.resolve(jar), part.directory().resolve("target").resolve(jar));
    String source = "src/main/java/glomers/part/Node.java";
    write(target.resolve("built-source").resolve(source), "built", 1);
    write(copy.resolveSibling(source), "edited", 0);
    Outcome refused = run(dir, Map.of(), copy.toString());
    String advice = " simulate " + part.name() + "' once in " + dir.toRealPath();
    assertThat(refused.err())
        .contains(
            "Node.java has changed since it was compiled. To recompile the part, run './glomers"
                + advice);
    assertThat(refused.status()).isEqualTo(1);
    write(dir.resolve("bin/glomers"), "as in a package", 0);
    assertThat(run(dir, Map.of(), copy.toString()).err()).contains("'bin/glomers" + advice);

    write(target.resolve("edited").resolve(source), "edited", 2);
    write(target.resolve("edited/glomers/part" + part.name() + "/Main.class"), "no class", 2);
    assertThat(run(dir, Map.of(), copy.toString()).err()).contains("ClassFormatError");

    write(copy.resolveSibling(source), "built", 3); // the edit is undone
    assertRuns(run(dir, Map.of(), copy.toString()));

    Files.delete(copy.resolveSibling(source));
    refused = run(dir, Map.of(), copy.toString());
    assertThat(refused.err()).contains("Node.java has been deleted since it was compiled");
    assertThat(refused.status()).isEqualTo(1);
  }

  private static void write(Path file, String text, int day) throws Exception {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setLastModifiedTime(file, FileTime.from(day, TimeUnit.DAYS));
  }

  /** From JDK 28 on, a JVM refuses the tag that earlier ones have for their archives. */
  @Test
  void it_runs_on_a_jvm_whose_log_has_other_tags() throws Exception {
    Path java = Files.createDirectories(dir.resolve("jdk/bin")).resolve("java");
    String refuses =
        """
        #!/bin/sh
        for option; do
          case $option in -XX:VMOptionsFile=*) ! grep cds "${option#*=}" >&2 || exit 1 ;; esac
        done
        exec '%s/bin/java' "$@"
        """;
    Files.writeString(java, refuses.formatted(System.getProperty("java.home")));
    Executables.make(java);
    assertRuns(run(dir, Map.of("JAVA_HOME", dir.resolve("jdk").toString()), script()));
  }

  @Tag("slow")
  @Test
  void it_runs_without_an_archive_and_past_one_that_is_broken() throws Exception {
    Path copy = copyOfTheScript(dir);
    Path target = Files.createDirectory(copy.resolveSibling("target"));
    String jar = part.directoryName() + ".jar";
    // Unlike a link, a copy looks for its libraries in this directory, which has no workbench.
    Files.copy(part.directory().resolve("target").resolve(jar), target.resolve(jar));
    assertRuns(run(dir, Map.of(), copy.toString()));
    Files.writeString(target.resolve("node.jsa"), "no archive");
    assertRuns(run(dir, Map.of(), copy.toString()));
  }

  @Test
  void it_says_how_to_build_what_is_not_built() throws Exception {
    Path copy = copyOfTheScript(dir);
    Files.delete(dir.resolve("common/target"));
    assertNotBuilt(copy, copy.getParent());
    Files.createSymbolicLink(copy.resolveSibling("target"), part.directory().resolve("target"));
    assertNotBuilt(copy, dir.resolve("common"));
  }

  private void assertNotBuilt(Path script, Path module) throws Exception {
    Outcome outcome = run(dir, Map.of(), script.toString());
    assertThat(outcome.err())
        .isEqualTo(
            "%s is not built: run 'mvn package -DskipTests' in %s first.\n",
            module.toRealPath(), dir.toRealPath());
    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.status()).isEqualTo(1);
  }

  @Test
  void it_says_where_it_found_no_java() throws Exception {
    Outcome outcome = run(dir, Map.of("JAVA_HOME", "/nonexistent"), script());
    assertThat(outcome.err())
        .isEqualTo(
            "No java at '/nonexistent/bin/java': install JDK 25 or later, or set JAVA_HOME.\n");
    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.status()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.8.0_292-b10", "17.0.15+6", "24+36"})
  void it_refuses_an_old_java_in_one_sentence(String version) throws Exception {
    Path java = Files.createDirectories(dir.resolve("jdk/bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho 'openjdk full version \"" + version + "\"' >&2\n");
    Executables.make(java);
    assertThat(CommandRun.of(dir, "new", "3a", "mine").status()).isZero();
    Executables.make(dir.resolve("mine/node"));
    for (String script : List.of(script(), dir.resolve("mine/node").toString())) {
      Outcome outcome = run(dir, Map.of("JAVA_HOME", dir.resolve("jdk").toString()), script);
      assertThat(outcome.err())
          .endsWith(java + " is older than Java 25: install JDK 25 or later, or set JAVA_HOME.\n")
          .hasLineCount(1);
      assertThat(outcome.status()).isEqualTo(1);
    }
  }

  @Test
  void it_passes_its_arguments_on() throws Exception {
    for (String script : List.of(script(), link())) {
      Outcome outcome = run(dir, Map.of(), script, "--some", "a  b");
      assertThat(outcome.err())
          .startsWith(part.name() + " takes ")
          .endsWith(", but got [--some, a  b]\n")
          .hasLineCount(1);
      assertThat(outcome.out()).isEmpty();
      assertThat(outcome.status()).isEqualTo(2);
    }
  }

  /**
   * Maelstrom kills the process that it started: that must be the node, not a shell that runs it.
   */
  @Test
  void the_process_becomes_the_node_itself() throws Exception {
    for (String script : List.of(script(), link())) {
      Process process =
          new ProcessBuilder(script).redirectError(dir.resolve("err").toFile()).start();
      try {
        OutputStream in = process.getOutputStream();
        BufferedReader out = process.inputReader(UTF_8);
        in.write(INIT.getBytes(UTF_8));
        in.flush();
        assertThat(out.readLine()).isEqualTo(INIT_OK);
        assertThat(process.descendants()).isEmpty();
        assertThat(process.info().command()).get().asString().endsWith("/java");
        in.close();
        assertThat(process.waitFor()).isZero();
      } finally {
        process.destroyForcibly();
      }
    }
  }

  private String script() {
    return part.script().toString();
  }

  private String link() throws Exception {
    return Files.createSymbolicLink(dir.resolve("a link"), part.script()).toString();
  }

  /** Copies the script's files to a workbook in which only {@code common} is built. */
  private Path copyOfTheScript(Path home) throws Exception {
    Path common = Files.createDirectory(home.resolve("common"));
    Files.copy(Part.HOME.resolve("common/node.sh"), common.resolve("node.sh"));
    Files.createSymbolicLink(common.resolve("target"), Part.HOME.resolve("common/target"));
    Path directory = Files.createDirectory(home.resolve(part.directoryName()));
    return Executables.make(Files.copy(part.script(), directory.resolve("node")));
  }

  private static Outcome run(Path dir, Map<String, String> environment, String... command)
      throws Exception {
    return NodeProcess.run(dir, environment, INIT.getBytes(UTF_8), 1, command);
  }

  private static void assertRuns(Outcome outcome) {
    assertThat(outcome.out()).as(outcome.err()).containsExactly(INIT_OK);
    assertThat(outcome.status()).isZero();
  }
}
