package glomers.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The packages on a machine that has neither Maven nor a clone, and in one case no Java. */
@Tag("slow")
class PackageIT {
  private static final Path HOME = Path.of("../..").toAbsolutePath().normalize();

  /** Held while five nodes run in real time: more nodes at once would be too slow. */
  private static final Object FIVE_NODES = new Object();

  /** The commands that the scripts need. */
  private static final List<String> TOOLS =
      List.of(
          "bash", "cat", "dirname", "find", "head", "mktemp", "mv", "readlink", "rm", "sh", "tr");

  @TempDir private Path directory;

  private Path home;
  private Map<String, String> environment;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_unpacked_package_runs_from_a_link_on_the_path(boolean hasRuntime) throws Exception {
    install(hasRuntime);
    assertThat(run("glomers", "--version")).contains("glomers 1.");
    if (hasRuntime == archive(true).isPresent()) { // the packages differ only in the runtime
      assertThat(run("glomers", "compare"))
          .contains("Each program passes the challenge that it is written for.");
    }
    synchronized (FIVE_NODES) {
      assertThat(run("glomers", "test", "3c", "--time-limit", "4", "--seed", "1"))
          .contains("Everything looks good!");
    }
    assertThat(run("glomers", "simulate", "3a", "--challenge", "3a", "--json", "--store", "other"))
        .contains("\"glomers simulate 3a ");
    assertThat(run("glomers", "analyze", "store/latest/history.jsonl"))
        .contains("Everything looks good!");
    assertThat(run("glomers", "simulate", "3c", "--seeds", "5")).contains("All 5 runs are valid");
    assertThat(run(1, "glomers", "compare", "--challenge", "crash", "--seed", "1"))
        .containsPattern("\ncrash-disk +valid ");
    assertThat(run("glomers", "test", "3a-queue", "--time-limit", "1", "--seed", "1"))
        .startsWith("3a-queue: 1 node");
    assertThat(run("glomers", "new", "3c", "mine", "--from", "3c-batch"))
        .contains("BroadcastNode.java");
  }

  /**
   * Each key has its effect, also after the key that goes on to the next challenge. The packages
   * differ only in the runtime, which has fewer modules than a JDK, so this test prefers that one.
   */
  @Test
  void a_learner_comes_from_an_empty_project_to_a_green_3c_and_then_breaks_a_part()
      throws Exception {
    install(archive(true).isPresent());
    assertThat(run("glomers", "new", "3a", "my 3a")).contains("next: glomers learn 'my 3a'");
    try (Session learn = new Session(command("glomers", "learn", "my 3a"))) {
      for (String challenge : List.of("3a", "3b", "3c")) {
        assertThat(learn.until("then press Enter")).contains(" fails ").doesNotContain("n next");
        learn.type("h");
        learn.until("hint 1 of ");
        learn.type("h");
        learn.until("hint 2 of ");
        learn.type("d");
        learn.until("Show it? y/n");
        learn.type("y");
        learn.until("+    return \"" + challenge + "\";");
        Path project = directory.resolve("my " + challenge);
        Files.writeString(
            project.resolve("src/main/java/broadcast/BroadcastNode.java"), solution(challenge));
        learn.until("All steps pass.");
        learn.until("n next");
        learn.until("then press Enter");
        learn.type(challenge.equals("3c") ? "q" : "n");
      }
      assertThat(learn.status()).isZero();
    }
    synchronized (FIVE_NODES) {
      assertThat(run("glomers", "test", "--program", "my 3c", "--time-limit", "1", "--seed", "1"))
          .contains("Everything looks good!");
    }
    assertThat(run("glomers", "compare", "--program", "my 3c", "--challenge", "3c", "--seed", "1"))
        .contains("my 3c");
    assertThatAnEditedPartIsTheOneThatRuns();
  }

  @Test
  void the_package_with_a_runtime_serves_a_puzzle_and_its_cure() throws Exception {
    install(true);
    try (Session play = new Session(command("glomers", "play"))) {
      play.until("http://");
      String address = "http://" + play.until("/\n").strip();
      URI game = URI.create(address + "game?puzzle=5&moves=give+n0;wait;give+n0;end");
      try (InputStream in = game.toURL().openStream()) {
        assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
            .contains("You win.", "class BatchBroadcast");
      }
    }
  }

  /** In a package that has made its archive of classes, which takes long. */
  private void assertThatAnEditedPartIsTheOneThatRuns() throws Exception {
    String archive = "classes-" + System.getProperty("java.version") + ".jsa";
    assertThat(home.resolve("workbench/commands/target").resolve(archive)).isNotEmptyFile();
    Path source = home.resolve("part-3a/src/main/java/glomers/part3a/SingleNodeBroadcast.java");
    String right = Files.readString(source);
    FileTime time = Files.getLastModifiedTime(source);
    String reply = "node.reply(request, new BroadcastOk());";
    assertThat(right).contains(reply);
    String part = home.resolve("part-3a").toString();
    List<String[]> commands =
        List.of(
            new String[] {"glomers", "simulate", "3a", "--time-limit", "2", "--seed", "1"},
            new String[] {"glomers", "test", "3a", "--time-limit", "2", "--seed", "1"},
            new String[] {
              "glomers",
              "test",
              "--challenge",
              "3a",
              "--program",
              part,
              "--time-limit",
              "2",
              "--seed",
              "1"
            },
            new String[] {"glomers", "learn", "3a", "--once"});
    Files.writeString(source, right.replace(reply, ""));
    Files.setLastModifiedTime(source, time);
    for (String[] command : commands) {
      assertThat(run(1, command)).contains("n0 ");
    }
    Files.writeString(source, right);
    Files.setLastModifiedTime(source, time);
    for (String[] command : commands) {
      run(command);
    }
    Files.createDirectory(directory.resolve("3a"));
    assertThat(run("glomers", "learn", "3a", "--once"))
        .contains("This tests our 3a program. To test your directory instead, use ./3a\n");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void each_library_has_its_licence(boolean hasRuntime) throws Exception {
    install(hasRuntime);
    String licences = Files.readString(home.resolve("licenses/README.md"));
    try (Stream<Path> jars = Files.list(home.resolve("workbench/commands/target/lib"))) {
      assertThat(jars.map(jar -> jar.getFileName().toString().replaceFirst("-[0-9.]+jar$", "")))
          .filteredOn(library -> !library.matches("common|workbench-.*"))
          .isNotEmpty()
          .allSatisfy(library -> assertThat(licences).contains(library));
    }
    assertThat(Pattern.compile("\\]\\(([^)]+)\\)").matcher(licences).results())
        .hasSizeGreaterThan(5)
        .allSatisfy(
            text -> assertThat(home.resolve("licenses").resolve(text.group(1))).isNotEmptyFile());
  }

  /** Unpacks a package, where the PATH has only what its scripts need. */
  private void install(boolean hasRuntime) throws Exception {
    // Without a locale, this JVM can't name a file with an umlaut.
    boolean isUtf8 = "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
    Path place = Files.createDirectories(directory.resolve(isUtf8 ? "höme of tools" : "my tools"));
    Optional<Path> archive = archive(hasRuntime);
    assumeTrue(archive.isPresent() || !hasRuntime, "this JDK can't make a runtime");
    environment = Map.of("PATH", System.getenv("PATH"));
    run("tar", "xzf", archive.orElseThrow().toString(), "-C", place.toString());
    Path bin = Files.createDirectory(directory.resolve("bin"));
    for (String tool : TOOLS) {
      Files.createSymbolicLink(bin.resolve(tool), find(tool));
    }
    home = ManualIT.only(place, "glomers-.*");
    Files.createSymbolicLink(bin.resolve("glomers"), home.resolve("bin/glomers"));
    environment =
        hasRuntime
            ? Map.of("PATH", bin.toString())
            : Map.of("PATH", bin.toString(), "JAVA_HOME", System.getProperty("java.home"));
  }

  private static Optional<Path> archive(boolean hasRuntime) throws IOException {
    String name = "glomers-[0-9.]+" + (hasRuntime ? "-.*" : "") + "\\.tar\\.gz";
    try (Stream<Path> files = Files.list(HOME.resolve("target"))) {
      return files.filter(file -> file.getFileName().toString().matches(name)).max(Path::compareTo);
    }
  }

  /** The part's program, under the new project's names. */
  private String solution(String challenge) throws IOException {
    Path part = home.resolve("part-" + challenge + "/src/main/java/glomers/part" + challenge);
    Path program;
    try (Stream<Path> files = Files.list(part)) {
      program = files.filter(file -> !file.endsWith("Main.java")).findFirst().orElseThrow();
    }
    return Files.readString(program)
        .replace("package glomers.part" + challenge + ";", "package broadcast;")
        .replace(program.getFileName().toString().replace(".java", ""), "BroadcastNode")
        .replaceFirst(
            "private Node node;",
            "private Node node;\n"
                + "  public static void main(String[] args) {\n"
                + "    glomers.common.io.StdioNode.main(BroadcastNode::new, args);\n"
                + "  }\n");
  }

  private String run(String... command) throws Exception {
    return run(0, command);
  }

  private String run(int status, String... command) throws Exception {
    Process process = command(command).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s%n%s", String.join(" ", command), output).isEqualTo(status);
    return output;
  }

  private ProcessBuilder command(String... command) {
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
    builder.environment().keySet().retainAll(Set.of("GLOMERS_SHORT_WAIT"));
    builder.environment().putAll(environment);
    // ProcessBuilder looks for a command on the PATH of this process.
    builder.command().set(0, find(command[0], environment.get("PATH")).toString());
    return builder;
  }

  private static Path find(String tool) {
    return find(tool, System.getenv("PATH"));
  }

  private static Path find(String tool, String path) {
    return Stream.of(path.split(File.pathSeparator))
        .map(place -> Path.of(place, tool))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow();
  }
}
