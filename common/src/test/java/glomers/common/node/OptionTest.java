package glomers.common.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OptionTest {
  @Test
  void without_arguments_the_value_is_the_first() {
    assertThat(parse()).isEqualTo("small");
  }

  @ParameterizedTest
  @ValueSource(strings = {"small", "large"})
  void the_value_is_the_next_argument_or_follows_an_equals_sign(String word) {
    assertThat(parse("--size", word)).isEqualTo(word);
    assertThat(parse("--size=" + word)).isEqualTo(word);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--fast",
        "--size",
        "--size=",
        "--size huge",
        "--size LARGE",
        "large",
        "--size large x",
        "--size=large x",
        "--size --size=large"
      })
  void other_arguments_are_refused_and_the_error_lists_the_values(String args) {
    String[] words = args.split(" ");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse(words))
        .withMessage("p takes --size small|large, but got " + List.of(words));
  }

  private static String parse(String... args) {
    return Option.parse("p", List.of(args), "--size", "small", "large");
  }
}
