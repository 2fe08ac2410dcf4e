package glomers.workbench.explain;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.journal.Journal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An explanation does not blame a node that could not act, or that nobody heard. */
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

    assertThat(String.join(" ", run.why(7, directory)))
        .contains("Nobody sent it to n1")
        .doesNotContain("stopped reading");
  }

  @Test
  void a_node_that_stopped_after_it_got_the_value_still_counts_as_reached() throws Exception {
    assertThat(atRelay().end().unansweredRead("n1", 9000).read("n2", 9001).why(7, directory))
        .containsExactly(
            "Nobody sent it to n2: it got no further than n0, n1.",
            "n1 stopped replying: it sent nothing after 0.200 s, despite requests from clients.");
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

    assertThat(run.why(7, directory))
        .endsWith(
            "n1 had stopped replying before the value arrived: it sent nothing after 0.050 s,"
                + " despite requests from clients.");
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

    assertThat(run.why(7, directory))
        .endsWith(
            "n0 stopped replying: it sent nothing after 0.110 s, despite requests from clients.");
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
    String[] guesses = {"Nobody sent it to n1 again", "was still waiting for a reply"};

    assertThat(String.join(" ", run.silenced("n1").why(7, directory))).contains(guesses);
    assertThat(String.join(" ", run.silenced("n0").why(7, directory)))
        .contains("had stopped reading n0's output")
        .doesNotContain(guesses);
  }

  /** The value reaches n1, whose last message acknowledges it. */
  private static HandMade atRelay() {
    return HandMade.nodes(3)
        .broadcast(7, "n0", 100, 110)
        .delivered("n0", "n1", 105, 150, VALUE)
        .delivered("n1", "n0", 200, 210, "{'type':'ok'}");
  }
}
