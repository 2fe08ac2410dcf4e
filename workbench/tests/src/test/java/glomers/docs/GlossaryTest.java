package glomers.docs;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingKind.Trait;
import glomers.workbench.scenario.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The glossary has an entry for each finding, fault and partition shape. */
class GlossaryTest {
  private static final Path PAGE = PagesTest.HOME.resolve("docs/reference/glossary.md");

  private static final Pattern TERM = Pattern.compile("(?m)^### (.+)$");
  private static final Pattern TABLE_ENTRY = Pattern.compile("(?m)^\\| `([^`]+)` \\| \\S");

  /** An entry, and the word at its end that says what follows from the finding. */
  private static final Pattern FINDING =
      Pattern.compile("(?m)^\\| `([^`]+)` \\| \\S.*?(?:\\. \\*(\\w+)\\*)? \\|$");

  @Test
  void terms_are_in_alphabetical_order() throws IOException {
    List<String> terms =
        TERM.matcher(section("Terms")).results().map(term -> term.group(1)).toList();
    assertThat(terms).hasSizeGreaterThan(40).isSortedAccordingTo(String.CASE_INSENSITIVE_ORDER);
  }

  @Test
  void every_kind_of_finding_has_its_entry_which_says_what_follows() throws IOException {
    Stream<FindingKind> kinds =
        Arrays.stream(FindingKind.values())
            .filter(kind -> !kind.has(Trait.STEP_ONLY))
            .filter(kind -> kind != FindingKind.DUPLICATE_IN_READ); // shares its entry
    assertThat(FINDING.matcher(section("Findings")).results())
        .extracting(entry -> entry.group(1) + ": " + entry.group(2))
        .containsExactlyElementsOf(
            kinds
                .sorted(Comparator.comparing(FindingKind::toString))
                .map(kind -> kind + ": " + whatFollows(kind))
                .distinct()
                .toList());
  }

  private static String whatFollows(FindingKind kind) {
    return kind.has(Trait.ENDS)
        ? "Ends"
        : kind.has(Trait.INVALID) ? "Invalid" : kind.has(Trait.NOTE) ? "Note" : null;
  }

  @Test
  void every_kind_of_fault_has_its_entry() throws IOException {
    assertThat(entries("Faults"))
        .containsExactlyElementsOf(Fault.Kind.all().stream().map(String::valueOf).toList());
  }

  @Test
  void every_shape_of_a_partition_has_its_entry() throws Exception {
    Object[] shapes = Class.forName("glomers.workbench.scenario.PartitionShape").getEnumConstants();
    assertThat(entries("Partition shapes"))
        .containsExactlyElementsOf(Arrays.stream(shapes).map(String::valueOf).toList());
  }

  private static List<String> entries(String heading) throws IOException {
    return TABLE_ENTRY.matcher(section(heading)).results().map(entry -> entry.group(1)).toList();
  }

  private static String section(String heading) throws IOException {
    String page = Files.readString(PAGE);
    int begin = page.indexOf("\n## " + heading + "\n");
    assertThat(begin).as(heading).isNotNegative();
    int end = page.indexOf("\n## ", begin + 1);
    return page.substring(begin, end < 0 ? page.length() : end);
  }
}
