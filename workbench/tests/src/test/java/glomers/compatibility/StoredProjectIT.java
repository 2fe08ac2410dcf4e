package glomers.compatibility;

import static glomers.docs.Shell.SHORT_RUN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.acceptance.Executables;
import glomers.workbench.cli.Glomers;
import glomers.workbench.concurrent.JdkInternals;
import glomers.workbench.concurrent.NeedsThreads;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;

/**
 * {@code new --update} migrates a project of each format. The samples lack the jars in {@code lib},
 * which an update replaces.
 */
class StoredProjectIT {
  private static final String TEST = "src/test/java/broadcast/BroadcastNodeTest.java";

  @TempDir private Path directory;

  @BeforeEach
  void copy_the_projects() throws Exception {
    Promises.copyFiles(directory);
    Files.createDirectories(directory.resolve("second-3b/lib/glomers"));
    Files.createDirectories(directory.resolve("third-3b/lib/glomers"));
    Files.createDirectories(directory.resolve("fourth-3b/lib/glomers"));
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"my-3b", "second-3b", "third-3b", "fourth-3b"})
  void after_an_update_maven_passes_a_solution_and_the_script_starts_it(String name)
      throws Exception {
    Path project = directory.resolve(name);
    glomers("new", "3b", "solved", "--from", "3b");
    Path source = Path.of("src/main/java/broadcast/BroadcastNode.java");
    Files.createDirectories(project.resolve(source).getParent());
    String reply = "node.reply(request, new TopologyOk())";
    String solution = Files.readString(directory.resolve("solved").resolve(source));
    assertThat(solution).contains(reply);
    String withThread = solution.replace(reply, "new Thread(() -> " + reply + ").start()");
    Files.writeString(
        project.resolve(source), NeedsThreads.Jvm.simulatesThreads() ? withThread : solution);

    assertThat(glomers("new", "--update", name)).doesNotContain("kept");

    assertThat(run(project, "env", SHORT_RUN, "mvn", "-B", "verify"))
        .as(Promises.KEEP)
        .contains("Tests run: 10, Failures: 0, Errors: 0");
    Executables.make(project.resolve("node"));
    run(project, "./node");
  }

  @Test
  void unchanged_files_become_those_of_a_new_project_whatever_their_line_ends() throws Exception {
    edit("my-3b/" + TEST, text -> text.replace("\n", "\r\n"));
    edit(
        "my-3b/pom.xml",
        text -> text.replace("<build>", "<repositories/><build>").replace("\n", "\r\n"));
    glomers("new", "3b", "fresh");

    assertThat(glomers("new", "--update", "my-3b").lines().skip(1).limit(2))
        .containsExactly("  replaced node", "  replaced " + TEST);

    assertThat(directory.resolve("my-3b/" + TEST))
        .content(UTF_8)
        .isEqualTo(Files.readString(directory.resolve("fresh/" + TEST)).replace("\n", "\r\n"));
    for (String file : new String[] {"node", ".mvn/maven.config", "lib/common.jar"}) {
      assertThat(directory.resolve("my-3b/" + file))
          .hasSameBinaryContentAs(directory.resolve("fresh/" + file));
    }
    String pom = Files.readString(directory.resolve("my-3b/pom.xml"));
    assertThat(pom)
        .doesNotContain("system", "README", "<repositories/>")
        .doesNotContainPattern("[^\r]\n");
    assertThat(glomers("new", "--update", "my-3b"))
        .as("a second update")
        .doesNotContain("replaced", "kept");
    assertThat(directory.resolve("my-3b/pom.xml")).content(UTF_8).isEqualTo(pom);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <challenge>   | <argLine/><challenge>
          <challenge>   | <!-- <argLine>-ea</argLine> --><argLine ><![CDATA[-Dless=<]]></argLine ><challenge>
          </project>    | <profiles><profile><id>p</id><properties><argLine>-ea</argLine></properties></profile></profiles></project>
          <trimStack    | <argLine/><trimStack
          </systemPath> | NEWLINE  </systemPath>
          """)
  void any_spelling_of_a_pom_gets_the_options_for_threads(String place, String xml)
      throws Exception {
    edit("my-3b/pom.xml", text -> text.replace(place, xml.replace("NEWLINE", "\n")));

    glomers("new", "--update", "my-3b");

    Document pom =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(directory.resolve("my-3b/pom.xml").toFile());
    XPath path = XPathFactory.newInstance().newXPath();
    assertThat(path.evaluate("count(/project/properties/argLine)", pom)).isEqualTo("1");
    String lacking = "//argLine[not(starts-with(., '" + JdkInternals.OPTIONS + "'))]";
    assertThat(path.evaluate("count(//systemPath | " + lacking + ")", pom)).isEqualTo("0");
  }

  @Test
  void the_update_and_the_compiler_name_the_line_that_sets_an_old_release() throws Exception {
    String advice = "pom.xml:17 limits the program to Java 17";
    String source = "my-3b/src/main/java/broadcast/BroadcastNode.java";
    assertThat(glomers("new", "--update", "my-3b")).contains(advice);

    String program = Files.readString(directory.resolve(source));
    for (String code :
        List.of(
            "void m() { var _ = 1; }",
            "Object o = java.util.List.of().getFirst();",
            "int i = true;")) {
      edit(source, _ -> program + "class More { " + code + " }");
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      Glomers.run(directory, out, out, "simulate", "./my-3b");

      assertThat(out.toString(UTF_8)).contains("does not compile");
      assertThat(out.toString(UTF_8).contains(advice)).as(code).isEqualTo(!code.contains("true"));
    }
  }

  @Test
  void changed_files_are_kept_and_named() throws Exception {
    String script = edit("my-3b/node", text -> text.replace("@workbook@", "/old; export DEBUG=1"));
    String test = edit("my-3b/" + TEST, text -> text.replace("(BroadcastNode.", "(Other."));
    String own = "<repositories><repository><id>course</id></repository></repositories>";
    edit(
        "my-3b/pom.xml",
        text ->
            text.replace("<build>", "<!-- <repositories> -->" + own + "<build>")
                .replace("Maven repository.", "Maven repository. My note."));

    assertThat(glomers("new", "--update", "my-3b"))
        .contains("kept node,", "kept " + TEST + ",", "It does not compile")
        .doesNotContain("replaced");

    assertThat(directory.resolve("my-3b/node")).content(UTF_8).isEqualTo(script);
    assertThat(directory.resolve("my-3b/" + TEST)).content(UTF_8).isEqualTo(test);
    assertThat(directory.resolve("my-3b/pom.xml"))
        .content(UTF_8)
        .containsOnlyOnce("</repositories>")
        .containsSubsequence(
            "My note.", "<!-- <repositories> -->", "<id>lib</id>", "<id>course</id>");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"100%", "für 3b", "100% für 3b"})
  void an_edited_project_works_offline_after_an_update_whatever_its_path(String name)
      throws Exception {
    assumeTrue(
        Charset.forName(System.getProperty("native.encoding")).newEncoder().canEncode(name),
        "needs a locale");
    glomers("new", "3b", name, "--from", "3b");
    Path project = directory.resolve(name);
    String pom =
        Files.readString(directory.resolve("fourth-3b/pom.xml"))
            .replace("encoding=\"UTF-8\"", "encoding=\"ISO-8859-1\"")
            .replace("<build>", "<!-- Grüße --><build>");
    Files.writeString(project.resolve("pom.xml"), pom, ISO_8859_1);
    Files.writeString(project.resolve(".mvn/maven.config"), "--no-transfer-progress");
    edit(name + "/node", text -> text.replace("\n", "\r\n"));

    assertThat(glomers("new", "--update", name)).contains("replaced node");

    assertThat(project.resolve("pom.xml")).content(ISO_8859_1).contains("<!-- Grüße -->");
    assertThat(project.resolve(".mvn/maven.config"))
        .content(UTF_8)
        .startsWith("--no-transfer-progress\n");
    // An empty repository of Maven's own, which borrows all but our library from the usual one.
    Path borrowed = Files.createDirectory(directory.resolve("repository"));
    try (Stream<Path> groups = Files.list(Path.of(System.getProperty("localRepository")))) {
      for (Path group : groups.filter(it -> !it.endsWith("glomers")).toList()) {
        Files.createSymbolicLink(borrowed.resolve(group.getFileName()), group);
      }
    }
    run(project, "env", SHORT_RUN, "mvn", "-o", "-B", "-Dmaven.repo.local=" + borrowed, "compile");
    Executables.make(project.resolve("node"));
    run(project, "./node");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO-8859-1", "UTF-16", "UTF-8"})
  void a_pom_keeps_its_encoding_in_an_update_and_in_a_copy(String name) throws Exception {
    Charset encoding = Charset.forName(name);
    glomers("new", "3a", "mine");
    Path pom = directory.resolve("mine/pom.xml");
    String current =
        Files.readString(pom)
            .replace("encoding=\"UTF-8\"", "encoding=\"" + name + "\"")
            .replace("<build>", "<!-- Grüße --><build>");
    Files.writeString(
        pom, current.replace("file://${project.basedir}/", "${project.baseUri}"), encoding);

    glomers("new", "--update", "mine");
    glomers("new", "3b", "next", "--from", "mine");

    assertThat(pom).hasBinaryContent(current.getBytes(encoding));
    assertThat(directory.resolve("next/pom.xml"))
        .content(encoding)
        .contains("<challenge>3b<", "Grüße");
  }

  @ParameterizedTest
  @CsvSource({"'', pom.xml is empty", "<project>, pom.xml:1 is not valid XML"})
  void a_damaged_pom_is_refused_by_name(String pom, String error) throws Exception {
    edit("fourth-3b/pom.xml", _ -> pom);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThat(Glomers.run(directory, out, out, "new", "--update", "fourth-3b")).isEqualTo(254);
    assertThat(out.toString(UTF_8)).contains(error);
  }

  @ParameterizedTest
  @CsvSource({
    "'-B\r\n', '-B\r\n-Daether.offline.protocols=file\r\n'",
    "-Daether.offline.protocols=s3, '-Daether.offline.protocols=s3,file'",
    "-Daether.offline.protocols=${env.OFFLINE}, -Daether.offline.protocols=${env.OFFLINE}",
    "'-Daether.offline.protocols=file,s3', '-Daether.offline.protocols=file,s3'"
  })
  void a_learners_maven_options_stay(String own, String updated) throws Exception {
    Path config =
        Files.createDirectory(directory.resolve("fourth-3b/.mvn")).resolve("maven.config");
    Files.writeString(config, own);
    glomers("new", "--update", "fourth-3b");
    assertThat(config).content(UTF_8).isEqualTo(updated);
  }

  @Test
  void a_changed_script_loses_only_its_carriage_returns() throws Exception {
    String script = edit("fourth-3b/node", text -> (text + "# mine\n").replace("\n", "\r\n"));
    assertThat(glomers("new", "--update", "fourth-3b")).contains("kept your changes to node");
    assertThat(directory.resolve("fourth-3b/node"))
        .content(UTF_8)
        .isEqualTo(script.replace("\r", ""));
  }

  private String edit(String file, UnaryOperator<String> change) throws Exception {
    String text = change.apply(Files.readString(directory.resolve(file)));
    Files.writeString(directory.resolve(file), text);
    return text;
  }

  private String glomers(String... arguments) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThat(Glomers.run(directory, out, out, arguments)).as("%s", out).isZero();
    return out.toString(UTF_8);
  }

  private static String run(Path project, String... command) throws Exception {
    Process process =
        new ProcessBuilder(command)
            .directory(project.toFile())
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s\n%s", Promises.KEEP, output).isZero();
    return output;
  }
}
