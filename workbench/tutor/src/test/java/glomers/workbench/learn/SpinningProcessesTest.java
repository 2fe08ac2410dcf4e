package glomers.workbench.learn;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The mistakes of {@link MistakesTest} that make many processes spin. Beside them, the nodes of
 * other tests would miss their timeouts.
 */
@Tag("slow")
@Isolated
class SpinningProcessesTest {
  @ParameterizedTest(name = "a process that {0} stops at {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          loops for ever        | stores | answered
          sends without a pause | storm  | Wait between retries
          """)
  void a_process_that_spins_stops_the_ladder_at_its_step(
      String mistake, String step, String words, @TempDir Path directory) throws Exception {
    MistakesTest.assertProcessStops(mistake, step, words, directory);
  }
}
