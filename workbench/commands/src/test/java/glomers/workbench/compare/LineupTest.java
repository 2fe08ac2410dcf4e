package glomers.workbench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.OurProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineupTest {
  private static final List<ComparedProgram> OURS =
      Stream.of("3a", "3b", "3c")
          .map(name ->
              ComparedProgram.ours(
                  SystemUnderTest.part(name, Path.of("node"), List.of()),
                  OurProgram.named(name.replace("3c", "3c-origin")).orElseThrow(),
                  Map.of()))
          .toList();

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "3b,    3c, mine 3b 3a 3c",
    "'',    3b, mine 3b 3a 3c",
    "'',    '', mine 3c 3a 3b",
    "3d,    3a, mine 3c 3a 3b",
    "crash, 3a, mine 3a 3b 3c",
    "crash, '', mine 3c 3a 3b"
  })
  void beside_the_users_program_is_ours_for_its_challenge_or_the_compared_one_or_3c(
      String written, String compared, String columns) throws Exception {
    ComparedProgram mine = executableInProjectFor(written);
    Lineup lineup =
        new Lineup(
            Stream.concat(OURS.stream(), Stream.of(mine)).toList(),
            List.of(mine),
            List.of(),
            Challenge.of(compared));
    assertThat(lineup.columns())
        .extracting(program -> program.system().label())
        .containsExactly(columns.split(" "));
    assertThat(lineup.reference(mine)).contains(lineup.columns().get(1));
    assertThat(lineup.reference(OURS.get(0))).isEmpty();
    assertThat(lineup.reference(OURS.get(2))).contains(OURS.get(1));
  }

  @Test
  void a_part_with_targets_must_meet_its_own_and_imposes_them_on_no_other_program()
      throws Exception {
    OurProgram row = new OurProgram("3d", Challenge.C3D, "part-3d", List.of(), "");
    ComparedProgram part =
        ComparedProgram.ours(SystemUnderTest.part("3d", Path.of("node"), List.of()), row, Map.of());
    ComparedProgram mine = executableInProjectFor("3c");
    Lineup alone = new Lineup(List.of(part), List.of(), List.of(), Optional.empty());
    Lineup beside = new Lineup(List.of(part, mine), List.of(mine), List.of(), Optional.empty());
    var own = ScenarioBuilder.of(Challenge.C3D).build();
    assertThat(alone.mustMeetTargets(part, own, false)).isTrue();
    assertThat(alone.mustMeetTargets(part, ScenarioBuilder.of(Challenge.C3E).build(), true))
        .isFalse();
    assertThat(beside.mustMeetTargets(part, own, true)).isFalse();
    assertThat(beside.aimsAtTargets()).isFalse();
  }

  @Test
  void an_executable_counts_everywhere_even_if_it_is_in_a_project() throws Exception {
    assertThat(executableInProjectFor("3a").notWrittenFor()).isEmpty();
  }

  @Test
  void of_the_users_programs_only_those_that_were_named_one_after_the_other_have_a_diff() {
    List<ComparedProgram> own =
        Stream.of("a", "b", "c")
            .map(name -> SystemUnderTest.executable(name, directory.resolve(name), List.of()))
            .map(system -> ComparedProgram.own(system, Map.of()))
            .toList();
    List<ComparedProgram> named = List.of(own.get(2), own.get(0), own.get(1));
    Lineup lineup = new Lineup(own, named, List.of(), Optional.empty());
    assertThat(
            own.stream()
                .flatMap(older ->
                    own.stream()
                        .filter(newer -> lineup.hasDiff(older, newer))
                        .map(newer -> older.system().label() + newer.system().label())))
        .containsExactly("ab", "ca");
  }

  @Test
  void the_panes_show_a_single_named_part_after_the_part_before_it() {
    assertThat(new Lineup(OURS, List.of(OURS.get(2)), List.of(), Optional.empty()).panes())
        .isEqualTo(OURS.subList(1, 3));
    assertThat(new Lineup(OURS, List.of(OURS.get(0)), List.of(), Optional.empty()).panes())
        .isEqualTo(OURS.subList(0, 2));
  }

  private ComparedProgram executableInProjectFor(String challenge) throws Exception {
    Files.writeString(directory.resolve("pom.xml"), "<challenge>" + challenge + "</challenge>");
    return ComparedProgram.own(
        SystemUnderTest.executable("mine", directory.resolve("node"), List.of()),
        Map.of("3c", ScenarioBuilder.of(Challenge.C3C).build()));
  }
}
