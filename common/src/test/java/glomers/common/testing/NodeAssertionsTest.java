package glomers.common.testing;

import static glomers.common.testing.NodeAssertions.assertOneToEach;
import static glomers.common.testing.NodeAssertions.assertShows;
import static glomers.common.testing.NodeAssertions.assertShowsEachOnce;
import static glomers.common.testing.NodeAssertions.onlyMessageTo;
import static glomers.common.testing.NodeAssertions.shownValues;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Message;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class NodeAssertionsTest {
  private static final List<Message> SENT = List.of(to("n2"), to("n1"), to("n2"));

  @Test
  void a_read_must_show_the_values_in_their_order() {
    assertShows(read(7L, 8L), List.of(7L, 8L));
    assertThatThrownBy(() -> assertShows(read(8L, 7L), List.of(7L, 8L)))
        .hasMessage("expected the values [7, 8], got [8, 7]");
  }

  @Test
  void long_lists_are_shortened_and_a_hidden_difference_is_located() {
    List<Long> many = LongStream.range(0, 5000).boxed().toList();
    List<Long> few = many.subList(0, 20);
    assertThatThrownBy(() -> assertShows(new ReadOk(many), few))
        .hasMessage(
            "expected the values %s, got %s and 4980 more. They differ at index 20", few, few);
  }

  @Test
  void another_reply_to_a_read_is_quoted() {
    assertThatThrownBy(() -> shownValues(new BroadcastOk()))
        .hasMessage("expected read_ok, got {\"type\":\"broadcast_ok\"}");
  }

  @Test
  void each_value_of_a_range_must_be_shown_once_and_others_are_ignored() {
    assertShowsEachOnce(read(9L, 8L, 7L, 6L, 6L), 7, 2);
    assertThatThrownBy(() -> assertShowsEachOnce(read(7L), 7, 2))
        .hasMessage("expected the read to show 8 once, got it 0 times");
    assertThatThrownBy(() -> assertShowsEachOnce(read(7L, 8L, 7L), 7, 2))
        .hasMessage("expected the read to show 7 once, got it 2 times");
  }

  @Test
  void each_receiver_must_get_one_message_in_any_order() {
    assertOneToEach(SENT.subList(0, 2), "n1", "n2");
    assertThatThrownBy(() -> assertOneToEach(SENT, "n2", "n1"))
        .hasMessage("expected messages to [n1, n2], got [n1, n2, n2]");
  }

  @Test
  void the_only_message_to_a_receiver_is_returned() {
    assertThat(onlyMessageTo(SENT, "n1")).isEqualTo(to("n1"));
    assertThatThrownBy(() -> onlyMessageTo(SENT, "n2"))
        .hasMessage("expected one message to n2, got 2");
    assertThatThrownBy(() -> onlyMessageTo(SENT, "n3"))
        .hasMessage("expected one message to n3, got 0");
  }

  private static ReadOk read(Long... values) {
    return new ReadOk(List.of(values));
  }

  private static Message to(String dest) {
    return Message.send("n0", dest, new Broadcast(7));
  }
}
