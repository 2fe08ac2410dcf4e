package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive of the library's classes, from which a learner's nodes start. */
@Tag("slow")
class NodeArchiveIT {
  private static final String GLOMERS = Part.HOME.resolve("glomers").toString();
  private static final String ARCHIVED = "json.JsonMapper source: shared objects file";

  @TempDir private Path directory;
  private String javaHome = System.getProperty("java.home");

  @Test
  void a_project_gets_it_once_for_more_than_five_nodes_and_uses_it_while_it_fits()
      throws Exception {
    run(GLOMERS, "new", "3e", "my 3e", "--from", "3c-batch");
    Path archive = directory.resolve("my 3e/target/library.jsa");
    prepare("my 3e", 5);
    assertThat(archive).doesNotExist();

    prepare("my 3e", 6);
    FileTime made = Files.getLastModifiedTime(archive);
    assertThat(loadedClasses("my 3e")).contains(ARCHIVED, "broadcast.BroadcastNode source: file:");
    prepare("my 3e", 6);
    assertThat(Files.getLastModifiedTime(archive)).isEqualTo(made);

    Files.move(directory.resolve("my 3e"), directory.resolve("moved"));
    assertStartsFromTheJdksArchive("moved");
    Files.move(directory.resolve("moved"), directory.resolve("my 3e"));
    assertThat(loadedClasses("my 3e")).contains(ARCHIVED);

    Path stamp = archive.resolveSibling("library.stamp");
    FileTime ofJava = Files.getLastModifiedTime(stamp);
    Files.setLastModifiedTime(stamp, FileTime.fromMillis(1)); // as if Java had been upgraded
    assertStartsFromTheJdksArchive("my 3e");
    Files.setLastModifiedTime(stamp, ofJava);

    Files.delete(archive);
    Files.writeString(archive, "damaged");
    prepare("my 3e", 6);
    assertThat(loadedClasses("my 3e")).contains(ARCHIVED);

    Files.delete(directory.resolve("my 3e/lib/common.jar")); // an update keeps a current jar
    run(GLOMERS, "new", "--update", "my 3e");
    assertStartsFromTheJdksArchive("my 3e");
    prepare("my 3e", 6);
    assertThat(loadedClasses("my 3e")).contains(ARCHIVED);
  }

  @Test
  void a_wrapper_around_java_uses_it_unless_the_program_needs_the_class_path() throws Exception {
    Path wrapper = Files.createDirectories(directory.resolve("shims/bin")).resolve("java");
    Files.writeString(wrapper, "#!/bin/sh\nexec '" + javaHome + "/bin/java' \"$@\"\n");
    Executables.make(wrapper);
    run(GLOMERS, "new", "3e", "mine", "--from", "3c-batch");
    javaHome = directory.resolve("shims").toString();
    prepare("mine", 6);
    assertThat(loadedClasses("mine")).contains(ARCHIVED);

    Files.writeString(
        directory.resolve("mine/src/main/java/broadcast/Stamped.java"),
        "package broadcast; record Stamped(java.sql.Timestamp at) {}");
    prepare("mine", 6);
    assertStartsFromTheJdksArchive("mine");
  }

  @Test
  void an_exercise_gets_one_too() throws Exception {
    String command = prepare("3c-batch", 6).lines().findFirst().orElseThrow();
    assertThat(command).contains("-XX:SharedArchiveFile=", "workbench/commands/target/library.jsa");
  }

  /** A JVM that is given an archive that does not fit uses none at all. */
  private void assertStartsFromTheJdksArchive(String project) throws Exception {
    assertThat(run(directory.resolve(project).resolve("node").toString())).isEmpty();
    assertThat(loadedClasses(project))
        .contains("java.lang.Object source: shared objects file")
        .doesNotContain(ARCHIVED);
  }

  private String prepare(String program, int nodes) throws Exception {
    return run(
        GLOMERS,
        "maelstrom",
        program,
        "--dry-run",
        "--challenge",
        "3b",
        "--node-count",
        "" + nodes);
  }

  /** The options of {@code _JAVA_OPTIONS} come after the script's, which disable all logs. */
  private String loadedClasses(String project) throws Exception {
    return run("env", "_JAVA_OPTIONS=-Xlog:class+load:stderr", project + "/node");
  }

  private String run(String... command) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(List.of(command))
            .directory(directory.toFile())
            .redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", javaHome);
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
