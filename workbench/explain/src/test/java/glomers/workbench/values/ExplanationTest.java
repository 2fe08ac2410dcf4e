package glomers.workbench.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ExplanationTest {
  @Test
  void many_causes_are_shortened_in_the_middle() {
    List<String> why = List.of("abcdefghijklmn".split("", 0));

    assertThat(new Explanation(7, "lost", "", why).briefly())
        .containsExactly("a", "b", "c", "d", "e", "f", "… 5 lines omitted …", "l", "m", "n");
  }
}
