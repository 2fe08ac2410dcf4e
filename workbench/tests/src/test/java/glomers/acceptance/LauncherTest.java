package glomers.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.docs.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher in a small workbook of its own, with scripts in place of Maven and Java. */
@Tag("environment")
class LauncherTest {
  private static final List<String> MODULES =
      List.of("workbench/commands", "part-3a", "part-3b", "part-3c");

  private static final String BUILD = "workbench/commands/src/main/build/build.sh";

  private static final String SOURCE = "workbench/commands/src/main/java/Node.java";

  private static final String ARCHIVE = "workbench/commands/target/classes-.jsa";

  /** Replaces Maven: creates the files of a build, and compiles nothing. */
  private static final String MAVEN =
      "for m in common %s; do mkdir -p $m/target && touch $m/target/${m%%/*}.jar $m/target/built; done\n"
          .formatted(String.join(" ", MODULES));

  @TempDir private Path directory;
  private Path home;

  /**
   * One run of the launcher.
   *
   * @param output STDERR and STDOUT
   */
  record Run(int status, String output) {}

  @BeforeEach
  void make_a_workbook() throws IOException {
    home = Files.createDirectory(directory.toRealPath().resolve("my workbook"));
    Path launcher = home.resolve("glomers");
    Files.copy(Part.HOME.resolve("glomers"), launcher);
    Executables.make(launcher);
    Path build = home.resolve(BUILD);
    Files.createDirectories(build.getParent());
    Files.copy(Part.HOME.resolve(BUILD), build, StandardCopyOption.COPY_ATTRIBUTES);
    Files.writeString(
        home.resolve("pom.xml"),
        "    <module>%s</module>\n".formatted(String.join("</module>\n    <module>", MODULES)));
    for (String module : MODULES) {
      Files.createDirectories(home.resolve(module).resolve("src/main/java"));
      Files.writeString(home.resolve(module).resolve("pom.xml"), "");
    }
    Files.writeString(home.resolve(SOURCE), "class Node {\n\tprivate Nod node;\n}\n");
    script("jdk/bin/java", "printf '%s\\n' \"$@\"\n");
    script("bin/mvn", MAVEN);
  }

  @Test
  void the_first_build_says_why_it_takes_a_while_and_the_next_run_builds_nothing()
      throws Exception {
    assertThat(launch().output())
        .startsWith("glomers: building because workbench is not built yet");
    assertThat(launch().output()).doesNotContain("building");
  }

  @Test
  void an_old_java_is_refused_before_anything_is_built() throws Exception {
    script(
        "jdk/bin/java", "echo 'openjdk full version \"21.0.8+9-LTS\"' >&2\n"); // as a wrapper would

    Run run = launch();

    assertThat(run.output())
        .endsWith("is Java 21: install JDK 25 or later, or set JAVA_HOME.\n")
        .doesNotContain("building");
    assertThat(run.status()).isEqualTo(255);
  }

  @Test
  void a_rebuild_names_the_file_that_has_changed() throws Exception {
    launch();
    letTimePass();
    touch(home.resolve(SOURCE), Duration.ZERO);
    touch(home.resolve(SOURCE).getParent(), Duration.ZERO);
    assertThat(launch().output())
        .startsWith("glomers: building because " + SOURCE + " is newer than the last build\n");
    assertThat(launch().output()).doesNotContain("building");
  }

  @ParameterizedTest
  @ValueSource(strings = {"engine", "explain", "tutor"})
  void an_edit_in_any_module_of_the_workbench_is_built(String module) throws Exception {
    launch();
    letTimePass();
    String source = "workbench/" + module + "/src/main/java/Node.java";
    script(source, "class Node {}");
    assertThat(launch().output()).contains("building because " + source + " is newer");
  }

  @Test
  void an_edited_part_needs_no_maven() throws Exception {
    launch();
    letTimePass();
    Files.writeString(home.resolve("part-3b/src/main/java/Node.java"), "class Node {}");
    assertThat(launch().output()).doesNotContain("building");
  }

  @Test
  void only_learn_waits_for_an_archive_and_the_other_commands_use_it() throws Exception {
    script(
        "jdk/bin/java",
        "case $1 in *AtExit=*) echo classes >\"${1#*=}\" ;; *) printf '%s\\n' \"$@\" ;; esac\n");
    assertThat(launch("compare").output()).doesNotContain("SharedArchiveFile");
    assertThat(launch("learn").output()).contains("SharedArchiveFile");
    assertThat(launch("compare").output()).contains("SharedArchiveFile");

    letTimePass();
    script("workbench/commands/target/lib/workbench-engine-1.jar", "a newer library");
    assertThat(launch("compare").output()).doesNotContain("SharedArchiveFile");
    assertThat(launch("learn").output()).contains("SharedArchiveFile");
  }

  @Test
  void real_processes_and_a_single_try_of_learn_get_only_the_fast_compiler() throws Exception {
    String lean = "-XX:TieredStopAtLevel=1";
    assertThat(launch("test", "3b").output()).contains(lean);
    assertThat(launch("compare", "--real").output()).contains(lean);
    assertThat(launch("learn", "3b", "--once").output()).contains(lean);
    assertThat(launch("compare", "--", "--real").output()).contains("\n-cp\n").doesNotContain(lean);
  }

  @Test
  void a_lock_whose_owner_is_gone_does_not_hold_up_the_build() throws Exception {
    Files.createDirectory(home.resolve("target"));
    Files.writeString(home.resolve("target/build.pid"), "2147483647\n");
    script("bin/ln", "exit 1\n"); // as in a shared folder
    assertThat(launch().output()).contains("building because ").contains("\n-cp\n");
  }

  @Test
  void an_empty_lock_expires() throws Exception {
    Files.createFile(Files.createDirectory(home.resolve("target")).resolve("build.pid"));
    skipSleeps();
    assertThat(launch().output()).contains("\n-cp\n").doesNotContain("another build");
  }

  @Test
  void a_lock_that_cannot_be_written_is_reported_and_removed() throws Exception {
    skipSleeps();
    Run run = start("bash", "-c", "trap '' XFSZ; ulimit -f 0; exec bash glomers");
    assertThat(run.output()).startsWith("glomers: can't write " + home + "/target/build.pid: ");
    assertThat(run.status()).isEqualTo(255);
    assertThat(home.resolve("target/build.pid")).doesNotExist();
  }

  @Test
  void a_lock_that_cannot_be_created_is_reported() throws Exception {
    Files.createDirectories(home.resolve("target/build.pid"));
    skipSleeps();
    assertThat(launch().output()).startsWith("glomers: can't write ");
  }

  @Test
  void a_heap_that_java_rejects_is_named() throws Exception {
    script("jdk/bin/java", "case $* in *-Xmx1m*) exit 1 ;; esac\n");
    Run run = start("env", "GLOMERS_HEAP=1m", "bash", "glomers");
    assertThat(run.output()).contains("Java can't start with GLOMERS_HEAP=1m");
    assertThat(run.status()).isEqualTo(255);
    assertThat(start("env", "GLOMERS_HEAP=1g", "bash", "glomers").status()).isZero();
  }

  @Test
  void the_heap_grows_with_the_machine_except_in_learn() throws Exception {
    script("jdk/bin/java", "echo \"$@\"\n");
    assertThat(start("env", "GLOMERS_HEAP=", "bash", "glomers", "simulate").output())
        .contains("MaxRAMPercentage")
        .doesNotContain("-Xmx");
    assertThat(start("env", "GLOMERS_HEAP=", "bash", "glomers", "learn").output())
        .contains("-Xmx600m");
  }

  @Test
  void a_locale_is_replaced_only_if_it_is_not_installed() throws Exception {
    script("jdk/bin/java", "echo \"[$LC_ALL]\"\n");
    String[] command = {"env", "LC_ALL=", "LC_CTYPE=", "LANG=xx_XX.UTF-8", "bash", "glomers"};
    script("bin/locale", "echo LANG=$LANG\n");
    assertThat(start(command).output()).endsWith("[]\n");
    script("bin/locale", "echo Cannot set LC_ALL >&2\n");
    assertThat(start(command).output()).endsWith("[C.UTF-8]\n");
  }

  @Test
  void the_node_scripts_also_replace_a_locale_that_is_not_installed() throws Exception {
    script("jdk/bin/java", "echo $LC_ALL\n");
    script("bin/locale", "echo Cannot set LC_ALL >&2\n");
    String runBoth =
        """
        mkdir $'Jos\\303\\251' && cd Jos* || exit
        mkdir -p {common,part-3a}/target target/classes src/main/java
        touch common/target/common.jar part-3a/target/part-3a.jar 'target/classes/{{class}}.class'
        cp "$0/common/node.sh" common
        cp "$0/part-3a/node" part-3a
        cp "$0/workbench/tutor/src/main/resources/glomers/workbench/project/node" .
        for node in part-3a/node node; do env LC_ALL= LC_CTYPE= LANG=xx_XX.UTF-8 sh $node; done
        """;
    assertThat(start("bash", "-c", runBoth, Part.HOME.toString()).output().lines())
        .filteredOn("C.UTF-8"::equals)
        .hasSize(2);
  }

  @Test
  void the_launcher_runs_in_a_clone_that_git_for_windows_made() throws Exception {
    Shell.assumeRuns("git --version");
    Files.copy(Part.HOME.resolve(".gitattributes"), home.resolve(".gitattributes"));
    String checkOut =
        "git init && git add glomers && rm glomers && git -c core.autocrlf=true checkout glomers";
    assertThat(start("sh", "-c", "unset GIT_DIR GIT_INDEX_FILE; " + checkOut).status()).isZero();
    assertThat(launch().output()).contains("\n-cp\n");
  }

  /** Maven would keep the class of the version that it replaces, since that is newer. */
  @Test
  void a_file_that_was_moved_back_is_compiled_again() throws Exception {
    launch();
    Path edited = Files.createDirectories(home.resolve("workbench/commands/target/classes"));
    Path other = Files.createDirectories(home.resolve("common/target/classes"));
    letTimePass();
    touch(home.resolve(SOURCE).getParent(), Duration.ZERO);
    assertThat(launch().output()).contains("because workbench/commands/src/main/java is newer");
    assertThat(edited).doesNotExist();
    assertThat(other).exists();
  }

  @Test
  void the_launcher_builds_nothing_after_any_build() throws Exception {
    assertThat(new ProcessBuilder("sh", "bin/mvn").directory(home.toFile()).start().waitFor())
        .isZero();
    assertThat(launch().output()).doesNotContain("building");
  }

  @Test
  void a_change_during_the_build_of_a_module_is_not_in_its_jar() throws Exception {
    launch();
    letTimePass();
    touch(
        home.resolve("part-3c/target/built"),
        Duration.ofSeconds(25)); // all other builds began later
    assertThat(launch().output()).contains("building because ").contains(" is newer than");
  }

  @Test
  void a_file_that_is_in_no_jar_is_no_reason_to_build() throws Exception {
    Files.createDirectories(home.resolve("workbench/tests/src/test"));
    launch();
    letTimePass();
    Files.writeString(home.resolve("workbench/tests/pom.xml"), "");
    Files.createDirectories(home.resolve("workbench/commands/src/test"));
    assertThat(launch().output()).doesNotContain("building");
    Files.writeString(home.resolve("workbench/pom.xml"), "");
    assertThat(launch().output()).contains("because workbench/pom.xml is newer");
    letTimePass();
    touch(home.resolve("pom.xml"), Duration.ZERO);
    assertThat(launch().output()).contains("because pom.xml is newer");
  }

  @Test
  void files_of_the_same_time_are_no_reason_to_build() throws Exception {
    launch();
    FileTime time = FileTime.from(Instant.now());
    try (Stream<Path> paths = Files.walk(home)) {
      for (Path path : paths.toList()) {
        Files.setLastModifiedTime(path, time);
      }
    }
    assertThat(launch().output()).doesNotContain("building");
  }

  @Test
  void the_parts_are_the_modules_whose_jars_follow_the_workbenchs_on_the_class_path()
      throws Exception {
    Files.createDirectories(home.resolve("part-3b copy/target"));
    Files.writeString(home.resolve("part-3b copy/pom.xml"), "");
    launch();
    Files.createDirectories(home.resolve("part-none"));
    String jars =
        String.join(
            ":",
            MODULES.stream()
                .map(m -> home + "/" + m + "/target/" + m.replace("/commands", "") + ".jar")
                .toList());
    assertThat(launch().output()).contains("\n-cp\n" + jars + "\n").doesNotContain("building");
  }

  @Test
  void a_build_that_fails_is_tried_again() throws Exception {
    script(
        "bin/mvn",
        "mkdir -p workbench/commands/target && touch workbench/commands/target/built; exit 1\n");
    launch();
    assertThat(launch().output()).startsWith("glomers: building because ");
  }

  @Test
  void a_rebuild_names_the_jar_that_is_gone() throws Exception {
    launch();
    Files.delete(home.resolve("part-3b/target/part-3b.jar"));
    assertThat(launch().output())
        .startsWith("glomers: building because part-3b/target/part-3b.jar is missing\n");
  }

  @Test
  void common_is_built_again_after_it_was_cleaned() throws Exception {
    launch();
    Files.delete(home.resolve("common/target/common.jar"));
    assertThat(launch().output())
        .startsWith("glomers: building because common/target/common.jar is missing\n");
  }

  @Test
  void a_newer_common_is_a_reason_to_build_only_if_a_part_has_an_archive() throws Exception {
    launch();
    letTimePass();
    touch(home.resolve("common/target/common.jar"), Duration.ofSeconds(5));
    assertThat(launch().output()).doesNotContain("building");
    Path archive = Files.createFile(home.resolve("part-3b/target/node.jsa"));
    assertThat(launch().output()).doesNotContain("building");
    touch(archive, Duration.ofSeconds(10));
    assertThat(launch().output())
        .contains("because common/target/common.jar is newer than part-3b/target/node.jsa\n");
  }

  @Test
  void an_error_of_the_compiler_is_shown_once() throws Exception {
    script(
        "bin/mvn",
        """
        cat <<'LOG'
        [INFO] Scanning for projects...
        [ERROR] COMPILATION ERROR :\s
        [INFO] -------------------------------------------------------------
        [ERROR] HOME/workbench/commands/src/main/java/Node.java:[2,17] cannot find symbol
          symbol:   class Nod
        [INFO] 1 error
        [INFO] ------------------------------------------------------------------------
        [INFO] BUILD FAILURE
        [ERROR] Failed to execute goal org.apache.maven.plugins:maven-compiler-plugin: failure:\s
        [ERROR] HOME/workbench/commands/src/main/java/Node.java:[2,17] cannot find symbol
        [ERROR]   symbol:   class Nod
        [ERROR] -> [Help 1]
        [ERROR] Re-run Maven using the -X switch to enable full debug logging.
        LOG
        exit 1
        """
            .replace("HOME", home.toString()));
    Run run = launch();
    assertThat(run.output())
        .containsOnlyOnce("cannot find symbol")
        .endsWith(
            """
            HOME/workbench/commands/src/main/java/Node.java:[2,17] cannot find symbol
              symbol:   class Nod
            glomers: the build failed. The full log is in HOME/target/build.log
            """
                .replace("HOME", home.toString()));
    assertThat(run.status()).isEqualTo(255);
  }

  @Test
  void another_failure_of_the_build_is_shown_without_mavens_advice_on_maven() throws Exception {
    script(
        "bin/mvn",
        """
        cat <<'LOG'
        [INFO] Scanning for projects...
        [ERROR] Failed to execute goal on project workbench: picocli was not found -> [Help 1]
        [ERROR]\s
        [ERROR] To see the full stack trace of the errors, re-run Maven with the -e switch.
        LOG
        exit 1
        """);
    assertThat(launch().output().lines().skip(1))
        .containsExactly(
            "Failed to execute goal on project workbench: picocli was not found",
            "glomers: the build failed. The full log is in " + home + "/target/build.log");
  }

  @Test
  void the_workbench_is_told_whether_stdout_and_stderr_are_terminals() throws Exception {
    assertThat(launch().output())
        .contains("-Dglomers.terminal=false\n-Dglomers.stdout.terminal=false\n");
    // On Linux, script(1) runs a command on a terminal.
    Shell.assumeRuns("script -qec true /dev/null");
    String launcher = "'" + home.resolve("glomers") + "'";
    assertThat(start("script", "-qec", launcher, "/dev/null").output())
        .contains("-Dglomers.terminal=true\r\n-Dglomers.stdout.terminal=true\r\n");
    assertThat(start("script", "-qec", launcher + " | cat", "/dev/null").output())
        .contains("-Dglomers.terminal=true\r\n-Dglomers.stdout.terminal=false\r\n");
  }

  @Test
  void an_exception_keeps_its_line_however_often_it_is_thrown() throws Exception {
    assertThat(launch("simulate", "3a").output()).contains("-XX:-OmitStackTraceInFastThrow");
  }

  @Test
  void help_for_learn_needs_no_archive() throws Exception {
    launch("learn", "--help");
    assertThat(home.resolve(ARCHIVE)).doesNotExist();
    launch("learn", "3a", "--", "--help");
    assertThat(home.resolve(ARCHIVE)).as("that flag is the node's").exists();
  }

  @Test
  void an_archive_that_ctrl_c_has_cut_short_is_not_kept_and_no_step_runs() throws Exception {
    script(
        "jdk/bin/java",
        """
        case $1 in -XX:ArchiveClassesAtExit=*) echo some > "${1#*=}"; exit 130 ;; esac
        echo steps
        """);
    Run run = launch("learn", "3a");
    assertThat(run.status()).isEqualTo(130);
    assertThat(run.output()).doesNotContain("steps");
    assertThat(home.resolve("workbench/commands/target").toFile().list())
        .containsOnly("workbench.jar", "built");
  }

  @Test
  void two_jdks_are_compared_even_if_their_homes_end_alike() throws Exception {
    Path compare = Files.createDirectory(home.resolve(".ci")).resolve("same-on-both-jdks");
    Files.copy(Part.HOME.resolve(".ci/same-on-both-jdks"), compare);
    script(
        "glomers",
        """
        for store; do :; done
        mkdir -p "$store/latest" && cd "$store/latest" || exit 255
        echo "$JAVA_HOME" | tee results.json results.edn history.jsonl messages.jsonl
        """);
    assertThat(start("bash", compare.toString(), "/17/x64", "/25/x64").output())
        .contains("results.json is not the same");
  }

  @Test
  void the_build_leaves_out_the_exercises() throws Exception {
    Files.writeString(
        home.resolve("pom.xml"), "<module>docs/exercises</module>\n", StandardOpenOption.APPEND);
    script("bin/mvn", "echo \"$@\" >arguments\n" + MAVEN);
    launch();
    assertThat(home.resolve("arguments"))
        .content(UTF_8)
        .endsWith(" -am -pl workbench/commands,part-3a,part-3b,part-3c\n");
  }

  /** Makes each sleep return at once, and ends a launcher that would wait for ever. */
  private void skipSleeps() throws IOException {
    script(
        "bin/sleep",
        "i=0; while [ -d slept$i ]; do i=$((i+1)); done; mkdir slept$i; [ $i -lt 50 ] || kill $PPID\n");
  }

  private Run launch(String... words) throws IOException, InterruptedException {
    return start(
        Stream.concat(Stream.of("bash", "glomers"), Stream.of(words)).toArray(String[]::new));
  }

  private Run start(String... command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
    builder.environment().put("JAVA_HOME", home.resolve("jdk").toString());
    builder.environment().merge("PATH", home.resolve("bin") + ":", (path, bin) -> bin + path);
    Process process = builder.redirectErrorStream(true).start();
    String output = Shell.text(process.getInputStream().readAllBytes());
    return new Run(process.waitFor(), output);
  }

  /** Sets the times of built files to some seconds ago, and those of sources earlier. */
  private void letTimePass() throws IOException {
    try (Stream<Path> paths = Files.walk(home)) {
      for (Path path : paths.toList()) {
        boolean built = path.toString().contains("target");
        touch(path, Duration.ofSeconds(built ? 10 : 20));
      }
    }
  }

  private static void touch(Path path, Duration ago) throws IOException {
    Files.setLastModifiedTime(path, FileTime.from(Instant.now().minus(ago)));
  }

  private void script(String file, String text) throws IOException {
    Path path = home.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, "#!/bin/sh\n" + text);
    Executables.make(path);
  }
}
