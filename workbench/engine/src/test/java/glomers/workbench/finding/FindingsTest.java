package glomers.workbench.finding;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.FindingKind.Trait;
import java.util.List;
import org.junit.jupiter.api.Test;

class FindingsTest {
  private final Findings findings = new Findings();

  @Test
  void for_each_kind_and_node_the_first_finding_is_kept_and_the_others_are_counted() {
    findings.add("n0", FindingKind.ODD_LINE, "first");
    findings.add("n0", FindingKind.ODD_LINE, "second");
    findings.add("n1", FindingKind.ODD_LINE, "third");
    findings.add("n0", FindingKind.ODD_LINE, "fourth");
    assertThat(findings.list())
        .extracting(Finding::message)
        .containsExactly("first (3 occurrences)", "third");
  }

  @Test
  void a_program_that_invents_node_names_does_not_fill_the_memory() {
    for (int i = 0; i < Findings.MOST_KEPT + 7; i++) {
      findings.add("x" + i, FindingKind.ODD_LINE, "text");
    }
    List<Finding> list = findings.list();
    assertThat(list).hasSize(Findings.MOST_KEPT + 1);
    assertThat(list.get(Findings.MOST_KEPT).message()).isEqualTo("this list omits 7 more findings");
  }

  @Test
  void a_message_that_quotes_a_node_is_truncated_and_printable() {
    findings.add("n0", FindingKind.ODD_LINE, "\u001b[2J" + "x".repeat(100_000));
    assertThat(findings.list().get(0).message())
        .startsWith("\\x1b[2Jxxx")
        .endsWith("...")
        .hasSizeLessThan(5000);
  }

  @Test
  void a_kind_that_speaks_against_a_program_says_what_was_due() {
    assertThat(FindingKind.values())
        .allSatisfy(kind ->
            assertThat(kind.due().isEmpty())
                .as(kind.toString())
                .isEqualTo(
                    kind.has(Trait.NOTE) || kind.has(Trait.UNKNOWN) || kind.has(Trait.STRICT)));
  }
}
