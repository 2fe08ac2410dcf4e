package glomers.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import glomers.acceptance.Executables;
import glomers.workbench.console.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page beside the editor, which stays open while the program is edited. */
@Tag("slow")
class LearnPageTest {
  private static final Path SOLUTION =
      Path.of("../../part-3b/src/main/java/glomers/part3b/MultiNodeBroadcast.java");
  private static final String TOPOLOGY = "node.reply(request, new TopologyOk());";
  private static final String TO_PEERS = "node.send(peer, ";

  @TempDir private Path directory;
  private Path program;

  @BeforeEach
  void makeProject() throws Exception {
    // Without a locale, this JVM can't name a file with an accent.
    String letter = "UTF-8".equals(System.getProperty("sun.jnu.encoding")) ? "é" : "e";
    program = Files.createDirectory(directory.resolve("mon projet " + letter + " #3%20"));
    Files.writeString(program.resolve("pom.xml"), "<challenge>3b</challenge>");
  }

  @Test
  void an_open_page_follows_each_climb_from_failure_to_failure_to_green() throws Exception {
    climb(solution().replace(TOPOLOGY, ""));
    try (Browser page = Browser.open(program.resolve("target/learn/index.html"))) {
      assertThat(page.texts("#climb .badge")).containsExactly("Step 2 fails");
      assertThat(page.texts(".got dd").get(0)).startsWith("n0 did not answer topology");
      page.one(".next-hint summary").click();
      page.run("window.isTheSame = true; document.querySelector('.next-hint').isTheSame = true");

      climb(solution().replace(TOPOLOGY, "// later"));
      until(page, "Attempt 2.");
      assertThat(page.count(".next-hint[open]")).isEqualTo(1);
      assertThat(page.run("return document.querySelector('.next-hint').isTheSame")).isEqualTo(true);

      climb(solution().replace(TO_PEERS, "node.log(peer + "));
      until(page, "Attempt 3.");
      assertThat(page.texts("#climb .badge")).containsExactly("Step 6 fails");
      assertThat(page.texts(".ladder .fails")).containsExactly("sends values to its peers");
      assertThat(page.count("#smallest line.had")).isEqualTo(1);
      assertThat(page.count(".next-hint[open]")).isZero();

      climb(solution().replace(TO_PEERS, "node.sent(peer, "));
      until(page, "Attempt 4.");
      assertThat(page.texts("#compiler h2").get(0)).endsWith("does not compile");
      assertThat(page.texts(".excerpt mark .text")).singleElement().asString().contains("sent(");

      climb(solution());
      until(page, "Attempt 5.");
      assertThat(page.texts("#climb .badge")).containsExactly("All steps pass");
      assertThat(page.texts("#costs tbody th")).containsExactly("yours", "3b");
      assertThat(page.texts("#next code"))
          .isNotEmpty()
          .allMatch(command -> command.contains("glomers "));
      assertThat(page.run("return window.isTheSame")).as("loaded once").isEqualTo(true);
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void after_the_key_n_an_open_page_links_to_the_page_of_the_next_project() throws Exception {
    CommandRun.of(directory, "new", "3a", "my-3a", "--from", "3a");
    CommandRun.of(directory, "learn", "my-3a", "--once");
    List<String> command = CommandRun.command(System.getProperty("java.class.path"), Programs.HOME);
    command.addAll(List.of("learn", "my-3a"));
    Process learn = new ProcessBuilder(command).directory(directory.toFile()).start();
    try (Browser page = Browser.open(directory.resolve("my-3a/target/learn/index.html"))) {
      assertThat(learn.inputReader(UTF_8).lines().anyMatch(it -> it.contains("n next"))).isTrue();
      learn.outputWriter(UTF_8).append("n\n").flush();

      until(page, "You have gone on to my-3b");
      assertThat(page.one(".climbs a").getAttribute("href")).contains("my-3b/target/learn/");
    } finally {
      learn.destroyForcibly().waitFor();
    }
  }

  @Test
  void a_result_looks_outdated_during_the_next_attempt_and_the_page_says_when_learn_stops()
      throws Exception {
    Path file = program.resolve("MultiNodeBroadcast.java");
    climb(solution().replace(TO_PEERS, "node.sent(peer, "));
    List<String> command = CommandRun.command(System.getProperty("java.class.path"), Programs.HOME);
    command.addAll(List.of("learn", program.getFileName().toString(), "--real"));
    Process learn = new ProcessBuilder(command).directory(directory.toFile()).start();
    try (Browser page = Browser.open(program.resolve("target/learn/index.html"))) {
      assertThat(learn.inputReader(UTF_8).lines().anyMatch(it -> it.contains("q quit"))).isTrue();
      until(page, "Attempt 2.");
      assertThat(page.count(".outdated")).isZero();

      Files.writeString(file, solution()); // as processes, this attempt takes many seconds
      until(page, "Attempt 3 is running. The result below is from attempt 2.");

      assertThat(page.texts("#climb .badge")).containsExactly("Testing");
      assertThat(page.count(".outdated #compiler")).isEqualTo(1);

      learn.outputWriter(UTF_8).append("q\n").flush();
      until(page, "\"glomers learn\" has stopped during attempt 3.");

      assertThat(page.texts("#climb .badge")).containsExactly("Stopped");
    } finally {
      learn.destroy();
      learn.waitFor();
    }
  }

  @Test
  void a_mistake_beyond_the_challenge_is_on_the_page_with_its_command() throws Exception {
    climb(solution().replace("values.add(value)", "values.add((long) (int) value)"));
    try (Browser page = Browser.open(program.resolve("target/learn/index.html"))) {
      assertThat(page.texts("#climb .badge")).containsExactly("All steps pass");
      assertThat(page.texts("#beyond").get(0)).contains("32 bits", "remark.json");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void a_skipped_step_and_a_habit_are_on_the_page_of_a_green_climb() throws Exception {
    String flooding =
        solution()
            .replace("values.add(value);\n    }", "isNew = values.add(value);\n    }")
            .replace(
                "synchronized (lock) {\n      isNew",
                "boolean isNew;\n    synchronized (lock) {\n      isNew")
            .replace("!node.peers().contains(request.src())", "isNew");
    climb(flooding, "--skip", "storm");
    try (Browser page = Browser.open(program.resolve("target/learn/index.html"))) {
      assertThat(page.texts("#climb .badge")).containsExactly("All steps pass or are skipped");
      assertThat(page.texts(".ladder .skipped")).containsExactly("avoids message storms");
      assertThat(page.texts(".remarks dd")).filteredOn(it -> it.contains("back to n0")).hasSize(1);
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void the_page_of_the_counterexample_says_what_was_due_and_what_came_and_why_once()
      throws Exception {
    climb(solution().replace(TO_PEERS, "node.log(peer + "));
    try (Browser page = Browser.open(program.resolve("target/learn/index.html"))) {
      String came = page.texts(".got dd").get(0);
      page.one(".all-about a").click();
      assertThat(page.texts("#verdict dt")).containsExactly("expected", "got");
      assertThat(page.texts(".lines dd").get(1)).isEqualTo(came);
      assertThat(page.texts(".facts")).hasSize(1);
      assertThat(page.texts("#page > section > h2"))
          .containsExactly("Space-time diagram", "Inside the program", "Figures");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void names_of_the_program_are_code_and_not_between_backticks() throws Exception {
    climb(
        solution()
            .replace("copy = List.copyOf(values);\n    }", "}\n    copy = List.copyOf(values);"));
    try (Browser page = Browser.open(program.resolve("target/learn/index.html"))) {
      assertThat(page.texts(".got dd code")).contains("values", "broadcast", "read");
      assertThat(page.texts("#page").get(0)).doesNotContain("`");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void the_page_says_how_an_optional_step_goes_beyond_its_challenge() throws Exception {
    climb(
        Files.readString(Programs.HOME.resolve("docs/mistakes/3a-no-lock/BroadcastNode.java"))
            .replace("public final class BroadcastNode", "public final class MultiNodeBroadcast")
            .replace("BroadcastNode::", "MultiNodeBroadcast::"),
        "--challenge",
        "3a");
    try (Browser page = Browser.open(program.resolve("target/learn/index.html"))) {
      assertThat(page.texts("#page").get(0))
          .contains("no lock", "This step goes beyond challenge 3a");
    }
  }

  @Test
  void a_line_of_the_program_that_a_failure_names_is_shown_once_among_its_neighbours()
      throws Exception {
    climb(solution().replace(TOPOLOGY, "throw new IllegalStateException();"));
    try (Browser page = Browser.open(program.resolve("target/learn/index.html"))) {
      String thrown = "throw new IllegalStateException();";
      assertThat(page.texts(".piece > .excerpt mark .text"))
          .singleElement()
          .asString()
          .contains(thrown);
      assertThat(page.count(".piece > .excerpt .line")).isEqualTo(5);
      assertThat(page.texts(".got dd").get(0)).contains("Mul").doesNotContain(thrown);
    }
  }

  @Test
  void the_trace_of_each_node_stands_beside_the_source_with_the_marked_line() throws Exception {
    climb(solution().replace("!node.peers().contains(request.src())", "value < 0"));
    try (Browser page = Browser.open(program.resolve("target/learn/index.html"))) {
      assertThat(page.texts("#inside .listing mark .text"))
          .singleElement()
          .asString()
          .contains("value < 0");
      assertThat(page.count("#inside .events mark")).isEqualTo(1);
      page.one("#inside .effect button").click();
      assertThat(page.texts("#inside .chosen .text").get(0)).contains("values.add(value)");
      assertThat(page.texts("#inside .ran .text"))
          .anyMatch(line -> line.contains("node.reply(request, new BroadcastOk())"))
          .noneMatch(line -> line.contains("node.send("));
      assertThat(page.texts("#inside .event strong")).noneMatch(title -> title.contains("init"));
      page.one("#inside .choice button:last-child").click();
      page.one("#inside .event").click();
      assertThat(page.texts("#inside .ran .text"))
          .anyMatch(line -> line.contains("node.on("))
          .noneMatch(line -> line.contains("values.add(value)"));
      assertThat(page.texts("#inside .event strong"))
          .anyMatch(title -> title.startsWith("n0: "))
          .anyMatch(title -> title.startsWith("n1: "));
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void the_stderr_of_a_process_stands_beside_the_messages_of_the_same_moment() throws Exception {
    Path node = directory.resolve("node");
    Files.writeString(
        node,
        """
        #!/bin/sh
        read -r init
        echo '<b>I leave' >&2
        exit 1
        """);
    Executables.make(node);
    CommandRun.of(directory, "test", "3a", "--bin", node.toString());
    try (Browser page = Browser.open(directory.resolve("store/latest/report.html"))) {
      assertThat(page.texts("#inside .together > div:first-child div"))
          .singleElement()
          .asString()
          .contains("from c0", "init");
      assertThat(page.texts("#inside .together > div:last-child div"))
          .containsExactly("<b>I leave");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void a_storm_is_shown_as_one_lap_whose_conclusion_replaces_the_guess() throws Exception {
    climb(solution().replace("!node.peers().contains(request.src())", "value >= 0"));
    try (Browser page = Browser.open(program.resolve("target/learn/index.html"))) {
      assertThat(page.texts("#inside p"))
          .anyMatch(text -> text.contains("Each message triggers the next"));
      assertThat(page.texts("#inside .event strong"))
          .hasSize(3)
          .noneMatch(title -> title.contains("client"));
      assertThat(page.texts(".got dd").get(0))
          .contains("again and again")
          .doesNotContain("usual cause");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void of_equally_slow_values_the_page_draws_the_one_that_the_text_explains() throws Exception {
    climb(solution(), "--challenge", "3c");
    try (Browser page = Browser.open(program.resolve("target/learn/index.html"))) {
      assertThat(page.texts("#smallest h2")).containsExactly("The failing run");
      page.waitUntil(
          """
          return import("glomers/values").then(({ Values }) =>
            new Values({ value: [1, 2, 3], fate: [1, 1, 1], latency: [9, 9, 4] }, { count: 0 }).telling === 2)
          """);
    }
  }

  private static void until(Browser page, String words) {
    page.waitUntil(
        "return document.querySelector('.climbs').textContent.startsWith('" + words + "')");
  }

  private void climb(String source, String... flags) throws Exception {
    Files.writeString(program.resolve("MultiNodeBroadcast.java"), source);
    List<String> words = new ArrayList<>(List.of("learn", program.getFileName().toString()));
    words.addAll(List.of(flags));
    words.add("--once");
    CommandRun.of(directory, words.toArray(String[]::new));
  }

  /** In another package, since the part itself is on the class path. */
  private static String solution() throws Exception {
    return Files.readString(SOLUTION).replace("package glomers.part3b;", "");
  }
}
