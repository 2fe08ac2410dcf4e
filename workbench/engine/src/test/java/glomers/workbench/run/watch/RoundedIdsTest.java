package glomers.workbench.run.watch;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.message.Packet;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RoundedIdsTest {
  private static final long NANOS = 1_798_222_776_088_522_375L;

  /** As Go and JavaScript print it. */
  private static final long ROUNDED = 1_798_222_776_088_522_500L;

  private final List<String> found = new ArrayList<>();
  private final RoundedIds watcher = new RoundedIds(it -> found.add(it.message()));

  @Test
  void a_reply_with_a_rounded_id_is_reported_with_both_ids() {
    request(NANOS);
    reply(ROUNDED);
    assertThat(found).singleElement().asString().contains("n1 ", "" + NANOS, "" + ROUNDED);
  }

  @Test
  void large_ids_that_come_back_unchanged_are_fine_however_close_they_are() {
    request(NANOS);
    request(NANOS + 1);
    reply(NANOS);
    reply(NANOS);
    reply(NANOS + 1);
    assertThat(found).isEmpty();
  }

  @Test
  void a_wrong_id_that_rounding_does_not_explain_is_not_called_rounded() {
    request(NANOS);
    reply(NANOS + 1000);
    assertThat(found).isEmpty();
  }

  @Test
  void a_reply_to_a_request_that_is_not_remembered_is_fine() {
    LongStream.rangeClosed(0, RoundedIds.MAX_IDS).forEach(i -> request(NANOS + i));
    reply(NANOS + RoundedIds.MAX_IDS);
    assertThat(found).isEmpty();
  }

  private void request(long id) {
    watcher.sent("n0", Packet.of(Message.request("n0", "n1", id, new Body.Broadcast(7))));
  }

  private void reply(long id) {
    watcher.sent("n1", Packet.of(Message.reply("n1", "n0", id, new Body.BroadcastOk())));
  }
}
