package glomers.docs;

import static glomers.workbench.golden.GoldenFile.REWRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tables and the chart with which the chapters compare programs are those of real runs. The
 * property that updates the outputs of the pages ({@link OutputsTest}) updates them, too.
 */
@Tag("golden")
class SideBySideTest {

  @Tag("slow")
  @Test
  void the_table_of_lucky_runs_is_that_of_its_runs() throws Exception {
    check("blog", "luck", LuckRun.table(LuckRun.all()));
  }

  @Tag("slow")
  @Test
  void the_chart_of_thirty_runs_and_the_counts_beside_it_are_those_of_the_runs(
      @TempDir Path directory) throws Exception {
    MedianDelays delays = MedianDelays.measure(directory);
    Path file = PagesTest.HOME.resolve("docs/pictures/06-runs.svg");
    if (REWRITE) {
      Files.writeString(file, delays.chart());
    }
    assertThat(PicturesTest.problem(file, Files.readString(file), delays.chart())).isEmpty();
    assertThat(delays.runs()).filteredOn(run -> run.origin() - run.flood() > 50).hasSize(6);
    assertThat(delays.runs()).filteredOn(run -> run.origin() == 0).hasSize(10);
    assertThat(delays.runs()).filteredOn(run -> run.flood() == 0).hasSize(10 + 6);
    assertThat(Page.named("side-by-side").text().replace('\n', ' '))
        .contains("just six runs to zero", "sixteen zeros out of thirty");
    assertThat(delays.runs().get(5).origin()).isEqualTo(delays.runs().get(5).flood());
  }

  @Test
  void the_diffs_are_those_of_the_parts() throws Exception {
    check("diffs", "3a-to-3b", PartDiff.between("3a", "3b"));
    check("diffs", "3b-to-3c", PartDiff.between("3b", "3c"));
  }

  @Test
  void a_change_in_any_line_of_a_table_is_found() throws Exception {
    Page page = Page.named("blog");
    Generated table = new Generated(page, "luck");
    List<String> lines = table.shown().lines().toList();
    int first = page.lines().indexOf(table.opening()) + 2;
    for (int i = 0; i < lines.size(); i++) {
      String right = table.shown().replace(lines.get(i), lines.get(i).replace("|", "!"));
      assertThat(table.problem(right).orElseThrow()).startsWith(page.place(first + i) + ": ");
    }
  }

  private static void check(String page, String name, String right) throws Exception {
    synchronized (Output.class) { // which rewrites the same page
      Generated table = new Generated(Page.named(page), name);
      if (REWRITE) {
        table.rewrite(right);
      } else {
        assertThat(table.problem(right)).isEmpty();
      }
    }
  }
}
