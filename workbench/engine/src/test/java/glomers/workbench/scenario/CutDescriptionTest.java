package glomers.workbench.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CutDescriptionTest {
  private final List<Link> split =
      Link.between(List.of("n1", "n3", "n11"), List.of("n10", "n2", "n0"));

  @Test
  void a_large_cut_between_two_sides_is_described_by_them() {
    assertThat(describe(split)).isEqualTo("n0 n2 n10 | n1 n3 n11");
  }

  @Test
  void a_cut_that_is_small_or_leaves_a_link_open_is_described_by_its_links() {
    assertThat(describe(split.subList(0, 2))).isEqualTo("n1 -> n10, n10 -> n1");
    assertThat(describe(split.subList(1, split.size()))).endsWith(" and 11 more");
  }

  private static String describe(List<Link> links) {
    return Fault.cut(FaultKind.PARTITION, links).detail();
  }
}
