package glomers.dist;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.OurProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The manual in an unpacked package: its links, its files, and the first commands of chapters. */
@Tag("slow")
class ManualIT {
  private static final Path PACKAGES = Path.of("../../target");
  private static final Pattern LINK = Pattern.compile("(?:href|src)=\"([^\"]*)\"");
  private static final Pattern COMMAND = Pattern.compile("<kbd>(.*?)</kbd>");
  private static final Pattern BLOCK = Pattern.compile("(?s)<pre class=\"console\">(.*?)</pre>");
  private static final Pattern COPY =
      Pattern.compile("(glomers new \\w+ (?:my|our)-\\w+ --from (?!my-|NAME)[\\w/-]+)");
  private static final Pattern FILE = Pattern.compile("(?<= )(docs|part-3.)(/[\\w./-]+)?");

  private static final List<String> CHAPTERS =
      List.of(
          "setup",
          "part-3a",
          "part-3b",
          "part-3c",
          "side-by-side",
          "maelstrom",
          "experiments",
          "alternatives",
          "crash",
          "beyond");

  @TempDir private static Path directory;
  private static Path home;

  @BeforeAll
  static void unpack() throws Exception {
    Path archive = only(PACKAGES, "glomers-[0-9.]+\\.tar\\.gz").toAbsolutePath();
    bash(directory, "tar xzf '" + archive + "'");
    home = only(directory, "glomers-.*");
    // These commands end before the optimizing compiler, or an archive of their classes, would pay.
    // The launcher takes an empty archive for one that this JVM can't make.
    Files.writeString(
        Files.createDirectories(directory.resolve("jdk/bin")).resolve("script"),
        "#!/bin/sh\nexec '%s/bin/java' -XX:TieredStopAtLevel=1 \"$@\"\n"
            .formatted(System.getProperty("java.home")));
    bash(directory, "install jdk/bin/script jdk/bin/java");
    String classes = "classes-" + System.getProperty("java.version") + ".jsa";
    Files.createFile(home.resolve("workbench/commands/target").resolve(classes));
  }

  @Test
  void every_link_leads_to_a_file_and_to_a_heading_that_it_has() throws IOException {
    List<String> dead = new ArrayList<>();
    int links = 0;
    for (Path page : pages()) {
      for (String link : found(LINK, Files.readString(page))) {
        links++;
        if (!link.matches("https?:.*") && !exists(page, link)) {
          dead.add(home.relativize(page) + " -> " + link);
        }
      }
    }
    assertThat(dead).isEmpty();
    assertThat(links).isGreaterThan(1000);
  }

  @Test
  void every_file_that_a_command_names_is_there_and_scripts_can_be_run() throws IOException {
    List<String> named = new ArrayList<>();
    for (Path page : pages()) {
      for (String command : found(COMMAND, Files.readString(page))) {
        FILE.matcher(command).results().forEach(file -> named.add(file.group()));
        Stream.of(command.split("[ <>]"))
            .flatMap(word -> OurProgram.named(word).filter(OurProgram::isExercise).stream())
            .forEach(exercise -> named.add(exercise.source()));
      }
    }
    assertThat(named)
        .hasSizeGreaterThan(5)
        .allSatisfy(file -> assertThat(home.resolve(file)).exists());
    try (Stream<Path> nodes = Files.list(home.resolve("docs/nodes"))) {
      assertThat(nodes).isNotEmpty().allMatch(Files::isExecutable);
    }
  }

  /** Runs each command once, and makes each project before its first use. */
  @ParameterizedTest
  @FieldSource("CHAPTERS")
  void a_chapters_copies_first_commands_and_experiments_print_no_error(String chapter)
      throws Exception {
    String page = page(chapter);
    List<String> first =
        found(BLOCK, page).stream()
            .limit(2)
            .flatMap(block -> found(COMMAND, block).stream())
            .toList();
    assertThat(first).isNotEmpty();
    for (String command :
        Stream.of(copyCommands(page), first, experiments(page))
            .flatMap(List::stream)
            .map(ManualIT::plain)
            .distinct()
            .toList()) {
      run(command);
    }
  }

  @Test
  void the_chapters_have_copies_and_experiments() throws IOException {
    StringBuilder all = new StringBuilder();
    for (String chapter : CHAPTERS) {
      all.append(page(chapter));
    }
    assertThat(copyCommands(all.toString())).hasSize(13);
    assertThat(experiments(all.toString())).hasSize(10);
  }

  @Test
  void the_package_has_the_test_that_readers_copy_into_a_project() {
    assertThat(home.resolve("docs/experiments/RetryStormTest.java")).isNotEmptyFile();
  }

  @Test
  void the_command_finds_the_contents_and_a_chapter_by_its_number() throws Exception {
    run("export BROWSER=true; { glomers manual; glomers manual 5; } >opened");
    assertThat(Files.readAllLines(home.resolve("opened")))
        .extracting(path -> Path.of(path).getFileName().toString())
        .containsExactly("contents.html", "part-3c.html");
  }

  private static String page(String chapter) throws IOException {
    return Files.readString(home.resolve("manual").resolve(chapter + ".html"));
  }

  /** Returns the commands of a page that name a file of the experiments. */
  private static List<String> experiments(String page) {
    return found(BLOCK, page).stream()
        .flatMap(block -> found(COMMAND, block).stream())
        .filter(command -> command.contains("docs/experiments/"))
        .toList();
  }

  /** Returns the commands with which a page copies one of our programs. */
  private static List<String> copyCommands(String page) {
    return found(COPY, plain(page));
  }

  private static String plain(String html) {
    return html.replaceAll("</?span[^>]*>", "");
  }

  private static void run(String html) throws Exception {
    bash(home, "JAVA_HOME=$PWD/../jdk PATH=$PWD/bin:$PATH; export JAVA_HOME; " + text(html));
  }

  private static boolean exists(Path page, String link) throws IOException {
    String[] parts = link.split("#", 2);
    Path file = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
    return Files.isRegularFile(file)
        && (parts.length == 1 || Files.readString(file).contains(" id=\"" + parts[1] + "\""));
  }

  private static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.walk(home.resolve("manual"))) {
      return files.filter(file -> file.toString().endsWith(".html")).toList();
    }
  }

  private static List<String> found(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }

  private static String text(String html) {
    return html.replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&quot;", "\"")
        .replace("&amp;", "&");
  }

  /** Runs a command, which must write nothing to STDERR. */
  private static void bash(Path place, String command) throws Exception {
    Path out = Files.createTempFile(directory, "out", ".txt");
    Process process =
        new ProcessBuilder("bash", "-c", command)
            .directory(place.toFile())
            .redirectOutput(out.toFile())
            .start();
    process.getOutputStream().close();
    String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    assertThat(errors).as(command).isEmpty();
  }

  static Path only(Path place, String name) throws IOException {
    try (Stream<Path> files = Files.list(place)) {
      return files
          .filter(file -> file.getFileName().toString().matches(name))
          .findFirst()
          .orElseThrow();
    }
  }
}
