package glomers.workbench.learn;

import glomers.workbench.gallery.Catalogue;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The mistakes that make many processes spin. Beside them, the nodes of other tests would miss
 * their timeouts.
 */
@Tag("slow")
@Isolated
class SpinningProcessesTest {
  static Stream<Catalogue.Row> rows() {
    return Catalogue.SPINNING_PY.rows();
  }

  @ParameterizedTest
  @MethodSource("rows")
  void a_process_that_spins_stops_the_ladder_at_its_step(Catalogue.Row row, @TempDir Path directory)
      throws Exception {
    MistakesTest.assertClimb(row, directory);
  }
}
