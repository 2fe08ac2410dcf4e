package glomers.workbench.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LinesTest {
  @Test
  void a_sentence_breaks_between_words_before_the_edge_of_the_terminal() {
    assertThat(Lines.wrapped("one two three four", 10, 20)).isEqualTo("one two\nthree four");
    assertThat(Lines.wrapped("one two three four", 2, 20)).isEqualTo("one two three four");
  }

  @Test
  void the_words_between_two_messages_can_be_broken() {
    assertThat(Lines.wrapped("{\"a\": {\"b\": 1}, \"c\": 2} and then {\"d\": 3}.", 0, 10))
        .isEqualTo("{\"a\": {\"b\": 1}, \"c\": 2}\nand then\n{\"d\": 3}.");
  }

  @Test
  void a_quoted_command_stays_whole_with_its_flag() {
    assertThat(Lines.wrapped("n0's and n1's: use --build 'go build .', too", 0, 10))
        .isEqualTo("n0's and\nn1's: use\n--build 'go build .',\ntoo");
  }

  @Test
  void what_people_copy_stays_on_one_line() {
    assertThat(Lines.wrapped("n0 wrote {\"type\": \"x y\"}, and ends", 0, 20))
        .isEqualTo("n0 wrote\n{\"type\": \"x y\"}, and\nends");
    assertThat(Lines.wrapped("it lacks [1, 2, 3, 4, 5, 6, 7] and `a b c d`.", 0, 12))
        .isEqualTo("it lacks\n[1, 2, 3, 4, 5, 6, 7]\nand\n`a b c d`.");
    assertThat(Lines.wrapped("STDERR:\n  a quotation that is long", 0, 12))
        .isEqualTo("STDERR:\n  a quotation that is long");
  }

  @Test
  void without_a_terminal_a_line_stays_whole() {
    assertThat(Lines.wrapped("one two three four", 10, 0)).isEqualTo("one two three four");
  }
}
