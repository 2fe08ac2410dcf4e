package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.LearnerProgram;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A page says that a node has a value, and since when, only if the records show it. */
@Tag("slow")
class EvidenceTest {
  private static final String ONE_VALUE =
      "{\"node-count\":2,\"operations\":[{\"at\":\"0s\",\"node\":\"n0\",\"broadcast\":7}";

  @TempDir private Path directory;

  @Test
  void a_final_read_outweighs_a_delivered_message() throws Exception {
    LearnerProgram.IGNORES_GOSSIP.writeTo(directory);

    try (Browser page = open("simulate mine --challenge 3b --seed 1")) {
      assertThat(page.texts("#knowledge .lacking")).hasSize(5);
      assertThat(page.count("#diagram line.had")).isEqualTo(1);
      assertThat(page.texts(".frontier .lacked th").get(0).split(", ", -1)).hasSize(4);
      assertThat(page.texts(".frontier .lacked td")).startsWith("unknown (not in any read)");
      assertThat(page.texts(".panel").get(0)).doesNotContain("Nobody sent");
      assertThat(page.complaints()).isEmpty();
    }
    try (Browser page = open("compare mine 3b --challenge 3b --seed 1")) {
      assertThat(page.texts("#parting li").get(0))
          .contains(
              "In \"mine\", the value is missing from n0, n1, n2 and n4 at the end. In \"3b\", all"
                  + " nodes have the value at 0.340 s");
      assertThat(page.texts("[data-cost=all]")).containsExactly("for ever", "0");
    }
  }

  @Test
  void an_aborted_run_has_no_latency() throws Exception {
    LearnerProgram.STORMS_LATER.writeTo(directory);

    try (Browser page = open("compare mine 3b --challenge 3b --seed 1")) {
      assertThat(page.texts("[data-cost=all]")).containsExactly("-", "0");
    }
    try (Browser page = open("simulate mine --challenge 3b --seed 1")) {
      assertThat(page.count("#stable-latency")).isZero();

      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void a_node_that_forgets_has_a_value_until_the_last_read_that_shows_it() throws Exception {
    LearnerProgram.FORGETS_ON_N1.writeTo(directory);
    String read = ",{\"at\":\"1s\",\"node\":\"n1\",\"read\":true}]}";

    try (Browser page = open("simulate mine --scenario " + ONE_VALUE + read)) {
      assertThat(page.texts(".frontier .lacked td"))
          .contains("0.000 s (sent by n0), but no read after 1.000 s showed the value");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void a_value_that_a_crash_erased_is_missing_and_not_stale() throws Exception {
    String crash =
        "],\"faults\":[{\"fault\":\"crash\",\"from\":\"1s\",\"to\":\"2s\",\"nodes\":[\"n1\"]}]}";

    try (Browser page = open("simulate 3c --scenario " + ONE_VALUE + crash)) {
      assertThat(page.texts("#diagram h3")).contains("Why is value 7 missing?");
      assertThat(page.texts("#figures dd"))
          .anyMatch(it -> it.startsWith("would have passed this run"));
    }
  }

  @Test
  void operations_that_failed_have_dots_in_the_chart() throws Exception {
    try (Browser page = open("simulate crash-disk --seed 1")) {
      page.see("operation-latency");
      assertThat(page.one("#operation-latency path.failed-read").getDomAttribute("d")).isNotEmpty();
      assertThat(page.one("#operation-latency path.failed-broadcast").getDomAttribute("d"))
          .isNotEmpty();
    }
  }

  @Test
  void nodes_that_nobody_reads_are_not_said_to_have_a_value() throws Exception {
    try (Browser page = open("simulate 3b --concurrency 2 --seed 1")) {
      assertThat(page.texts(".sentence").get(0)).startsWith("The last successful read has");
    }
    try (Browser page = open("compare 3b 3c-origin --concurrency 3")) {
      assertThat(page.texts("#parting li").get(0)).contains("there is no final read for n3 and n4");
    }
  }

  @Test
  void beyond_its_messages_a_page_gives_no_time() throws Exception {

    try (Browser page = open("simulate 3c --node-count 25 --nemesis none --seed 1")) {
      page.select("pick-value", 96);
      assertThat(page.texts(".frontier tbody tr"))
          .filteredOn(row -> row.contains("an unknown time"))
          .flatMap(row -> List.of(row.split(", ", -1)))
          .hasSize(24);
      assertThat(page.texts("#knowledge .note").get(0)).contains("later arrival times are unknown");
    }
  }

  private Browser open(String command) throws Exception {
    return Browser.open(Report.pageOf(directory, command));
  }
}
