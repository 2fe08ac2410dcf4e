package glomers.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Beside other tests, its JVMs would answer their first requests too late. */
@Isolated
class ValuesInStoreIT {
  @TempDir Path logs;

  @Tag("slow")
  @Test
  void as_processes_its_nodes_share_a_store() throws Exception {
    Files.copy(
        Path.of("../../docs/exercises/src/main/java/glomers/exercises/service/ValuesInStore.java"),
        logs.resolve("ValuesInStore.java"));
    CommandRun run =
        CommandRun.of(
            logs, "test --program . --node-count 3 --time-limit 4 --rate 10 --seed 1".split(" "));
    assertThat(run.status()).as(run.output()).isZero();
  }
}
