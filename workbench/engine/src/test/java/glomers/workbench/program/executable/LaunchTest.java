package glomers.workbench.program.executable;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.correct.Scripts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Old classes are found behind any launcher. */
class LaunchTest {
  private static final String JAVA =
      "'"
          + Path.of(System.getProperty("java.home"), "bin/java")
          + "' -Xlog:disable -XX:TieredStopAtLevel=1";

  @TempDir private static Path shared;
  private static ProjectFiles project;

  @BeforeAll
  static void buildAndEdit() throws Exception {
    project = new ProjectFiles(shared.resolve("my node"));
    project.file("build.gradle", 1, "");
    Path source =
        project.file(
            "src/main/java/a/Main.java",
            3,
            "package a; class Main { public static void main(String[] args) {} }");
    Path classes = project.directory().resolve("build/classes");
    Path jar = project.file("build/install/node/lib/node.jar", 2, "");
    Files.delete(jar);
    run("javac", "-proc:none", "-d", classes.toString(), source.toString());
    run("jar", "cfe", jar.toString(), "a.Main", "-C", classes.toString(), ".");
    ProjectFiles.saved(classes.resolve("a/Main.class"), 2);
    ProjectFiles.saved(jar, 2);
    Files.copy(jar, jar.resolveSibling("new.jar"));
  }

  private static void run(String tool, String... args) {
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, args))
        .isZero();
  }

  @Test
  void a_build_of_other_classes_than_the_script_starts_is_refused() throws Exception {
    Path script = script("run", "cd \"${0%/*}\" && exec JAVA -cp build/classes a.Main");
    BuildCommand build = new BuildCommand("true", project.directory(), shared.resolve("store"));
    assertThat(build.run(script, () -> Launch.of(script, List.of()).built()).orElseThrow().lines())
        .first()
        .asString()
        .startsWith(
            "Main.class is older than src/main/java/a/Main.java, but was not updated by the build");
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          forbidden | rw------- | true                 | chmod +x forbidden
          recursive | rw------- | true                 | chmod -R u+x recursive recursive-classes
          unready   | rwx------ | test -f unready.done | touch unready.done
          """)
  void classes_that_a_launcher_could_not_start_before_a_build_are_not_taken_for_made_by_it(
      String name, String permissions, String isReady, String line) throws Exception {
    Path classes = Files.createDirectories(project.directory().resolve(name + "-classes/a"));
    Files.copy(
        project.directory().resolve("build/classes/a/Main.class"), classes.resolve("Main.class"));
    ProjectFiles.saved(classes.resolve("Main.class"), 2);
    Path script =
        script(
            name, "cd \"${0%/*}\" && " + isReady + " && exec JAVA -cp " + name + "-classes a.Main");
    Launch.of(script, List.of()); // which takes long enough for the clock of files to tick
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString(permissions));
    assertThat(build(line, script)).isPresent();
    assertThat(build(line, script)).as("nothing is remembered").isPresent();
  }

  @Tag("slow")
  @Test
  void a_build_is_trusted_for_classes_that_it_restores_with_their_old_time() throws Exception {
    Path script = script("restored", "cd \"${0%/*}\" && exec JAVA -cp restored-classes a.Main");
    String line = "test -d restored-classes || cp -pR build/classes restored-classes";
    assertThat(build(line, script)).isEmpty();
    assertThat(build(line, script)).as("that is remembered").isEmpty();
  }

  private static Optional<BuildCommand.Failure> build(String line, Path script) throws Exception {
    return new BuildCommand(
            line, project.directory(), shared.resolve("store-" + script.getFileName()))
        .run(script, () -> Launch.of(script, List.of()).built());
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          absolute                    | JAVA -jar "HOME/build/install/node/lib/node.jar"          | node.jar is older
          ../elsewhere/run            | JAVA -jar "HOME/build/install/node/lib/node.jar"          | node.jar is older
          build/install/node/bin/node | top=${0%/*}/..; exec JAVA -cp "$top/lib/node.jar" a.Main | node.jar is older
          fresh                       | JAVA -jar "HOME/build/install/node/lib/new.jar"           |
          source                      | cd "HOME"/src/*/*/a && JAVA Main.java                     |
          """)
  void what_the_jvm_loads_is_compared_with_its_source(String name, String line, String remark)
      throws Exception {
    assertThat(remark(script(name, line)).map(text -> text.replaceFirst(" than src/main.*", "")))
        .isEqualTo(Optional.ofNullable(remark));
  }

  @Test
  void if_no_jvm_tells_the_doubt_is_said() throws Exception {
    assertThat(remark(script("in-container", "true")))
        .contains(
            "the workbench can't tell which program the script 'in-container' runs, or whether that"
                + " program needs rebuilding");
    project.file("node.py", 1, "");
    assertThat(remark(script("python", "true \"${0%/*}/node.py\""))).isEmpty();
  }

  @Test
  void a_path_with_java_in_it_starts_no_jvm() throws Exception {
    project.file("learn-java/node.py", 1, "");
    assertThat(remark(script("beside-java", "true \"${0%/*}/learn-java/node.py\""))).isEmpty();
    assertThat(remark(script("../java-and-python/run", "true ~/java/node.py; cd ~/java")))
        .isEmpty();
  }

  @Test
  void a_jvm_is_not_asked_if_there_is_no_source_to_compare_with() throws Exception {
    Path script = script("../only-jar/run", "cd \"${0%/*}\"; : > asked; JAVA -jar node.jar");
    Files.copy(
        project.directory().resolve("build/install/node/lib/new.jar"),
        script.resolveSibling("node.jar"));
    assertThat(remark(script)).isEmpty();
    assertThat(script.resolveSibling("asked")).doesNotExist();
  }

  private static Optional<String> remark(Path script) {
    return Launch.of(script, List.of()).remark(script);
  }

  private static Path script(String name, String line) throws Exception {
    String filled = line.replace("HOME", project.directory().toString()).replace("JAVA", JAVA);
    return Scripts.makeExecutable(project.file(name, 1, "#!/bin/sh\n" + filled + "\n").normalize());
  }
}
