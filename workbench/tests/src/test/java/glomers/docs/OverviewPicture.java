package glomers.docs;

import glomers.common.node.NodeProgram;
import glomers.part3b.MultiNodeBroadcast;
import glomers.part3c.FaultTolerantBroadcast;
import glomers.workbench.report.SpaceTimeDiagram;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Link;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.values.Recording;
import glomers.workbench.values.ValueSpread;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The README's picture: the workbench's diagrams of 3b and 3c in one scenario, side by side. */
final class OverviewPicture {
  static final Path FILE = PagesTest.HOME.resolve("docs/pictures/3b-and-3c.svg");

  private static final int WIDTH = 450;
  private static final long VALUE = 7;

  private static final Scenario SCENARIO =
      ScenarioBuilder.of(Challenge.C3B)
          .nodes(2)
          .seconds(2)
          .latency(100)
          .schedule(
              Schedule.of(
                  List.of(ScheduledOperation.broadcast(Scenario.millis(200), "n0", VALUE)),
                  List.of(
                      new ScheduledFault(
                          0,
                          Scenario.seconds(1),
                          Fault.cut(FaultKind.PARTITION, List.of(new Link("n0", "n1")))))))
          .build();

  private OverviewPicture() {}

  static String draw(Path journal) throws IOException {
    String left = diagram(MultiNodeBroadcast::new, "3b sends it once: the value is lost", journal);
    String right = diagram(FaultTolerantBroadcast::new, "3c retries: the value arrives", journal);
    int height = Math.max(height(left), height(right));
    return """
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %1$s %2$s" width="%1$s" height="%2$s">
    <rect class="paper" width="%1$s" height="%2$s"/>
    %3$s<g transform="translate(%4$s)">
    %5$s</g>
    </svg>
    """
        .formatted(2 * WIDTH, height, left, WIDTH, right);
  }

  private static String diagram(Supplier<NodeProgram> program, String heading, Path journal)
      throws IOException {
    Recording run =
        Recording.of(
            journal, messages -> Simulation.run(SCENARIO, program, List.of(), any -> {}, messages));
    ValueSpread spread = ValueSpread.of(run.outcome(), journal, VALUE).orElseThrow();
    return SpaceTimeDiagram.of(
        spread, heading, "A client gives n0 a value during a partition", WIDTH);
  }

  private static int height(String svg) {
    return Integer.parseInt(
        Pattern.compile(" height=\"(\\d+)")
            .matcher(svg)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1));
  }
}
