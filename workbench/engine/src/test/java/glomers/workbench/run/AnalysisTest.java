package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.Findings;
import glomers.workbench.message.Packet;
import glomers.workbench.run.storm.Retransmissions;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AnalysisTest {
  @Test
  void an_unanswered_request_without_a_type_is_called_a_message() throws Exception {
    assertThat(notQuiet(true)).contains("n0's message (msg_id 9)");
  }

  @Test
  void endless_requests_may_be_relays_instead_of_retries() throws Exception {
    assertThat(notQuiet(false)).contains("acknowledged", "passes on a value that it already had");
  }

  private static String notQuiet(boolean isUnanswered) throws Exception {
    String line = "{\"src\":\"n0\",\"dest\":\"n1\",\"body\":{\"msg_id\":9}}";
    Packet packet = Packet.parse(line.getBytes(StandardCharsets.UTF_8));
    Retransmissions.Pair pair =
        new Retransmissions.Pair(
            List.of(packet, packet),
            Optional.of(packet).filter(any -> isUnanswered),
            Optional.empty());
    Findings findings = new Findings();
    new Analysis(ScenarioBuilder.of(Challenge.C3C).build(), findings)
        .reportRetransmissions(
            new Recovery.Quiescence(false, false, 0, 10, Optional.of(pair)), node -> false);
    return findings.list().get(0).message();
  }
}
