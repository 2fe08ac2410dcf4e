package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.StepFailure;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.program.Source;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A step judges what the program's process would do, and says so if it could not look. */
class FaithfulClimbTest {
  /** Its initializer throws only if it runs after a broadcast has begun. */
  private static final String PACE =
      "static volatile int peers = 1; static class Pace { static final int MILLIS = 1000 / peers; }";

  @TempDir private Path directory;

  @Tag("slow")
  @Test
  void an_initializer_that_would_not_end_if_it_ran_early_fails_no_step() throws Exception {
    String members =
        "static volatile Node known; static class Late { static int tries; static { while (known == null) { tries = 1; } } }";
    assertThat(climb("known = node; node.log(\"\" + Late.tries);", members))
        .allMatch(StepReport::passed)
        .allMatch(step -> step.remarks().isEmpty());
  }

  @Test
  void an_initializer_throws_the_error_of_the_jvm() throws Exception {
    String broadcast =
        "peers = 0; try { node.log(\"\" + Pace.MILLIS); } catch (RuntimeException e) { node.log(\"no pace\"); }";
    assertThat(failure(climb(broadcast, PACE)).got().text())
        .contains("threw ExceptionInInitializerError");
  }

  @Test
  void a_class_whose_initializer_has_thrown_stays_broken() throws Exception {
    String broadcast =
        "peers = 0; try { node.log(\"\" + Pace.MILLIS); } catch (ExceptionInInitializerError e) { node.log(\"\" + Pace.MILLIS); }";
    assertThat(failure(climb(broadcast, PACE)).got().text()).contains("threw NoClassDefFoundError");
  }

  @Tag("slow")
  @Test
  void a_program_that_asks_for_the_lock_of_its_class_has_its_race_found() throws Exception {
    String members =
        "static final Set<Long> ALL = new HashSet<>(); static synchronized void add(long value) {"
            + " if (!Thread.holdsLock(Mine.class)) { throw new IllegalStateException(); } ALL.add(value); }";
    StepFailure failure =
        failure(climb("add(value); node.log(List.copyOf(ALL).toString());", members));
    assertThat(failure.kind()).isEqualTo(FindingKind.RACE);
    assertThat(failure.got().text()).startsWith("the static field `ALL`");
  }

  /** The race check has peers, which challenge 3a lacks. */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          !node.peers().isEmpty() | IllegalStateException | handler threw IllegalStateException at Mine.java:20
          !node.peers().isEmpty() | InternalError         | threw java.lang.InternalError while handling
          """)
  void a_program_that_throws_only_in_a_check_of_threads_passes_with_one_remark(
      String condition, String thrown, String words) throws Exception {
    List<StepReport> reports =
        climb("if (%s) { throw new %s(); }".formatted(condition, thrown), "");
    assertThat(reports).allMatch(StepReport::passed);
    assertThat(reports)
        .filteredOn(report -> !report.remarks().isEmpty())
        .singleElement()
        .satisfies(report -> assertThat(report.step().id()).isEqualTo("concurrent"))
        .satisfies(report ->
            assertThat(report.remarks())
                .map(Finding::message)
                .singleElement()
                .asString()
                .startsWith("the concurrency checks are incomplete because n")
                .contains(words));
  }

  /** Only the search for an interleaving has such a large value. */
  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"IllegalStateException", "InternalError"})
  void an_exception_on_legal_input_fails_the_step_and_names_the_input(String thrown)
      throws Exception {
    StepFailure failure =
        failure(climb("if (value == 1128) { throw new %s(); }".formatted(thrown), ""));
    assertThat(failure.got().text()).contains(thrown, "The run had 1 node", "broadcast 1128");
  }

  private static StepFailure failure(List<StepReport> reports) {
    return Climbs.failure(reports.getLast());
  }

  private List<StepReport> climb(String broadcast, String members) throws Exception {
    String text =
        Source.program(broadcast, members)
            .replace(
                "List<Long> values = new ArrayList<>()",
                "Set<Long> values = new ConcurrentSkipListSet<>()");
    return Climbs.climb(Ladder.to(Challenge.C3A), Subjects.compiled(directory, text), directory);
  }
}
