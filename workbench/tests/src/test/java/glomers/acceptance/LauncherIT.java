package glomers.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.docs.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher of this workbook, after the current Maven build. */
@Tag("environment")
class LauncherIT {
  @TempDir Path directory;

  @Test
  void after_a_build_with_maven_the_launcher_builds_nothing() throws Exception {
    assertThat(version(Map.of())).startsWith("glomers ").hasLineCount(1).doesNotContain("build");
  }

  @Tag("slow")
  @Test
  void options_for_every_jvm_do_not_stop_the_workbench() throws Exception {
    assertThat(version(Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC")))
        .startsWith("glomers: ignoring JAVA_TOOL_OPTIONS")
        .hasLineCount(2);
  }

  @Test
  @Tag("slow")
  void a_node_is_paused_on_a_system_without_an_executable_for_kill() throws Exception {
    String script =
        """
        mkdir bin
        (IFS=:; for each in $PATH; do ln -s "$each"/* bin 2>/dev/null; done)
        rm -f bin/kill
        PATH=$PWD/bin "$0" test 3a --nemesis pause --nemesis-interval 0.5 --time-limit 2 --seed 1
        """;
    Process process =
        new ProcessBuilder("sh", "-c", script, Part.HOME.resolve("glomers").toString())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = Shell.text(process.getInputStream().readAllBytes());
    assertThat(process.waitFor()).as(output).isIn(0, 2); // valid, or nothing proved
    assertThat(directory.resolve("store/latest/history.jsonl")).content(UTF_8).contains("pause");
  }

  @Test
  @Tag("slow")
  void a_path_with_an_umlaut_works_without_a_locale() throws Exception {
    Files.writeString(
        directory.resolve("run.sh"),
        "LC_ALL=C \"$1\" simulate 3a --seed 1 --store Übung && test -f Übung/latest/results.json");
    Process process =
        new ProcessBuilder("sh", "run.sh", Part.HOME.resolve("glomers").toString())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = Shell.text(process.getInputStream().readAllBytes());

    assertThat(process.waitFor()).as(output).isZero();
  }

  private String version(Map<String, String> environment) throws Exception {
    Path mvn = Files.writeString(directory.resolve("mvn"), "#!/bin/sh\necho a build; exit 1\n");
    Executables.make(mvn);
    ProcessBuilder builder =
        new ProcessBuilder(Part.HOME.resolve("glomers").toString(), "--version");
    builder.environment().merge("PATH", directory + ":", (path, first) -> first + path);
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).start();
    String output = Shell.text(process.getInputStream().readAllBytes());
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
