package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.runner.StopSignal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Scripts use these flags and their values. */
class KeptFlagsTest {
  private static final String FLAGS_OF_COMMANDS =
      """
      test simulate compare maelstrom : -w broadcast --node-count 5 --concurrency 2n --rate 10
      test simulate compare maelstrom : --workload broadcast --node a -n b --seed 1 --strict
      test simulate compare maelstrom : --nodes a,b --nodes-file FILE --repeat-values
      test simulate compare maelstrom : --time-limit 20 --latency 100 --availability 1
      test simulate compare maelstrom : --nemesis partition,loss,pause --nemesis-interval 4
      test simulate compare maelstrom : --nemesis one-way,duplicate,reorder,slow --topology line
      test simulate compare : --nemesis crash,blackout
      test simulate compare maelstrom : --nemesis none --latency-dist constant --challenge 3d
      test simulate compare maelstrom : --topology grid --latency-dist uniform --challenge 3a
      test simulate compare maelstrom : --topology total --latency-dist exponential --challenge 3b
      test simulate compare maelstrom : --topology tree --challenge 3c
      test simulate compare maelstrom : --topology tree2 --challenge 3e
      test simulate compare maelstrom : --topology tree3
      test simulate compare maelstrom : --topology tree4
      test simulate compare : --program DIR --scenario FILE
      test simulate compare : --store DIR --no-report --open --json
      test simulate : --brief --log-stderr
      analyze : DIR --store DIR --no-report --open --json --strict
      maelstrom : --program DIR
      test maelstrom : --bin FILE --test-count 2 --log-stderr --log-net-send --log-net-recv
      test simulate learn maelstrom : 3a
      simulate : 3b --seeds 10 --shard 1/2 --shrink --svg FILE --svg-value 1
      simulate : 3c --exhaustive --values 2 --cuts 1 --timers 1 --max-states 9
      simulate : --max-moves 4
      simulate : --program DIR --races --json
      compare : --bin FILE --real
      compare : --seeds 5..9 --shard 0/2
      learn : DIR --challenge 3e --once --repeat 2 --json --real
      learn : --bin FILE --steps
      new : 3a DIR --from DIR
      new : crash DIR
      play : DIR --puzzle 1 --moves end --open
      test simulate learn compare : --challenge crash
      bench : 3a 3b 3c --bin FILE --program DIR --growth --quick --json
      maelstrom : --leave-db-running --logging-json --dry-run
      test : --version
      test : -V
      test : --help
      test : -h
      """;

  @Test
  void every_command_accepts_its_flags() {
    CommandLine glomers = Glomers.commandLine(Path.of(""), List.of(), new StopSignal());
    List<String> refused = new ArrayList<>();
    for (String line : FLAGS_OF_COMMANDS.lines().toList()) {
      String[] parts = line.split(" : ", -1);
      for (String command : parts[0].split(" ", -1)) {
        try {
          glomers.parseArgs((command + " " + parts[1]).split(" ", -1));
        } catch (ParameterException e) {
          refused.add(command + ": " + e.getMessage());
        }
      }
    }
    assertThat(refused)
        .as("scripts rely on it: restore it, and let a better one stand beside it")
        .isEmpty();
  }
}
