package glomers.workbench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Message;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import glomers.workbench.run.TestRuns;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClientTest {
  private static final long TIMEOUT = TimeUnit.MILLISECONDS.toNanos(500);

  private final EventLoop loop = EventLoop.realTime();
  private final Network network = TestRuns.network(loop, 0, Journal.NONE);

  /** A loop that is busy with one action for so long stands for a suspended process. */
  @Test
  void a_suspension_as_long_as_the_timeout_does_not_make_a_reply_late() throws Exception {
    List<Client.Reply> replies = new ArrayList<>();
    network.connect("n0", (id, request) -> answerAfterSuspension(request));
    new Client.Factory(loop, network, _ -> {}, Answers.UNHEARD)
        .create()
        .rpc(
            "n0",
            new Read(),
            TIMEOUT,
            reply -> {
              replies.add(reply);
              loop.stop();
            });
    loop.run();
    assertThat(replies).hasOnlyElementsOfType(Client.Reply.Answer.class);
  }

  private boolean answerAfterSuspension(Packet request) {
    long end = loop.now() + TIMEOUT;
    while (loop.now() < end) {
      Thread.onSpinWait();
    }
    long id = request.msgId().orElseThrow();
    Message reply = Message.reply("n0", request.src(), id, new ReadOk(List.of()));
    try {
      loop.post(() -> network.send(Packet.of(reply)));
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    return true;
  }
}
