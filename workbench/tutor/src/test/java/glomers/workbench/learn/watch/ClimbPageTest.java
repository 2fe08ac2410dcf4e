package glomers.workbench.learn.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.learn.FixedSource;
import glomers.workbench.learn.Source;
import glomers.workbench.learn.Subjects;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClimbPageTest {
  @TempDir private Path directory;

  @Test
  void a_long_climb_shows_how_far_it_is_and_keeps_what_the_climb_before_it_said() throws Exception {
    Source source = new FixedSource(Subjects.mistaken("none"), Optional.empty());
    ClimbPage page =
        new ClimbPage(source, Ladder.to(Challenge.C3A), LearnProgress.in(directory), directory);
    page.showBroken(List.of("mine does not compile"));
    page.showProgress(3);
    assertThat(directory.resolve("data.js"))
        .content(UTF_8)
        .contains("\"broken\":[\"mine does not compile\"]", "\"climbing\":3");
  }
}
