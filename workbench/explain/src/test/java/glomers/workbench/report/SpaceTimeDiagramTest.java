package glomers.workbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.journal.Transmission;
import glomers.workbench.run.Recordings;
import glomers.workbench.run.RelayNode;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Link;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.scenario.file.ScenarioFile;
import glomers.workbench.values.Possession.Holding;
import glomers.workbench.values.Recording;
import glomers.workbench.values.ValueSpread;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpaceTimeDiagramTest {
  @TempDir private Path directory;

  @Test
  void a_value_that_was_cut_off_is_drawn_with_a_cross_for_each_lost_message_and_a_band()
      throws Exception {
    String svg = draw(lostBehindCut());
    List<String> messages =
        Files.readAllLines(directory.resolve("messages.jsonl")).stream()
            .filter(line -> line.matches(".*\"src\":\"n\\d\",\"dest\":\"n\\d\".*\"broadcast\".*"))
            .toList();
    long lost = messages.stream().filter(line -> line.contains("\"lost\"")).count();
    assertThat(lost).isPositive();
    assertThat(count(svg, "class=\"lost\"")).isEqualTo(lost);
    assertThat(count(svg, "class=\"cross\"")).isEqualTo(lost);
    assertThat(count(svg, "class=\"sent\"")).isEqualTo(messages.size() - lost).isPositive();
    assertThat(count(svg, "class=\"band\"")).isEqualTo(1);
    assertThat(count(svg, "class=\"lane\"")).as("a lane for each node").isEqualTo(3);
    assertThat(count(svg, "class=\"has\"")).as("nodes that have the value").isEqualTo(2);
    assertThat(svg).contains("partition 1: n0 -&gt; n2, n1 -&gt; n2").contains("read lacks it");
  }

  @Test
  void the_thick_line_of_a_node_ends_at_the_crash_that_took_the_value() throws Exception {
    Fault crash = Fault.stop(CrashKind.CRASH, List.of("n0"), 0);
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3B)
            .nodes(2)
            .schedule(
                Schedule.of(
                    List.of(ScheduledOperation.broadcast(0, "n1", 7)),
                    List.of(new ScheduledFault(Scenario.seconds(1), Scenario.seconds(2), crash))))
            .build();
    String svg = draw(scenario);
    assertThat(svg).contains("n0 crashed (crash 1)", "n0 restarted");
    List<String> ends =
        Pattern.compile("class=\"(?:has|lane)\".* y2=\"(\\d+)\"")
            .matcher(svg)
            .results()
            .map(line -> line.group(1))
            .toList();
    assertThat(ends).as("of n0's line, its thick line, and n1's").hasSize(4);
    assertThat(Integer.parseInt(ends.get(1))).isLessThan(Integer.parseInt(ends.get(0)));
    assertThat(ends.get(3)).isEqualTo(ends.get(2)).isEqualTo(ends.get(0));
  }

  @Test
  void a_crash_that_ends_when_it_begins_has_no_band_of_negative_height() throws Exception {
    long at = Scenario.millis(100);
    Fault crash = Fault.stop(CrashKind.CRASH, List.of("n0"), 1);
    Schedule schedule =
        Schedule.of(
            List.of(ScheduledOperation.broadcast(at, "n0", 7)),
            List.of(new ScheduledFault(0, at, crash)));
    assertThat(draw(ScenarioBuilder.of(Challenge.C3B).nodes(2).schedule(schedule).build()))
        .contains("class=\"band\"")
        .doesNotContain("height=\"-");
  }

  @Test
  void the_same_run_gives_the_same_bytes_which_are_xml_and_refer_to_nothing() throws Exception {
    String svg = draw(lostBehindCut());
    assertThat(draw(lostBehindCut())).isEqualTo(svg);
    DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)));
    assertThat(svg.replace("http://www.w3.org/2000/svg", "")).doesNotContain("http", "script");
  }

  @Test
  void what_programs_and_nodes_are_called_is_text_and_no_markup() {
    ValueSpread spread =
        new ValueSpread(
            1,
            List.of("<n0>", "n\"1"),
            Map.of("<n0>", List.of(new Holding(5, 8))),
            List.of(),
            List.of(new Transmission(1, "<n0>", "n\"1", "x", 5, 9, Optional.empty())),
            List.of(),
            0,
            0,
            OptionalLong.empty(),
            List.of());
    assertThat(SpaceTimeDiagram.of(spread, "a <script> & \"more\""))
        .contains("&lt;n0&gt;", "n&quot;1", "a &lt;script&gt; &amp; &quot;more&quot;")
        .doesNotContain("<script", "<n0>");
  }

  @Test
  void of_many_messages_only_some_are_drawn_and_how_many_are_not_is_said() {
    List<Transmission> many =
        java.util.stream.LongStream.range(0, 100)
            .mapToObj(i -> new Transmission(i, "n0", "n1", "x", i, i + 1, Optional.empty()))
            .toList();
    ValueSpread spread =
        new ValueSpread(
            1,
            List.of("n0", "n1"),
            Map.of(),
            List.of(),
            many,
            List.of(),
            7,
            3,
            OptionalLong.of(500),
            List.of());
    String svg = SpaceTimeDiagram.of(spread, "many");
    assertThat(count(svg, "class=\"sent\"")).isEqualTo(40);
    assertThat(svg)
        .contains("40 messages with the value are drawn")
        .contains("7 undelivered messages are omitted")
        .contains("63 later messages are omitted")
        .contains("only the first 500 messages of the run were examined");
  }

  @Test
  void a_run_without_a_broadcast_has_no_picture() throws Exception {
    Scenario scenario = ScenarioBuilder.of(Challenge.C3B).seconds(0).build();
    Path file = directory.resolve("none.svg");
    Recording run = Recordings.simulate(scenario, RelayNode::new, directory);
    assertThat(Pictures.write(run, Optional.empty(), "none", file)).isFalse();
    assertThat(file).doesNotExist();
  }

  @Test
  void one_message_that_is_left_out_is_named_in_the_singular() {
    ValueSpread spread =
        new ValueSpread(
            1,
            List.of("n0"),
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            1,
            1,
            OptionalLong.empty(),
            List.of());
    assertThat(SpaceTimeDiagram.of(spread, "few"))
        .contains("1 undelivered message is omitted; 1 later message" + " is omitted.");
  }

  @Test
  void faults_and_a_broadcast_at_the_same_time_have_a_line_each() throws Exception {
    String svg =
        draw(
            ScenarioFile.parse(
                    "test",
                    """
                    {"node-count": 3, "operations": [{"at": "0 s", "node": "n0", "broadcast": 7}],
                     "faults": [{"fault": "partition", "from": "0 s", "to": "1 s", "cut": ["n0 -> n1"]},
                                {"fault": "slow", "from": "0 s", "to": "1 s"}]}
                    """)
                .scenario());
    List<Integer> lines =
        Pattern.compile("y=\"(\\d+)\">(partition|slow|broadcast)")
            .matcher(svg)
            .results()
            .map(label -> Integer.valueOf(label.group(1)))
            .sorted()
            .toList();
    assertThat(lines).hasSize(3);
    assertThat(List.of(lines.get(1) - lines.get(0), lines.get(2) - lines.get(1)))
        .allMatch(gap -> gap >= 16);
  }

  private String draw(Scenario scenario) throws Exception {
    Recording run = Recordings.simulate(scenario, RelayNode::new, directory);
    Path file = directory.resolve("messages.svg");
    assertThat(Pictures.write(run, Optional.empty(), "a test", file)).isTrue();
    return Files.readString(file);
  }

  private static Scenario lostBehindCut() {
    Fault cut = Fault.cut(FaultKind.PARTITION, List.of(new Link("n0", "n2"), new Link("n1", "n2")));
    return ScenarioBuilder.of(Challenge.C3B)
        .nodes(3)
        .seconds(2)
        .schedule(
            Schedule.of(
                List.of(ScheduledOperation.broadcast(Scenario.seconds(0.5), "n0", 7)),
                List.of(new ScheduledFault(0, Scenario.seconds(1), cut))))
        .build();
  }

  private static long count(String text, String part) {
    return Pattern.compile(Pattern.quote(part)).matcher(text).results().count();
  }
}
