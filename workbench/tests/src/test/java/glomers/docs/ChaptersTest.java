package glomers.docs;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.play.Puzzle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The table of contents lists the chapters, and each chapter leads to the next and previous one.
 */
class ChaptersTest {
  private static final Pattern ENTRY = Pattern.compile("(?m)^(\\d+)\\. \\[([^]]+)]\\(([^)]+)\\): ");

  private static final Pattern MESSAGE = Pattern.compile("`glomers: ([^`]+)`");

  private static final Pattern INSTALL = Pattern.compile("(sdk|brew) install [^`\n]+");

  private static final Pattern PUZZLE = Pattern.compile("--puzzle (\\d+)");

  private record Chapter(int number, String title, String file) {
    String link() {
      return "[" + number + ". " + title + "](" + file + ")";
    }
  }

  @Test
  void every_chapter_has_its_title_and_its_neighbours_in_its_first_lines_and_its_last()
      throws IOException {
    List<Chapter> chapters = chapters();
    assertThat(chapters)
        .extracting(Chapter::number)
        .containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11);
    for (Chapter chapter : chapters) {
      Page page = Page.of(PagesTest.HOME.resolve("docs").resolve(chapter.file));
      List<String> lines = page.lines();
      String neighbours = neighbours(chapters, chapter.number - 1);
      assertThat(lines.get(0))
          .as(page.place(1))
          .isEqualTo("# " + chapter.number + ". " + chapter.title);
      assertThat(lines.get(2)).as(page.place(3)).isEqualTo(neighbours);
      assertThat(lines.get(lines.size() - 1)).as(page.place(lines.size())).isEqualTo(neighbours);
    }
  }

  @Test
  void the_pages_in_docs_are_the_contents_and_the_chapters_with_their_numbers() throws IOException {
    List<String> expected = new ArrayList<>();
    for (Chapter chapter : chapters()) {
      assertThat(chapter.file).startsWith(String.format(Locale.ROOT, "%02d-", chapter.number));
      expected.add("docs/" + chapter.file);
    }
    expected.add("docs/README.md");
    assertThat(Page.all())
        .extracting(Page::name)
        .filteredOn(name -> name.matches("docs/[^/]+"))
        .isEqualTo(expected);
  }

  @Test
  void every_reference_page_links_to_the_contents() throws IOException {
    assertThat(Page.all())
        .filteredOn(page -> page.name().startsWith("docs/reference/"))
        .isNotEmpty()
        .allMatch(page -> page.lines().get(2).equals("[Contents](../README.md)"));
  }

  @Tag("slow") // only for contributors, because a reader may keep notes here
  @ParameterizedTest
  @ValueSource(strings = {"docs", "docs/reference"})
  void every_page_is_in_the_table_of_contents(String directory) throws IOException {
    try (Stream<Path> files = Files.list(PagesTest.HOME.resolve(directory))) {
      assertThat(files.filter(file -> file.toString().endsWith(".md")))
          .isSubsetOf(PagesTest.pages());
    }
  }

  @Test
  void the_messages_in_the_chapter_on_setting_up_are_those_of_the_launcher() throws IOException {
    String launcher =
        Files.readString(PagesTest.HOME.resolve("glomers")).replace("$java", "java")
            + Files.readString(
                PagesTest.HOME.resolve("workbench/commands/src/main/build/build.sh"));
    List<String> messages =
        MESSAGE.matcher(pages().get(0).text()).results().map(message -> message.group(1)).toList();
    assertThat(messages)
        .hasSize(3)
        .allSatisfy(message -> assertThat(launcher).contains("die \"" + message));
  }

  @Test
  void the_readme_and_the_first_chapter_install_the_tools_with_the_same_commands()
      throws IOException {
    List<String> commands = installCommands(pages().get(0));
    assertThat(commands).hasSize(2);
    assertThat(installCommands(Page.of(PagesTest.HOME.resolve("README.md")))).isEqualTo(commands);
  }

  @Test
  void a_chapter_sends_its_reader_to_a_puzzle_whose_ending_leads_back_to_it() throws IOException {
    List<Page> pages = pages();
    List<Integer> puzzles = new ArrayList<>();
    for (Page page : pages) {
      for (MatchResult flag : PUZZLE.matcher(page.text()).results().toList()) {
        int number = Integer.parseInt(flag.group(1));
        assertThat(Puzzle.ALL.get(number - 1).ending().chapter())
            .as(page.place(page.lineAt(flag.start())))
            .isEqualTo(pages.indexOf(page) + 1);
        puzzles.add(number);
      }
    }
    assertThat(puzzles).isNotEmpty();
  }

  private static List<String> installCommands(Page page) {
    return INSTALL.matcher(page.text()).results().map(command -> command.group()).toList();
  }

  /** The chapters in the order in which they are read. */
  static List<Page> pages() throws IOException {
    List<Page> pages = new ArrayList<>();
    for (Chapter chapter : chapters()) {
      pages.add(Page.of(PagesTest.HOME.resolve("docs").resolve(chapter.file)));
    }
    return pages;
  }

  private static List<Chapter> chapters() throws IOException {
    return ENTRY
        .matcher(Page.of(PagesTest.HOME.resolve("docs/README.md")).text())
        .results()
        .map(entry -> new Chapter(Integer.parseInt(entry.group(1)), entry.group(2), entry.group(3)))
        .toList();
  }

  private static String neighbours(List<Chapter> chapters, int index) {
    List<String> links = new ArrayList<>(List.of("[Contents](README.md)"));
    if (index > 0) {
      links.add("previous: " + chapters.get(index - 1).link());
    }
    if (index < chapters.size() - 1) {
      links.add("next: " + chapters.get(index + 1).link());
    }
    return String.join(" · ", links);
  }
}
