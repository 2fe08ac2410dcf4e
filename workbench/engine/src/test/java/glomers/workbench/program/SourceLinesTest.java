package glomers.workbench.program;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.SourceLocation;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class SourceLinesTest {
  @Test
  void a_number_that_can_not_be_a_line_is_ignored() {
    SourceLines source = new SourceLines(List.of(new SourceFile(Path.of("a.py"), "first")));
    assertThat(source.quote(SourceLocation.findIn("a.py:0 time.ms:1798567890123 a.py:1")))
        .containsExactly("a.py:1  first");
  }

  @Test
  void a_location_that_fits_two_files_is_not_quoted() {
    SourceLines source =
        new SourceLines(
            List.of(
                new SourceFile(Path.of("gossip/Handler.java"), "store"),
                new SourceFile(Path.of("read/Handler.java"), "sort\nreply")));
    assertThat(source.quote(SourceLocation.findIn("Handler.java:1 Handler.java:2")))
        .containsExactly("Handler.java:2  reply");
  }
}
