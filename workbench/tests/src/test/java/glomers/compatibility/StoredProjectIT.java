package glomers.compatibility;

import static java.io.OutputStream.nullOutputStream;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.Executables;
import glomers.workbench.cli.Glomers;
import glomers.workbench.program.RepeatCommand;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project that an earlier {@code glomers new} made finds the jars of the workbook. */
class StoredProjectIT {
  private static final String HOME = Path.of("../..").toAbsolutePath().normalize().toString();
  private static final Pattern JAR =
      Pattern.compile("<systemPath>\\$\\{workbook}(.*)</systemPath>");

  @TempDir private Path directory;

  @Test
  void its_program_compiles_with_the_jars_of_its_pom_and_runs_by_its_script() throws Exception {
    Promises.copyFiles(directory);
    Path project = directory.resolve("my-3b");
    List<String> jars =
        JAR.matcher(Files.readString(project.resolve("pom.xml")))
            .results()
            .map(jar -> HOME + jar.group(1))
            .toList();
    assertThat(jars).as(Promises.KEEP).hasSize(2).allMatch(jar -> Files.exists(Path.of(jar)));
    String[] words = {
      "-proc:none",
      "-cp",
      String.join(File.pathSeparator, jars),
      "-d",
      project.resolve("target/classes").toString(),
      project.resolve("src/main/java/broadcast/BroadcastNode.java").toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, words)).isZero();
    Path script = project.resolve("node");
    Files.writeString(
        script, Files.readString(script).replace("@workbook@", RepeatCommand.quoted(HOME)));
    Executables.make(script);
    Process node =
        new ProcessBuilder(script.toString())
            .redirectInput(new File("/dev/null"))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    assertThat(node.waitFor()).as(Promises.KEEP).isZero();
  }

  @Tag("slow")
  @Test
  void with_the_test_of_a_new_project_it_passes_a_solution() throws Exception {
    Promises.copyFiles(directory);
    Path project = directory.resolve("my-3b");
    String solution =
        Files.readString(
            Path.of(HOME, "part-3b/src/main/java/glomers/part3b/MultiNodeBroadcast.java"));
    Files.writeString(
        project.resolve("src/main/java/broadcast/BroadcastNode.java"),
        solution
            .replace("glomers.part3b", "broadcast")
            .replace("MultiNodeBroadcast", "BroadcastNode"));
    assertThat(Glomers.run(directory, nullOutputStream(), nullOutputStream(), "new", "3b", "fresh"))
        .isZero();
    String test = "src/test/java/broadcast/BroadcastNodeTest.java";
    Files.writeString(project.resolve(test), Files.readString(directory.resolve("fresh/" + test)));
    Path log = directory.resolve("maven.log");
    int status =
        new ProcessBuilder("mvn", "-o", "-B", "-Dworkbook=" + HOME, "verify")
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start()
            .waitFor();
    assertThat(log)
        .content(UTF_8)
        .as(Promises.KEEP)
        .contains("Tests run: 10, Failures: 0, Errors: 0");
    assertThat(status).isZero();
  }
}
