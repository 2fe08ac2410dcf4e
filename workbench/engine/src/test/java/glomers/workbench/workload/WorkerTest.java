package glomers.workbench.workload;

import static glomers.workbench.message.Packets.packet;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.history.History;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import glomers.workbench.run.TestRuns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkerTest {
  private final List<String> findings = new ArrayList<>();

  /** Only a whole number is a code, and only the code decides. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "code":11                     | FAIL | 0
          "code":11,"text":null,"a":1   | FAIL | 0
          "code":11,"text":5            | FAIL | 1
          "code":22,"text":["a"]        | FAIL | 1
          "code":13,"text":{"a":1}      | INFO | 1
          "code":13                     | INFO | 0
          "code":11.0                   | INFO | 1
          "code":"11"                   | INFO | 1
          "code":null                   | INFO | 1
          "code":4294967307             | INFO | 1
          "text":"no"                   | INFO | 1
          """)
  void a_broadcast_fails_if_the_code_of_its_error_is_definite_whatever_its_text_is(
      String fields, Operation.Type end, int findingCount) throws Exception {
    assertThat(end(Optional.of(7L), fields)).isEqualTo(end);
    assertThat(findings).hasSize(findingCount);
    assertThat(end(Optional.empty(), fields)).as("of a read").isEqualTo(Operation.Type.FAIL);
  }

  private Operation.Type end(Optional<Long> broadcast, String fields) throws Exception {
    EventLoop loop = EventLoop.virtual();
    Network network = TestRuns.network(loop, 0, Journal.NONE);
    network.connect(
        "n0",
        (id, request) -> {
          network.send(refusal(request, fields));
          return true;
        });
    List<Operation> operations = new ArrayList<>();
    Worker.Settings settings =
        new Worker.Settings(
            new History(loop::now, operations::add),
            new Client.Factory(loop, network, it -> findings.add(it.message()), Answers.UNHEARD),
            it -> findings.add(it.message()),
            TimeUnit.SECONDS.toNanos(1));
    String function = broadcast.isPresent() ? OperationRecorder.BROADCAST : OperationRecorder.READ;
    new Worker(0, "n0", 1, settings).invoke(function, broadcast, loop::stop);
    loop.run();
    return operations.get(operations.size() - 1).type();
  }

  private static Packet refusal(Packet request, String fields) {
    String body = "{'type':'error','in_reply_to':%s,%s}";
    return packet("n0", request.src(), body.formatted(request.msgId().orElseThrow(), fields));
  }
}
