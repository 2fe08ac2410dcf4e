package glomers.workbench.journal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NumberPathsTest {
  @Test
  void the_limit_still_holds_after_a_path_of_the_protocol_has_exceeded_it() {
    NumberPaths paths = new NumberPaths();
    for (int i = 0; i < 1000; i++) {
      paths.of("gossip", ".key" + i);
    }
    NumberPath overflow = paths.of("gossip", ".a");
    assertThat(paths.of("broadcast", ".message")).isNotSameAs(overflow);
    assertThat(paths.of("gossip", ".b")).isSameAs(overflow);
  }
}
