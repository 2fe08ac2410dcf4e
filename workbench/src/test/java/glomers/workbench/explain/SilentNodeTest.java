package glomers.workbench.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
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
}
