package glomers.workbench.learn.steps;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.learn.Subjects;
import glomers.workbench.program.Source;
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
}
