package glomers.workbench.explain;

import static glomers.workbench.golden.GoldenFile.assertGolden;

import glomers.workbench.history.Operation;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A value that reached a node, and that the node did not keep. */
@Tag("golden")
class ForgottenValueTest {
  private static final String BROADCAST = "{'type':'broadcast','message':7}";

  @TempDir Path directory;

  @Test
  void a_node_that_acknowledged_it_and_never_stored_it_is_reported() throws Exception {
    HandMade test = HandMade.nodes(1).broadcast(7, "n0", 1000, 1001).end().read("n0", 9000);
    assertGolden("never-stored", test.sentences(7, directory));
  }

  @Test
  void a_node_that_never_acknowledged_it_is_not_said_to_acknowledge_too_early() throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .unacknowledged(7, "n0", 1000, Operation.NO_ANSWER)
            .delivered("n0", "n1", 1001, 1002, BROADCAST)
            .read("n1", 1500, 7L)
            .read("n0", 2000)
            .end()
            .read("n0", 9000, 7L)
            .read("n1", 9000, 7L);
    assertGolden("never-acknowledged", test.why(7, directory));
  }

  @Test
  void if_others_show_it_the_reads_that_never_did_are_those_of_the_node() throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(7, "n0", 1000, 1001)
            .delivered("n0", "n1", 1001, 1001, BROADCAST)
            .end()
            .read("n1", 9000, 7L)
            .read("n0", 9000);
    assertGolden("others-show-it", test.why(7, directory));
  }

  @Test
  void a_node_that_showed_it_and_then_did_not_is_reported_with_both_reads() throws Exception {
    HandMade test =
        HandMade.nodes(1)
            .read("n0", 500)
            .broadcast(7, "n0", 1000, 1001)
            .read("n0", 2000, 7L)
            .read("n0", 3000, 7L)
            .read("n0", 4000)
            .end()
            .read("n0", 9000);
    assertGolden("forgotten", test.why(7, directory));
  }

  @Test
  void a_node_is_not_said_to_have_forgotten_it_if_the_reads_overlap() throws Exception {
    HandMade test =
        HandMade.nodes(1)
            .broadcast(7, "n0", 1000, 1001)
            .overlappingReads("n0", 2000, 2020, 7)
            .end()
            .read("n0", 9000, 7L);
    assertGolden("overlapping-reads", test.why(7, directory));
  }

  @Test
  void a_node_that_got_it_from_another_and_never_showed_it_is_reported_with_the_message()
      throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(7, "n0", 1000, 1001)
            .delivered("n0", "n1", 1001, 1002, BROADCAST)
            .end()
            .read("n0", 9000, 7L)
            .read("n1", 9000);
    assertGolden("delivered-not-shown", test.why(7, directory));
  }

  @Test
  void a_node_that_acknowledged_it_and_showed_it_late_is_reported_with_its_first_read()
      throws Exception {
    HandMade test =
        HandMade.nodes(1)
            .broadcast(7, "n0", 1000, 1001)
            .read("n0", 2000)
            .read("n0", 3000, 7L)
            .end()
            .read("n0", 9000, 7L);
    assertGolden("shown-late", test.sentences(7, directory));
  }
}
