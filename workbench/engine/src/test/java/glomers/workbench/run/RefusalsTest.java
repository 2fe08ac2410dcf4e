package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.Verdict;
import glomers.workbench.lines.LineCluster;
import glomers.workbench.lines.LineProgram;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A run that ends when its answer is known. */
class RefusalsTest {
  private static final Pattern REQUEST =
      Pattern.compile(
          "\"src\":\"(?<src>c\\d+)\".*\"type\":\"(?<type>\\w+)\".*\"msg_id\":(?<id>\\d+)");

  @Test
  void it_ends_at_the_first_request_that_no_right_program_refuses() throws Exception {
    EventLoop loop = EventLoop.virtual();
    Outcome outcome =
        run(loop, "{\"type\":\"error\",\"code\":10,\"text\":\"no\",\"in_reply_to\":%s}");
    assertThat(outcome.findings())
        .singleElement()
        .matches(finding -> finding.message().contains("with the error \"not-supported\": no"));
    assertThat(loop.now()).isLessThan(Scenario.seconds(1));
    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
  }

  @Test
  void it_ends_when_an_answer_is_missing() throws Exception {
    EventLoop loop = EventLoop.virtual();
    Outcome outcome = run(loop, "");
    assertThat(outcome.findings())
        .last()
        .extracting(finding -> finding.kind())
        .isEqualTo("no-answer");
    assertThat(loop.now()).isLessThan(Scenario.seconds(7));
  }

  /**
   * Runs a node that answers the first requests.
   *
   * @param reply to all others, with a place for the id; empty if there is none
   */
  private static Outcome run(EventLoop loop, String reply) throws InterruptedException {
    LineProgram node =
        (line, environment) -> {
          Matcher request = REQUEST.matcher(line);
          assertThat(request.find()).as(line).isTrue();
          boolean isFirst = request.group("type").matches("init|topology");
          String body =
              isFirst
                  ? "{\"type\":\"" + request.group("type") + "_ok\",\"in_reply_to\":%s}"
                  : reply;
          if (!body.isEmpty()) {
            environment.write(
                "{\"src\":\"n0\",\"dest\":\"%s\",\"body\":%s}\n"
                    .formatted(request.group("src"), body.formatted(request.group("id"))));
          }
        };
    Scenario scenario = ScenarioBuilder.of(Challenge.C3A).build();
    LineCluster cluster = new LineCluster(loop, scenario.nodeIds(), () -> node);
    TestRun test = TestRuns.of(scenario, loop, cluster);
    test.endWhenFailed();
    return test.run();
  }
}
