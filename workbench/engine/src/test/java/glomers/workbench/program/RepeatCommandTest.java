package glomers.workbench.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatCommandTest {
  @Test
  void a_directory_that_has_the_name_of_a_part_is_not_taken_for_the_part() {
    assertThat(climb("3a")).isEqualTo("./glomers learn ./3a --once");
    assertThat(climb("./3a")).isEqualTo("./glomers learn ./3a --once");
    assertThat(climb("sub/3a")).isEqualTo("./glomers learn sub/3a --once");
    assertThat(climb("my 3a")).isEqualTo("./glomers learn 'my 3a' --once");
  }

  private static String climb(String directory) {
    SystemUnderTest.FromSource origin =
        new SystemUnderTest.FromSource(Path.of(directory), List.of(), () -> null);
    return RepeatCommand.ofClimb(SystemUnderTest.fromSource("mine", origin, List.of()), List.of());
  }
}
