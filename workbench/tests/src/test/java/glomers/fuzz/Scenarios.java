package glomers.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.scenario.file.MalformedScenarioException;
import glomers.workbench.scenario.file.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Scenario files. */
public final class Scenarios {
  private static final List<List<String>> VALID =
      Generator.tokens(
          """
          {
            "about": "The smallest way to lose a value.",
            "program": "relay",
            "args": ["--relay", "origin"],
            "nodes": ["n0", "n1", "x"],
            "operations": [
              {"at": "0 s", "node": "n0", "broadcast": 0},
              {"at": "0.1 s", "node": "n1", "read": true}
            ],
            "faults": [
              {"fault": "partition", "from": "0 s", "to": "20.5 ms", "cut": ["n0 <-> n1", "x -> n0"]},
              {"fault": "pause", "from": "0 s", "to": "0.05 s", "nodes": ["n0"]},
              {"fault": "loss", "from": "0 s", "to": "20 ms", "percent": 7, "seed": -3}
            ]
          }
          """,
          """
          {"challenge": "3d", "node-count": 3, "rate": 2.5, "time-limit": "7 s",
           "concurrency": "2n", "latency": "30 ms", "latency-dist": "uniform",
           "topology": "line", "nemesis": ["loss", "pause"], "nemesis-interval": "2 s",
           "availability": 0.5, "repeat-values": true, "strict": true, "seed": 11}
          """);

  private final Path file = Files.createTempFile("scenario", ".json");

  Scenarios() throws IOException {
    file.toFile().deleteOnExit();
  }

  /** A file is a scenario that can be written and read again, or refused with the reason. */
  boolean areReadOrRefused(Generator generator) throws Exception {
    Files.deleteIfExists(file); // some file systems are slow to write a file again
    Files.write(file, generator.bytes(VALID));
    ScenarioFile scenario;
    try {
      scenario = ScenarioFile.read(file);
    } catch (MalformedScenarioException e) {
      assertThat(e.getMessage()).startsWith(file.toString());
      Property.checkReason(e.getMessage());
      return false;
    }
    Files.delete(file);
    scenario.write(file);
    assertThat(ScenarioFile.read(file)).isEqualTo(scenario);
    return true;
  }
}
