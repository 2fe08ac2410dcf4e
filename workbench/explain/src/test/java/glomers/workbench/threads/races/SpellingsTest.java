package glomers.workbench.threads.races;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The checks of threads judge a design, however it is written. */
class SpellingsTest {
  @TempDir private Path directory;

  static List<Spelling> few() {
    return Spelling.sample(1, 3);
  }

  static List<Spelling> many() {
    return Spelling.sample(2, Integer.getInteger("glomers.spellings", 57));
  }

  @ParameterizedTest
  @MethodSource("few")
  void a_correct_program_passes_and_its_twin_fails(Spelling spelling) throws Exception {
    assertThat(spelling.correct().accusations(directory)).as("%s", spelling).isEmpty();
    Races.Report twin = Races.find(spelling.twin().faithfullyRewritten(directory));
    assertThat(twin.problem()).as("%s", spelling).isEmpty();
    assertThat(twin.races()).as("%s", spelling).anyMatch(race -> race.text().contains("`values`"));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("many")
  void the_same_holds_in_a_larger_sample(Spelling spelling) throws Exception {
    a_correct_program_passes_and_its_twin_fails(spelling);
  }
}
