package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The explanation and the table beside the diagram. */
@Tag("slow")
class NodeTableTest {
  @Test
  void nodes_that_got_a_value_alike_share_a_row() {
    try (Browser page = Browser.open(Report.of("simulate", "3c", "--seed", "1").page())) {

      assertThat(page.texts(".frontier tbody th")).containsExactly("n0, n2, n4", "n1", "n3");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void nodes_that_are_alike_share_a_row() {
    Report report =
        Report.of("simulate", "3b", "--challenge", "3c", "--node-count", "25", "--seed", "1");
    try (Browser page = Browser.open(report.page())) {
      assertThat(page.count(".frontier tbody tr")).isEqualTo(3);
      assertThat(String.join(", ", page.texts(".frontier tbody th")).split(", ", -1))
          .hasSize(25)
          .doesNotHaveDuplicates();

      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void a_value_that_the_terminal_does_not_explain_has_its_cause_in_the_order_of_events() {
    Report report = Report.of("simulate 3c --challenge crash --seed 903462".split(" "));

    try (Browser page = Browser.open(report.page())) {
      page.select("pick-value", 12);

      assertThat(String.join(" ", page.texts(".panel li")))
          .containsSubsequence(
              "partition 1 stopped all 42", "n3, n4 crashed at 5.130 s", "no node showed it")
          .doesNotContain("even though");
    }
  }

  @Test
  void another_value_than_the_duplicate_has_all_its_nodes_and_a_route_without_a_loop() {
    String mistake =
        Path.of("../../docs/mistakes/3c-duplicate-on-retry").toAbsolutePath().toString();

    try (Browser page =
        Browser.open(Report.of("simulate", mistake, "--challenge", "3c", "--seed", "1").page())) {
      assertThat(page.one("#pick-node").getDomProperty("value")).isEqualTo("2");
      page.select("pick-value", 72);

      assertThat(page.one("#pick-node").getDomProperty("value")).isEmpty();
      assertThat(page.texts(".panel .facts").get(0)).endsWith("n3 got it at 21.301 s, from n1.");
    }
  }
}
