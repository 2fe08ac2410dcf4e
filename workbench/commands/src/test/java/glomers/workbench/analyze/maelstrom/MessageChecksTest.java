package glomers.workbench.analyze.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.Findings;
import glomers.workbench.message.Packet;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MessageChecksTest {
  @Test
  void replies_to_replies_without_end_are_a_storm() {
    Findings found = new Findings();
    Scenario scenario = ScenarioBuilder.of(Challenge.C3B).nodes(2).build();
    MessageChecks checks = new MessageChecks(scenario, Long.MAX_VALUE, () -> 0, found);

    for (int id = 1; id < 2100; id++) {
      Map<String, Object> body = Map.of("type", "ack", "msg_id", id, "in_reply_to", id - 1);
      checks.sent(Packet.of("n" + id % 2, "n" + (id + 1) % 2, body), id * 1_000_000L);
    }

    assertThat(found.list())
        .extracting(Finding::message)
        .singleElement()
        .asString()
        .contains("keep replying to each other's replies");
  }
}
