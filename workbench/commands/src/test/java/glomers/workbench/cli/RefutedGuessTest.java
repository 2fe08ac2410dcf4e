package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A simulation makes no guess that its own records refute. */
class RefutedGuessTest {
  @TempDir private Path directory;

  @Test
  void the_lap_of_a_storm_replaces_the_guess_in_the_whole_output() throws Exception {
    String storm = "node.peers().forEach(peer -> node.send(peer, request.body()));";
    assertThat(simulate(storm, "--node-count", "2")).contains("The usual cause");
    assertThat(simulate(storm, "--node-count", "2", "--shrink"))
        .contains("Each message triggers the next")
        .doesNotContain("The usual cause");
  }

  @Test
  void a_missing_lock_is_not_blamed_although_broadcasts_overlap() throws Exception {
    String overwrites =
        "values.retainAll(List.of(value)); if (true) { node.runLater(java.time.Duration.ofMillis(900),"
            + " () -> node.reply(request, new BroadcastOk())); return; }";
    assertThat(simulate(overwrites, "--node-count", "1", "--concurrency", "10", "--rate", "50"))
        .contains("\n  why ")
        .doesNotContain("without a lock");
  }

  private String simulate(String inBroadcast, String... flags) throws Exception {
    Path mine = Files.createDirectories(directory.resolve("mine"));
    Source.project(mine, Source.program(inBroadcast, ""));
    String command = "simulate mine --seed 1 --time-limit 2 " + String.join(" ", flags);
    return CommandLineRun.of(directory, command.split(" ")).out();
  }
}
