package glomers.workbench.learn.steps;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.journal.Journal;
import glomers.workbench.learn.Subjects;
import glomers.workbench.program.Source;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CounterexamplesTest {
  @ParameterizedTest
  @CsvSource({"'', true", "values.remove(values.size() - 1);, false"})
  void a_duplicate_without_a_scenario_is_confirmed_by_sending_the_same_values_again(
      String ifKnown, boolean repeats, @TempDir Path directory) throws Exception {
    String broadcast =
        "if (values.indexOf(value) < values.size() - 1) { %s }".formatted(ifKnown)
            + " if (!node.peers().contains(request.src())) { node.send(\"n0\", request.body()); }";
    Subject subject =
        Subjects.simulated("mine", Source.load(directory, Source.program(broadcast, "")));
    StepFailure failure =
        StepFailure.withoutSeed(FindingKind.DUPLICATE_IN_READ, "", new Got(""), List.of(), subject);

    assertThat(
            new Counterexamples(subject, new CounterexampleFiles(directory))
                .repeats(failure, new StepJudge(Set.of(), Map.of())))
        .isEqualTo(repeats);
  }

  @ParameterizedTest
  @CsvSource({
    "'throw new InternalError(\"a\");', true",
    "'throw new InternalError(\"b\");', false",
    "';', false"
  })
  void a_replay_must_have_the_same_finding_and_not_only_its_kind(
      String replayed, boolean repeats, @TempDir Path directory) throws Exception {
    StepJudge judge = new StepJudge(Set.of(), Map.of());
    CounterexampleFiles files = new CounterexampleFiles(directory);
    Subject first = subject("throw new InternalError(\"a\");", directory);
    Outcome run = first.run(ScenarioBuilder.of(Challenge.C3A).seconds(2).build(), Journal.NONE);
    StepFailure failure =
        new Counterexamples(first, files)
            .ofSimulation(run, judge.against(run).orElseThrow(), judge);

    assertThat(new Counterexamples(subject(replayed, directory), files).repeats(failure, judge))
        .isEqualTo(repeats);
  }

  private static Subject subject(String statement, Path directory) throws Exception {
    return Subjects.simulated(
        "mine",
        Source.load(directory, Source.program("if (value >= 0) { " + statement + " }", "")));
  }
}
