package glomers.workbench.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.gallery.MistakenNode;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.file.ScenarioFile;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunDataTest {
  @Test
  void a_link_that_is_cut_one_way_has_its_sender_first() throws Exception {
    String scenario =
        """
        {"node-count": 2, "time-limit": "1 s", "seed": 1,
         "faults": [{"fault": "partition", "from": "0 s", "to": "1 s", "cut": ["n1 -> n0"]}]}
        """;
    Outcome outcome =
        Simulation.run(
            ScenarioFile.parse("test", scenario).scenario(), () -> new MistakenNode("none"));

    assertThat(HtmlPage.json(RunData.timeline(outcome, List.of()))).contains("\"links\":[[1,0]]");
  }
}
