package glomers.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every listing on the pages is code of the workbook. */
class PagesTest {
  static final Path HOME = Path.of("../..").toAbsolutePath().normalize();

  /** Returns the READMEs and the pages in the table of contents, but not a reader's own notes. */
  static List<Path> pages() throws IOException {
    Path contents = HOME.resolve("docs/README.md");
    Stream<Path> listed =
        Pattern.compile("]\\(([^)]+\\.md)\\)")
            .matcher(Files.readString(contents))
            .results()
            .map(link -> contents.resolveSibling(link.group(1)).normalize());
    Stream<Path> readmes =
        Stream.of(
                "",
                "common",
                "docs",
                "part-3a",
                "part-3b",
                "part-3c",
                "workbench",
                "workbench/commands",
                "workbench/engine",
                "workbench/explain",
                "workbench/tutor")
            .map(directory -> HOME.resolve(directory).resolve("README.md"));
    return Stream.concat(listed, readmes).distinct().sorted().toList();
  }

  static List<Page> allPages() throws IOException {
    return Page.all();
  }

  @ParameterizedTest
  @MethodSource("allPages")
  void every_listing_is_a_piece_of_a_source_file_to_the_letter(Page page) throws IOException {
    assertThat(Listings.ofWorkbook().problems(page)).isEmpty();
  }

  @Test
  void the_lessons_have_listings_to_check() throws IOException {
    assertThat(Page.all()).flatExtracting(Listings::of).hasSizeGreaterThan(10);
  }

  @Test
  void each_chapter_on_a_part_lists_all_new_code_that_the_reference_does_not() throws IOException {
    Listings listings = Listings.ofWorkbook();
    Set<String> known = Set.of();
    for (String part : List.of("3a", "3b", "3c")) {
      Page page = Page.named("part-" + part);
      Path program = BrokenPart.source(page.path());
      Set<String> shown = new HashSet<>(known);
      Listings.of(Page.named("test"))
          .forEach(listing -> listing.text().lines().forEach(shown::add));
      assertThat(listings.unlisted(page, HOME.relativize(program).toString(), shown)).isEmpty();
      known = linesOfNext(program, part);
    }
  }

  /** The lines of a part, as the part after it has them if they name the part. */
  private static Set<String> linesOfNext(Path program, String part) throws IOException {
    String next = "3" + (char) (part.charAt(1) + 1);
    return Files.readAllLines(program).stream()
        .map(line -> line.replace("\"" + part, "\"" + next))
        .collect(Collectors.toSet());
  }

  @ParameterizedTest
  @CsvSource({
    "3a, part-3a/README.md",
    "3b, part-3b/README.md",
    "3c, part-3c/README.md",
    "3b, CONTRIBUTING.md"
  })
  void the_command_that_tests_a_part_is_its_chapters(String part, String page) throws IOException {
    assertThat(Page.named("part-" + part).lines())
        .filteredOn(line -> line.startsWith("mvn -pl part-"))
        .singleElement()
        .extracting(command -> command.replaceFirst(" -Dtest=.*", ""))
        .satisfies(command -> assertThat(Page.of(HOME.resolve(page)).text()).contains(command));
  }

  @Test
  void the_first_of_these_chapters_lists_the_main_class() throws IOException {
    Page page = Page.of(HOME.resolve("docs/03-part-3a.md"));
    String main = "part-3a/src/main/java/glomers/part3a/Main.java";
    assertThat(Listings.ofWorkbook().unlisted(page, main, Set.of())).isEmpty();
  }
}
