package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import glomers.acceptance.Executables;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The two panes with source on the page of a comparison, and where they are on that page. */
@Tag("slow")
class CodePanesTest {
  private static final Path HOME = Path.of("../..").toAbsolutePath().normalize();
  private static final Path SINGLE =
      HOME.resolve("part-3a/src/main/java/glomers/part3a/SingleNodeBroadcast.java");
  private static final Path MULTI =
      HOME.resolve("part-3b/src/main/java/glomers/part3b/MultiNodeBroadcast.java");

  private static final String LEFT = "#code article:first-child ";
  private static final String RIGHT = "#code article:last-child ";
  private static final String MARKS = "#code ins, #code del";

  @TempDir private Path directory;

  @Test
  void our_programs_form_a_split_diff_one_pair_after_the_other() throws Exception {
    try (Browser page = compare("--time-limit", "1")) {
      assertSections(page, "journeys", "code", "costs");
      assertThat(chosen(page)).containsExactly("3a", "3b");
      assertThat(page.texts(RIGHT + "ins .text"))
          .contains("    if (!node.peers().contains(request.src())) {");
      assertThat(page.texts(RIGHT + "ins .sign")).containsOnly("+");
      assertThat(page.texts(LEFT + "del .sign")).containsOnly("−");
      assertThat(page.texts("#code .text")).noneMatch(text -> text.startsWith("import "));
      assertThat(page.one("#show-differences").isDisplayed()).isFalse();
      assertEqualLinesShareRows(page);

      page.one("#show-asides").click();
      assertThat(page.texts(LEFT + ".text")).isEqualTo(Files.readAllLines(SINGLE));
      assertThat(page.texts(RIGHT + ".text")).isEqualTo(Files.readAllLines(MULTI));
      assertThat(page.texts(RIGHT + "div.line .text"))
          .as("another name of the class is no difference")
          .contains("public final class MultiNodeBroadcast implements NodeProgram {");

      page.one("#next-pair").click();
      assertThat(chosen(page)).containsExactly("3b", "3c flood");
      assertEqualLinesShareRows(page);
      assertFits(page);
      page.one("#next-pair").click();
      assertThat(chosen(page)).containsExactly("3a", "3b");

      page.select("pick-left", "3c flood");
      page.select("pick-right", "3c origin");
      assertThat(page.count(MARKS)).isZero();
      assertThat(page.texts(RIGHT + ".difference"))
          .containsExactly(
              "The source matches that of 3c flood. This program runs with --relay" + " origin.");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void a_valid_project_comes_first_beside_ours_and_has_marks_only_on_request() throws Exception {
    String added = "  String note = \"</script><b>" + "x".repeat(300) + "\";";
    String edited =
        Files.readString(MULTI).replace("  private Node node;", "  private Node node;\n" + added);
    project("mine", edited);
    Files.writeString(directory.resolve("mine/Tool.java"), "// why\nclass Tool {}\n");
    try (Browser page = compare("--program", "mine")) {
      assertSections(page, "journeys", "code", "costs");
      assertThat(page.texts("#spread h3")).containsExactly("Challenge 3b, seed by seed");
      assertThat(page.texts(".scoreboard tbody th span"))
          .containsExactly("mine", "3b", "3a", "3c flood", "3c origin");
      assertThat(page.texts(".scoreboard td:nth-of-type(3) .badge"))
          .containsExactly("Invalid", "Invalid", "Invalid", "Valid", "Valid");
      assertThat(page.texts(".scoreboard td:nth-of-type(2) .badge"))
          .containsExactly("Valid", "Valid", "Invalid", "Valid", "Valid");
      assertThat(page.texts(".scoreboard tr:first-child td:has(.note)"))
          .singleElement()
          .asString()
          .matches("Invalid not expected to pass.*");
      assertThat(chosen(page)).containsExactly("mine", "3b");
      assertThat(page.one("#pick-scenario").getDomProperty("value")).isEqualTo("detour");
      assertThat(page.count(MARKS + ", #next-pair, #code b")).isZero();
      assertThat(page.texts(LEFT + ".file .text"))
          .containsExactly("MultiNodeBroadcast.java", "Tool.java");
      assertThat(page.texts(LEFT + ".line")).endsWith("2class Tool {}");
      assertFits(page);

      page.one("#show-differences").click();
      assertThat(page.texts(LEFT + "ins:not(.file) .text")).containsExactly(added, "class Tool {}");
      assertThat(page.texts(LEFT + ".difference"))
          .containsExactly("Compared with 3b: 2 lines of code added, 0 removed.");
      assertEqualLinesShareRows(page);
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void two_equal_projects_get_no_marks() throws Exception {
    project("anna", Files.readString(MULTI));
    project("ben", Files.readString(MULTI));
    try (Browser page = compare("anna", "ben", "3b", "3a", "3c-origin", "--challenge", "3c")) {
      assertSections(page, "journeys", "code", "costs");
      assertThat(page.texts("#pick-value option:checked").get(0))
          .as("the diagram begins with a loss, whatever the order of the columns")
          .contains("missing in anna, ben, 3b, 3a");
      assertThat(page.texts("#code .difference"))
          .contains("The source shown here matches that of anna.");
      page.select("pick-right", "3a");
      page.one("#show-differences").click();
      assertThat(page.count(MARKS)).isPositive();
      page.select("pick-right", "ben");
      assertThat(page.count(MARKS)).isZero();
      assertThat(page.one("#show-differences").isDisplayed()).isTrue();
      assertThat(page.texts(RIGHT + ".difference"))
          .containsExactly("The source shown here matches that of anna.");
      assertThat(page.texts("#pick-left [label=Yours] option")).containsExactly("anna", "ben");
    }
  }

  @Test
  void two_named_projects_open_in_the_panes_and_have_a_diff_in_either_order() throws Exception {
    project("b", Files.readString(MULTI));
    project("c", Files.readString(MULTI) + "class Added {}");
    Files.writeString(directory.resolve("c/pom.xml"), "<challenge>3a</challenge>");
    try (Browser page = compare("b", "c")) {
      assertThat(chosen(page)).containsExactly("b", "c");
      assertThat(page.texts("header .uncounted"))
          .hasSize(2)
          .last()
          .asString()
          .contains("pom.xml is set to challenge 3a", "--challenge 3c");
      assertThat(page.texts(".scoreboard td:has(.note) .badge"))
          .containsExactly("Invalid", "Invalid");
      assertThat(page.count(MARKS + ", optgroup")).isZero();
      page.one("#show-differences").click();
      assertThat(page.texts(RIGHT + "ins .text")).containsExactly("class Added {}");
      page.select("pick-left", "c");
      page.select("pick-right", "b");
      assertThat(page.texts(LEFT + "ins .text")).containsExactly("class Added {}");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void the_panes_open_on_the_first_two_words_and_a_cell_names_what_strict_would_fail()
      throws Exception {
    project(
        "mine",
        Files.readString(MULTI)
            .replace(
                "Set<Long> values = new LinkedHashSet",
                "List<Long> values = new java.util.ArrayList"));
    try (Browser page = compare("3c", "mine", "3c-batch", "--node-count", "2", "--repeat-values")) {
      assertThat(page.texts(".scoreboard tbody th span"))
          .containsExactly("3c flood", "3c origin", "mine", "3c-batch");
      assertThat(page.texts(".scoreboard td :is(.badge, .strict)"))
          .containsExactly("Valid", "Valid", "Valid", "duplicate-in-read", "Valid");
      assertThat(chosen(page)).containsExactly("3c flood", "mine");
      page.select("pick-left", "3c-batch");
      assertThat(page.texts("#code .hint"))
          .containsExactly(
              "ours batch: BatchBroadcast.java", "yours mine: MultiNodeBroadcast.java");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void the_diagram_begins_with_a_scenario_that_makes_a_project_invalid() throws Exception {
    project("mute", Files.readString(MULTI).replace("if (!node.peers()", "if (node.peers()"));
    try (Browser page = compare("--program", "mute")) {
      assertThat(page.one("#pick-scenario").getDomProperty("value")).isEqualTo("3b");
    }
  }

  @Test
  void listings_that_are_cut_are_not_called_the_same() throws Exception {
    String beginning = Files.readString(MULTI) + "\n".repeat(1500);
    project("anna", beginning + "class Anna {}");
    project("ben", beginning + "class Ben {}");
    try (Browser page = compare("--program", "anna", "--program", "ben", "--challenge", "3a")) {
      page.select("pick-right", "ben");
      assertThat(page.texts(RIGHT + ".file .text"))
          .singleElement()
          .asString()
          .endsWith(" more lines");
      assertThat(page.texts("#code .difference")).containsOnly("");
    }
  }

  @Test
  void a_script_has_no_diff_and_a_shell_script_no_code() throws Exception {
    String start = "#!/bin/sh\nexec '" + HOME.resolve("part-3a/node") + "'\n";
    Executables.make(Files.writeString(directory.resolve("wrapper"), start));
    Executables.make(
        Files.writeString(directory.resolve("script"), "#!/usr/bin/env false\nexit(1)\n"));
    try (Browser page =
        compare(
            "--bin", "script", "--bin", "wrapper", "--challenge", "3a", "--time-limit", "0.5")) {
      page.select("pick-left", "script");
      assertThat(page.texts(LEFT + ".text")).contains("exit(1)");
      assertThat(page.one("#show-differences").isDisplayed()).isFalse();
      page.select("pick-left", "wrapper");
      assertThat(page.texts("#code .difference"))
          .first()
          .isEqualTo(
              "This program is a shell script, which may start any other program, so no code is shown.");
      assertThat(page.count(LEFT + ".line")).isZero();
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void a_pane_says_that_a_file_is_newer_than_its_binary() throws Exception {
    Path source = Files.writeString(directory.resolve("main.rs"), "fn main() {}\n");
    Path binary = Files.copy(Path.of("/usr/bin/true"), directory.resolve("tiny"));
    Executables.make(binary);
    Files.setLastModifiedTime(binary, FileTime.fromMillis(0));
    Files.writeString(
        directory.resolve("tiny.d"), "tiny: " + source.toString().replace(" ", "\\ "));
    try (Browser page = compare("./tiny", "3a", "--challenge", "3a", "--time-limit", "0.5")) {
      assertThat(page.texts(LEFT + ".text")).containsExactly("fn main() {}");
      assertThat(page.texts("#code .difference"))
          .containsExactly(
              "The binary is older than main.rs, so this may not be the code that ran.", "");
    }
  }

  /**
   * The sections below the verdicts and the seeds are in this order, and the first screen links to
   * each.
   */
  private static void assertSections(Browser page, String... ids) {
    assertThat(page.all("#scoreboard ~ section"))
        .extracting(section -> section.getDomAttribute("id"))
        .containsExactly(ids);
    assertThat(page.all("header nav a + a"))
        .extracting(link -> link.getDomAttribute("href").substring(1))
        .containsExactly(ids);
  }

  private static void assertEqualLinesShareRows(Browser page) {
    String places =
        """
        return [...document.querySelectorAll(arguments[0] + "div.line .text")].map((text) =>
            text.getBoundingClientRect().top + text.textContent.replace(/\\w+Broadcast/g, ""));
        """;
    List<?> left = (List<?>) page.run(places, LEFT);
    assertThat(left).hasSizeGreaterThan(20).isEqualTo(page.run(places, RIGHT));
  }

  /** No text is cut off or leaves the window, whether the panes are side by side or not. */
  private static void assertFits(Browser page) {
    for (int width : List.of(700, 1280)) {
      page.size(width, 1000);
      assertThat(
              page.run(
                  """
                  return [...document.querySelectorAll("html, #code .listing, #code .text")]
                      .filter((element) => element.scrollWidth > element.clientWidth).length;
                  """))
          .as("elements that are too wide at " + width)
          .isEqualTo(0L);
    }
    assertThat(page.one(RIGHT).getRect().getY()).isEqualTo(page.one(LEFT).getRect().getY());
  }

  private static List<String> chosen(Browser page) {
    return page.texts("#code option:checked");
  }

  /** Makes a project for challenge 3b. */
  private void project(String name, String source) throws Exception {
    Path project = Files.createDirectory(directory.resolve(name));
    Files.writeString(project.resolve("MultiNodeBroadcast.java"), source);
    Files.writeString(project.resolve("pom.xml"), "<challenge>3b</challenge>");
  }

  private Browser compare(String... arguments) throws Exception {
    List<String> words = new ArrayList<>(List.of("compare"));
    words.addAll(List.of(arguments));
    CommandRun run = CommandRun.of(directory, words.toArray(String[]::new));
    Path page = directory.resolve("store/comparison/latest/comparison.html");
    assertThat(page).as(run.output()).exists();
    return Browser.open(page);
  }
}
