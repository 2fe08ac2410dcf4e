package glomers.workbench.explain;

import static glomers.workbench.golden.GoldenFile.assertGolden;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the final reads count as the end of a test, not earlier reads. */
@Tag("golden")
class EndOfTestTest {
  /** What reads show says more than usual causes. */
  @ParameterizedTest
  @ValueSource(strings = {"text", "repeated", "unknown"})
  void reads_with_what_nobody_had_broadcast_are_shown_instead_of_usual_causes(
      String how, @TempDir Path place) throws Exception {
    Object[] values =
        switch (how) {
          case "text" -> new Object[] {"7"};
          case "repeated" -> new Object[] {0L, 0L, 0L};
          default -> new Object[] {70L};
        };
    HandMade test =
        HandMade.nodes(1)
            .broadcast(0, "n0", 500, 501)
            .broadcast(7, "n0", 1000, 1001)
            .end()
            .read("n0", 9000, values);
    assertGolden("odd-read-" + how, test.why(7, place));
  }

  private static final String BROADCAST = "{'type':'broadcast','message':7}";

  @TempDir Path directory;

  @Test
  void a_failed_final_read_does_not_count_as_a_read_without_the_value() throws Exception {
    HandMade test =
        HandMade.nodes(4)
            .read("n1", 500) // before the value was broadcast
            .broadcast(7, "n0", 1000, 1001)
            .delivered("n0", "n1", 1001, 1001, BROADCAST)
            .delivered("n0", "n3", 1001, 1001, BROADCAST)
            .read("n3", 2000, 7L)
            .end()
            .read("n0", 9000, 7L)
            .unansweredRead("n1", 9000)
            .read("n2", 9000);
    assertGolden("failed-final-read", test.sentences(7, directory));
  }

  @Test
  void if_no_final_read_succeeded_the_last_successful_read_decides() throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(7, "n0", 1000, 1001)
            .read("n0", 2000, 7L)
            .read("n1", 3000)
            .end()
            .unansweredRead("n0", 9000)
            .unansweredRead("n1", 9000);
    assertGolden("no-final-read", test.sentences(7, directory));
  }

  @Test
  void a_value_that_a_final_read_set_in_motion_came_too_late() throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(7, "n0", 1000, 1001)
            .end()
            .read("n0", 9000, 7L)
            .read("n1", 9000)
            .delivered("n0", "n1", 9002, 9002, BROADCAST);
    assertGolden("sent-after-final-read", test.sentences(7, directory));
  }

  /** In either order: which read of a node with two clients ends first is chance. */
  @Test
  void of_two_final_reads_of_a_node_the_successful_one_is_reported() throws Exception {
    HandMade test =
        HandMade.nodes(3)
            .broadcast(7, "n0", 1000, 1001)
            .delivered("n0", "n1", 1001, 1001, BROADCAST)
            .end()
            .read("n0", 9000, 7L)
            .unansweredRead("n0", 9000)
            .unansweredRead("n1", 9000)
            .read("n1", 15_000, 7L)
            .read("n2", 9000)
            .unansweredRead("n2", 9000);
    assertGolden("two-final-reads", test.seen(7, directory));
  }

  @Test
  void an_error_reply_to_a_final_read_is_reported() throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(7, "n0", 1000, 1001)
            .end()
            .failedRead("n0", 9000, List.of("temporarily-unavailable", "busy"))
            .read("n1", 9000);
    assertGolden("error-reply", test.seen(7, directory));
  }
}
