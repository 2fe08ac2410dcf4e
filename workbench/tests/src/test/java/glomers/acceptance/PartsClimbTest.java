package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.learn.Climb;
import glomers.workbench.learn.LadderText;
import glomers.workbench.learn.ProgramSubject;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Help.Ansi;

/** The parts climb the ladder of glomers learn as far as they should, and no further. */
@Tag("slow")
class PartsClimbTest {
  @TempDir private Path directory;

  @ParameterizedTest(name = "{0} {1} stops at {3}")
  @CsvSource({
    "3a, '', C3E, peers",
    "3b, '', C3E, partition",
    "3c, --relay flood, C3D, targets-3d",
    "3c, --relay origin, C3E, targets-3e"
  })
  void a_part_climbs_to_its_own_challenge_and_stops_at_the_idea_of_the_next(
      String part, String args, Challenge challenge, String stop) throws Exception {
    Ladder ladder = Ladder.to(challenge);
    List<String> words = args.isEmpty() ? List.of() : List.of(args.split(" "));
    List<StepReport> reports =
        new Climb(ladder, new CounterexampleFiles(directory))
            .run(
                new ProgramSubject(
                    SystemUnderTest.part(part, directory, words),
                    directory,
                    Timeouts.MAELSTROM,
                    List.of()),
                Climb.Listener.NONE);
    StepReport last = reports.get(reports.size() - 1);
    assertThat(last.step().id())
        .as(String.join("\n", new LadderText(ladder, Ansi.OFF).explanation(last)))
        .isEqualTo(stop);
  }
}
