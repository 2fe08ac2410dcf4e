package glomers.workbench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.history.History;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import glomers.workbench.run.TestRuns;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BroadcastWorkloadTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final EventLoop loop = EventLoop.virtual();
  private final List<Operation> operations = new ArrayList<>();
  private final Network network = TestRuns.network(loop, 0, Journal.NONE);

  @Test
  void after_the_maximum_number_of_operations_clients_invoke_no_more_and_it_is_reported()
      throws InterruptedException {
    BroadcastWorkload workload = run(50);
    assertThat(operations).hasSize(100); // an invocation and an end each
    assertThat(workload.cutOff().orElseThrow())
        .startsWith("the test reached its limit of 50 operations, so clients sent no requests")
        .containsPattern("for the last 1[45]\\.\\d{3} s");
  }

  @Test
  void fewer_operations_are_all_invoked_and_nothing_is_reported() throws InterruptedException {
    BroadcastWorkload workload = run(10_000);
    assertThat(operations).hasSizeBetween(300, 500);
    assertThat(workload.cutOff()).isEmpty();
  }

  /** Runs for 20 s at 10 operations per second. */
  private BroadcastWorkload run(int maxOperations) throws InterruptedException {
    BroadcastWorkload workload =
        new BroadcastWorkload(
            loop,
            ScenarioBuilder.of(Challenge.NONE).nodes(1).seed(2).build(),
            new Worker.Settings(
                new History(loop::now, operations::add),
                new Client.Factory(loop, network, _ -> {}, Answers.UNHEARD),
                _ -> {},
                SECOND),
            () -> false,
            maxOperations);
    network.connect("n0", this::answer);
    workload.run(10, 0, 20 * SECOND, loop::stop);
    loop.run();
    return workload;
  }

  private boolean answer(long id, Packet request) {
    Body answer =
        request.body() instanceof Body.Read ? new Body.ReadOk(List.of()) : new Body.BroadcastOk();
    network.send(
        Packet.of(Message.reply("n0", request.src(), request.msgId().orElseThrow(), answer)));
    return true;
  }
}
