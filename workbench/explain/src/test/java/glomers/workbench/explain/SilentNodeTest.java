package glomers.workbench.explain;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.journal.Journal;
import glomers.workbench.scenario.FaultKind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An explanation does not blame a node that could not act, or that nobody heard. */
@Tag("golden")
class SilentNodeTest {
  private static final String VALUE = "{'type':'broadcast','message':7}";

  @TempDir private Path directory;

  @Test
  void a_node_that_maelstrom_stopped_reading_only_later_is_known_not_to_have_sent_a_stale_value()
      throws Exception {
    HandMade run =
        HandMade.nodes(2)
            .broadcast(7, "n0", 100, 110)
            .read("n1", 500)
            .delivered("n0", "n1", 900, 910, VALUE)
            .unreadAfter("n0", 900)
            .end()
            .read("n1", 9000, 7L);

    assertGolden("unread-later", run.why(7, directory));
  }

  @ParameterizedTest
  @CsvSource({"300, true", "50, false"})
  void a_lost_request_is_named_if_the_node_could_have_replied_with_the_value(
      long askedAt, boolean isNamed) throws Exception {
    HandMade run =
        HandMade.nodes(2)
            .fault(FaultKind.PARTITION, "n0 | n1", 0, 800)
            .broadcast(7, "n0", 100, 110)
            .lost("n1", "n0", askedAt, "partition 1", "{'type':'ask'}")
            .read("n1", 500)
            .delivered("n0", "n1", 900, 910, VALUE)
            .end()
            .read("n1", 9000, 7L);

    assertThat(run.why(7, directory))
        .filteredOn(it -> it.contains("type ask), but partition 1 stopped it"))
        .hasSize(isNamed ? 1 : 0);
  }

  @Test
  void a_lost_request_is_also_named_at_an_earlier_hop() throws Exception {
    HandMade run =
        HandMade.nodes(3)
            .fault(FaultKind.PARTITION, "n0 | n1 n2", 0, 800)
            .broadcast(7, "n0", 100, 110)
            .lost("n1", "n0", 300, "partition 1", "{'type':'ask'}")
            .delivered("n1", "n0", 890, 900, "{'type':'ask'}")
            .delivered("n0", "n1", 900, 910, VALUE)
            .read("n2", 1000)
            .delivered("n1", "n2", 1100, 1110, VALUE)
            .end()
            .read("n2", 9000, 7L);

    assertThat(run.why(7, directory))
        .anyMatch(it -> it.startsWith("While n0 had the value, n1 sent n0 a message at 0.300 s"));
  }

  @Test
  void a_node_that_stopped_after_it_got_the_value_still_counts_as_reached() throws Exception {
    assertGolden(
        "stopped-later",
        atRelay().end().unansweredRead("n1", 9000).read("n2", 9001).why(7, directory));
  }

  @Test
  void a_node_had_stopped_if_it_sent_nothing_after_a_peers_message_with_the_value_arrived()
      throws Exception {
    HandMade run =
        HandMade.nodes(3)
            .delivered("n1", "n0", 50, 60, "{'type':'ping'}")
            .broadcast(7, "n0", 100, 110)
            .delivered("n0", "n1", 105, 150, VALUE)
            .end()
            .unansweredRead("n1", 9000)
            .read("n2", 9001);

    assertGolden("stopped-earlier", run.why(7, directory));
  }

  @Test
  void a_node_that_got_the_value_from_a_client_is_only_said_to_have_stopped() throws Exception {
    HandMade run =
        HandMade.nodes(2)
            .broadcast(7, "n0", 100, 110)
            .delivered("n0", "n1", 110, 120, "{'type':'ping'}")
            .end()
            .unansweredRead("n0", 9000)
            .read("n1", 9001);

    assertGolden("origin-stopped", run.why(7, directory));
  }

  @Test
  void a_node_has_not_stopped_if_it_sent_anything_later_or_if_nobody_asked_or_read_it()
      throws Exception {
    HandMade sends =
        atRelay().delivered("n1", "lin-kv", 9500, 9500, "{}").end().unansweredRead("n1", 9000);
    HandMade unread = atRelay().unreadAfter("n1", 200).end().unansweredRead("n1", 9000);

    for (HandMade run : List.of(sends, unread, atRelay().end())) {
      assertThat(String.join(" ", run.read("n2", 9001).why(7, directory)))
          .contains("it to n2")
          .doesNotContain("replying");
    }
  }

  @Test
  void nothing_is_guessed_about_the_tries_of_a_node_that_the_workbench_no_longer_read()
      throws Exception {
    HandMade run =
        HandMade.nodes(3)
            .broadcast(7, "n0", 100, 110)
            .lost("n0", "n1", 105, Journal.UNREAD_OUTPUT, VALUE)
            .lost("n0", "n2", 106, Journal.UNREAD_OUTPUT, "{'type':'ping'}")
            .end()
            .read("n1", 9000)
            .read("n2", 9001);

    assertGolden("receiver-silenced", run.silenced("n1").why(7, directory));
    assertGolden("sender-silenced", run.silenced("n0").why(7, directory));
  }

  /** The value reaches n1, whose last message acknowledges it. */
  private static HandMade atRelay() {
    return HandMade.nodes(3)
        .broadcast(7, "n0", 100, 110)
        .delivered("n0", "n1", 105, 150, VALUE)
        .delivered("n1", "n0", 200, 210, "{'type':'ok'}");
  }
}
