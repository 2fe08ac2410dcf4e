package glomers.workbench.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import glomers.common.node.NodeProgram;
import glomers.common.node.NodeRuntime;
import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.common.testing.FakeEnvironment;
import glomers.workbench.concurrent.JdkInternals;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.ProgramProcess;
import glomers.workbench.program.Source;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NewProjectTest {
  private static final Path WORKBOOK = Path.of("../..");

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"3a", "3b", "3c", "crash"})
  void a_new_program_compiles_answers_init_and_no_other_request(String challenge) throws Exception {
    Path project = directory.resolve("my " + challenge);
    List<Path> files = new NewProject(challenge, project, WORKBOOK).make();
    assertThat(files)
        .extracting(Path::toString)
        .containsExactlyInAnyOrder(
            "src/main/java/broadcast/BroadcastNode.java",
            "src/test/java/broadcast/BroadcastNodeTest.java",
            "pom.xml",
            "node",
            "README.md",
            ".gitignore",
            ".mvn/maven.config",
            "lib")
        .filteredOn(file -> Files.isRegularFile(project.resolve(file)))
        .allSatisfy(file ->
            assertThat(project.resolve(file)).content(StandardCharsets.UTF_8).doesNotContain("{{"));
    assertThat(project.resolve("node")).isExecutable();
    Compiled compiled = (Compiled) ProgramCompiler.ofThisJdk().compile(JavaProject.of(project));
    assertThat(compiled.notSimulated()).isEmpty();
    FakeEnvironment environment = new FakeEnvironment();
    NodeRuntime runtime = new NodeRuntime(environment);
    NodeProgram program = LoadedProgram.load(compiled).get();
    program.start(runtime.node(), List.of());
    runtime.receive(Message.request("c1", "n0", 1, new Body.Init("n0", List.of("n0", "n1"))));
    assertThat(environment.takeSent()).extracting(Message::body).containsExactly(new Body.InitOk());
    runtime.receive(Message.request("c1", "n0", 2, new Body.Broadcast(7)));
    runtime.receive(Message.request("c1", "n0", 3, new Body.Read()));
    assertThat(environment.takeSent()).isEmpty();
    assertThat(environment.log()).isEmpty();
    String source = Files.readString(project.resolve(files.get(0)));
    assertThat(source).contains("Challenge " + challenge + ": ", "// TODO: store the value");
  }

  @Test
  void an_update_leaves_another_maven_project_alone() throws Exception {
    Files.writeString(directory.resolve("pom.xml"), "<project/>");
    Path theirs = Files.createDirectory(directory.resolve("lib")).resolve("common.jar");
    Files.writeString(theirs, "theirs");
    assertThatThrownBy(() -> new ProjectUpdate(directory).run(WORKBOOK))
        .hasMessageContaining("can't be updated");
    assertThat(theirs).content(StandardCharsets.UTF_8).isEqualTo("theirs");
  }

  @Tag("slow")
  @Test
  void a_project_is_whole_when_it_appears() throws Exception {
    Path project = directory.resolve("mine");
    FutureTask<List<Path>> making = new FutureTask<>(new NewProject("3a", project, WORKBOOK)::make);
    new Thread(making).start();
    while (!Files.exists(project) && !making.isDone()) {
      Thread.onSpinWait();
    }
    long atFirst = countFiles(project);
    making.get();
    assertThat(atFirst).isEqualTo(countFiles(project));
  }

  @Test
  void the_draft_of_a_killed_process_is_no_obstacle_and_is_deleted() throws Exception {
    Path draft = Files.createDirectories(directory.resolve(".glomers-draft-999999999-1/project"));
    new NewProject("3a", directory, WORKBOOK).make();
    assertThat(directory.resolve("pom.xml")).exists();
    assertThat(draft.getParent()).doesNotExist();
  }

  private static long countFiles(Path project) throws Exception {
    try (Stream<Path> all = Files.walk(project)) {
      return all.count();
    }
  }

  @Test
  void nothing_is_overwritten() throws Exception {
    Path mine = Files.writeString(directory.resolve("mine.txt"), "mine");
    assertError(
        directory,
        directory + " is not empty: it contains mine.txt. Choose a new or empty directory");
    assertError(mine, mine + " is a file, not a directory");
    assertThat(mine).hasContent("mine");
    assertThat(directory)
        .isDirectoryContaining(mine::equals)
        .isDirectoryNotContaining("glob:**/p*");
  }

  @Test
  void a_project_can_begin_with_the_program_of_another() throws Exception {
    Path first = directory.resolve("first");
    new NewProject("3a", first, WORKBOOK).make();
    Path source = first.resolve("src/main/java/broadcast/BroadcastNode.java");
    assertThat(source).content(StandardCharsets.UTF_8).contains("Challenge 3a: ");
    String changed =
        Files.readString(source).replace("BroadcastNode", "Mine").replace("broadcast;", "my.own;");
    Files.delete(source);
    Path moved = first.resolve("src/main/java/my/own/Mine.java");
    Files.createDirectories(moved.getParent());
    Files.writeString(moved, changed);
    Files.move(first.resolve("lib/glomers"), first.resolve("lib/another-library"));
    Path next = directory.resolve("next");
    new NewProject("3b", next, WORKBOOK).makeFrom(JavaProject.of(first));
    assertThat(next.resolve("src/main/java/my/own/Mine.java"))
        .content(StandardCharsets.UTF_8)
        .contains("Challenge 3b: several nodes.", "class Mine")
        .doesNotContain("3a");
    assertThat(next.resolve("src/main/java/broadcast")).doesNotExist();
    assertThat(next.resolve("node"))
        .content(StandardCharsets.UTF_8)
        .contains("class=my.own.Mine\n");
    assertThat(next.resolve("src/test/java/my/own/MineTest.java"))
        .content(StandardCharsets.UTF_8)
        .startsWith("package my.own;\n")
        .contains("class MineTest", "ProjectClimb.of(getClass())");
    assertThat(next.resolve("README.md"))
        .content(StandardCharsets.UTF_8)
        .contains("challenge 3b", "new 3c");
  }

  @Test
  void a_project_with_its_own_library_keeps_all_of_src_byte_for_byte() throws Exception {
    Path first = directory.resolve("first");
    new NewProject("3a", first, WORKBOOK).make();
    String program = "src/main/java/broadcast/BroadcastNode.java";
    String text = Files.readString(first.resolve(program)).replace("\n", "\r\n") + "// größer";
    Files.writeString(first.resolve(program), text);
    Path tests = first.resolve("src/test/java/broadcast");
    Path test = Files.move(tests.resolve("BroadcastNodeTest.java"), tests.resolve("MyTest.java"));
    Path binary = Files.write(first.resolve("src/tool"), new byte[] {-1, 0, -61, '\r'});
    assertThat(binary.toFile().setExecutable(true)).isTrue();
    Files.createSymbolicLink(first.resolve("src/linked"), tests);
    Files.createSymbolicLink(tests.resolve(".#MyTest.java"), Path.of("me@home"));

    Path next = directory.resolve("next");
    new NewProject("3b", next, WORKBOOK).makeFrom(JavaProject.of(first.resolve("src/..")));

    assertThat(next.resolve("src/test/java/broadcast").toFile().list())
        .containsExactly("MyTest.java");
    assertThat(next.resolve(first.relativize(test))).hasSameBinaryContentAs(test);
    assertThat(next.resolve("src/tool")).hasSameBinaryContentAs(binary).isExecutable();
    assertThat(Files.isSameFile(next.resolve("src/linked/MyTest.java"), test)).isFalse();
    assertThat(Files.readString(next.resolve(program)))
        .startsWith(text.substring(0, text.indexOf("3a: ")) + "3b: several nodes.")
        .endsWith("and\r\n * soon.\r\n" + text.substring(text.indexOf(" *\r\n")));
    assertThat(Files.readString(first.resolve(program))).isEqualTo(text);
    assertThat(next.resolve("README.md"))
        .content(StandardCharsets.UTF_8)
        .doesNotContain("BroadcastNodeTest");
  }

  @Test
  void a_project_with_its_own_library_keeps_its_pom_except_for_what_new_fills_in()
      throws Exception {
    String pom =
        """
        <project>
        <!-- <artifactId>größer</artifactId> <challenge>3a</challenge> -->
        <parent><artifactId>course</artifactId></parent>
        <dependencies>
          <dependency><groupId>glomers</groupId><artifactId>common</artifactId><version>%3$s</version></dependency>
          <dependency><version>%3$s</version><scope>test</scope><artifactId>workbench</artifactId><groupId>glomers</groupId></dependency>
          <dependency><groupId>course</groupId><artifactId>common</artifactId><version>7</version></dependency>
        </dependencies>
        <artifactId>%s</artifactId>
        <description>A node for challenge %s of Gossip Glomers, by Anna</description>
        <challenge>%2$s</challenge>
        <maven.compiler.release>21</maven.compiler.release>
        <properties><argLine>%5$s-Xmx1g</argLine></properties>
        <build><glomers.name>%4$s</glomers.name></build>
        </project>
        """;
    assertThat(nextPom(pom.formatted("first", "3a", "0.9", "old", "")))
        .isEqualTo(
            pom.formatted(
                "next",
                "3b",
                "1.0.0",
                directory + "/$1 &amp; 2/bin/glomers",
                JdkInternals.OPTIONS + " "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"<project><properties></properties></project>", "<project></project>"})
  void a_pom_without_a_challenge_gets_the_new_one(String pom) throws Exception {
    assertThat(nextPom(pom))
        .isEqualToIgnoringWhitespace(
            "<project><properties><argLine>%s</argLine><challenge>3b</challenge></properties></project>"
                .formatted(JdkInternals.OPTIONS));
  }

  private String nextPom(String pom) throws Exception {
    Path first = directory.resolve("first");
    Files.createDirectories(first.resolve("lib/glomers"));
    Files.writeString(first.resolve("pom.xml"), pom);
    String program = Source.program("", "public static void main(String[] args) {}");
    new NewProject("3b", directory.resolve("next"), directory.resolve("$1 & 2"))
        .makeFrom(Source.project(first, program));
    return Files.readString(directory.resolve("next/pom.xml"));
  }

  @Test
  void a_git_repository_and_the_hidden_files_of_macos_count_as_empty() throws Exception {
    for (String name : List.of(".git/HEAD", ".DS_Store", "._.DS_Store", ".gitignore")) {
      touch(directory.resolve(name), 1);
    }
    NewProject project = new NewProject("3a", directory, WORKBOOK);
    assertThatThrownBy(project::make).hasMessageContaining("it contains .gitignore.");
    Files.delete(directory.resolve(".gitignore"));
    project.make();
    assertThat(directory.resolve("pom.xml")).exists();
    assertThat(directory.resolve(".git/HEAD")).exists();
  }

  @Tag("slow")
  @Test
  void a_renamed_class_runs_without_the_script_which_names_the_line_to_change() throws Exception {
    new NewProject("3a", directory, WORKBOOK).make();
    Path script = directory.resolve("node");
    assertThat(command()).containsExactly(script.toString());
    Path source = directory.resolve("src/main/java/broadcast/BroadcastNode.java");
    Path renamed = Files.move(source, source.resolveSibling("Mine.java"));
    Files.writeString(renamed, Files.readString(renamed).replace("BroadcastNode", "Mine"));
    List<String> command = command();

    Process node = new ProcessBuilder("sh", script.toString()).start();
    String error = new String(node.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    assertAll(
        () -> assertThat(command).endsWith("broadcast.Mine"),
        () -> assertThat(error).contains("broadcast.BroadcastNode", "the class= line"));

    Files.writeString(script, "#!/bin/sh\nclass=library.Launcher\nexec java $class\n");
    assertThat(command()).as("the learner's own script").containsExactly(script.toString());
  }

  private List<String> command() throws Exception {
    Compiled compiled = (Compiled) ProgramCompiler.ofThisJdk().compile(JavaProject.of(directory));
    return ProgramProcess.command(compiled, LoadedProgram.load(compiled));
  }

  @Test
  void a_program_to_begin_with_must_compile_and_have_a_main() throws Exception {
    Path other = Files.createDirectory(directory.resolve("other"));
    JavaProject project = Source.project(other, "class Mine {");
    NewProject made = new NewProject("3b", directory.resolve("next"), WORKBOOK);
    assertThatThrownBy(() -> made.makeFrom(project))
        .hasMessageStartingWith(
            other + " does not compile:\n" + other.resolve("Mine.java") + ":1: ");
    Source.project(other, Source.program("", ""));
    assertThatThrownBy(() -> made.makeFrom(project))
        .hasMessageStartingWith("Mine can't run as a process. It needs")
        .hasMessageContaining("StdioNode.main(Mine::new, args);");
    assertThat(directory.resolve("next")).doesNotExist();
  }

  @Test
  void the_versions_are_those_of_the_workbooks_own_build() throws Exception {
    new NewProject("3a", directory.resolve("new"), WORKBOOK).make();
    String made = Files.readString(directory.resolve("new/pom.xml"));
    String own = Files.readString(WORKBOOK.resolve("pom.xml"));
    List<MatchResult> plugins =
        Pattern.compile("<artifactId>maven-\\w+-plugin</artifactId>\\s*<version>[^<]+</version>")
            .matcher(made)
            .results()
            .toList();
    assertThat(plugins).hasSizeGreaterThan(5);
    assertThat(plugins)
        .allSatisfy(plugin -> assertThat(own).containsIgnoringWhitespaces(plugin.group()));
    String junit = "<junit.version>(.+)</junit.version>";
    assertThat(made).contains("<version>" + group(junit, own) + "</version>");
    assertThat(made).contains(group("(<maven.compiler.release>.+)\n", own));
    String version = group("<revision>(.+)</revision>", own);
    assertThat(made).contains("<artifactId>workbench</artifactId>\n      <version>" + version);
  }

  @Test
  void a_project_has_its_own_library_which_can_be_brought_to_another_release() throws Exception {
    Path project = directory.resolve("new");
    Path release = directory.resolve("release");
    Path source = release.resolve("common/src/main/java/A.java");
    Files.createDirectories(source.getParent());
    Files.writeString(source, "class A {}");
    new NewProject("3a", project, release).make();
    Path pom = project.resolve("pom.xml");
    assertThat(pom)
        .content(StandardCharsets.UTF_8)
        .contains("<version>1.0.0</version>")
        .doesNotContain(WORKBOOK + "/");
    DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(pom.toFile());
    assertThat(project.resolve("lib/glomers/workbench/1.0.0/workbench-1.0.0.pom"))
        .content(StandardCharsets.UTF_8)
        .contains("<artifactId>common</artifactId>\n      <version>1.0.0</version>");
    Files.delete(project.resolve("lib/common.jar"));
    String version = new ProjectUpdate(project).run(WORKBOOK).strip().replaceAll(".* ", "");
    assertThat(version).matches("1\\.0\\.0-[0-9a-f]{8}"); // a clone's
    assertThat(pom)
        .content(StandardCharsets.UTF_8)
        .contains("<version>" + version + "</version>")
        .doesNotContain("1.0.0<");
    assertThat(project.resolve("lib/glomers/common/" + version + "/common-" + version + ".jar"))
        .hasSameBinaryContentAs(project.resolve("lib/common.jar"));
    assertThatThrownBy(() -> new ProjectUpdate(release).run(WORKBOOK))
        .hasMessage(
            release + " can't be updated: expected a project made by `new`, with its pom.xml");
  }

  private static String group(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "Outbox.java, 30, 40, ''",
    "Outbox.java, 30, 25, Outbox.java is newer than its class",
    "Outbox.java, 15, 12, Outbox.java is newer than its class",
    "Messages.java, 15, 40, ''",
    "Messages.java, 30, 40, Messages.java is newer than the main class",
    ".#Outbox.java, 30, 40, ''"
  })
  void the_script_compares_each_source_with_the_class_of_its_name_or_else_with_the_main_class(
      String source, int saved, int outboxCompiled, String refusal) throws Exception {
    Path project = directory.resolve("my [3a]");
    new NewProject("3a", project, WORKBOOK).make();
    touch(project.resolve("src/main/java/broadcast/BroadcastNode.java"), 10);
    touch(project.resolve("target/classes/broadcast/BroadcastNode.class"), 20);
    touch(project.resolve("src/main/java/broadcast/" + source), saved);
    touch(project.resolve("target/classes/broadcast/Outbox.class"), outboxCompiled);
    Path jdk = Files.createDirectories(directory.resolve("jdk/bin")).getParent();
    Files.createSymbolicLink(jdk.resolve("bin/java"), Path.of("/bin/echo"));
    ProcessBuilder script = new ProcessBuilder("sh", project.resolve("node").toString());
    script.environment().put("JAVA_HOME", jdk.toString());

    Process node = script.redirectErrorStream(true).start();

    assertThat(new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains(refusal.isEmpty() ? "broadcast.BroadcastNode\n" : refusal + ". Run: mvn -f ");
    assertThat(node.waitFor()).isEqualTo(refusal.isEmpty() ? 0 : 1);
  }

  private static void touch(Path file, int minute) throws Exception {
    Files.createDirectories(file.getParent());
    Files.setLastModifiedTime(Files.writeString(file, ""), FileTime.fromMillis(minute * 60_000L));
  }

  private static void assertError(Path directory, String message) {
    assertThatThrownBy(() -> new NewProject("3a", directory, WORKBOOK).make())
        .isInstanceOf(ProgramException.class)
        .hasMessage(message);
  }
}
