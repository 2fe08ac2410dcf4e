package glomers.docs;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.part3b.MultiNodeBroadcast;
import glomers.workbench.checker.SetFull;
import glomers.workbench.history.Operation;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.file.ScenarioFile;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Chapter 7's example shows a real run, and its answers are the checker's. */
class FourValuesTest {
  private static final Pattern ANSWER = Pattern.compile(">(stable|stable, but stale|lost)</text>");

  private static Outcome run;
  private static String page;

  @BeforeAll
  static void run_the_example() throws Exception {
    ScenarioFile file =
        ScenarioFile.read(PagesTest.HOME.resolve("docs/experiments/four-values.json"));
    run = Simulation.run(file.scenario(), MultiNodeBroadcast::new);
    page = Page.named("maelstrom").text();
  }

  @Test
  void the_description_of_the_picture_lists_all_requests_in_the_order_in_which_they_began() {
    List<Operation> history = run.history().stream().filter(Operation::byClient).toList();
    StringBuilder rows = new StringBuilder();
    for (Operation begin : history) {
      if (begin.type() == Operation.Type.INVOKE) {
        Operation end =
            history.stream()
                .filter(it -> it.process() == begin.process() && it.index() > begin.index())
                .findFirst()
                .orElseThrow();
        assertThat(end.type()).isEqualTo(Operation.Type.OK);
        rows.append(
            String.format(
                Locale.ROOT,
                "At %.1f s, %s %s. ",
                begin.time() / 1e9,
                run.scenario().nodeOf(begin.process()),
                begin.isBroadcast()
                    ? "acknowledges " + begin.broadcastValue()
                    : "shows " + end.reading().values().toString().replaceAll("[\\[\\]]", "")));
      }
    }
    assertThat(page).contains("![" + rows);
  }

  @Test
  void the_answers_in_the_picture_are_those_of_the_checker() throws Exception {
    String picture = Files.readString(PagesTest.HOME.resolve("docs/pictures/07-last-read.svg"));
    assertThat(ANSWER.matcher(picture).results().map(it -> it.group(1)))
        .containsExactlyElementsOf(
            LongStream.rangeClosed(1, 4).mapToObj(FourValuesTest::answer).toList());
    assertThat(MissingValues.of(run)).containsExactly(3L, 4L);
  }

  private static String answer(long value) {
    SetFull.Result checked = run.workload();
    assertThat(checked.neverRead()).isEmpty();
    return checked.lost().contains(value)
        ? "lost"
        : checked.stale().contains(value) ? "stable, but stale" : "stable";
  }
}
