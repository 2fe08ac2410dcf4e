package glomers.workbench.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.common.node.NodeRuntime;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.common.testing.ConcurrentEnvironment;
import glomers.workbench.correct.FanOut;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Virtual time has one thread, so it can't catch a missing lock. This test uses real threads. One
 * round may pass by chance; a thousand don't.
 */
class NoLockTest {
  private static final int THREADS = 4;
  private static final int VALUES = 500; // per thread

  /** As 3a, but the list has no lock, so one of two concurrent additions can be lost. */
  private static final class NoLock extends SendsOnce {
    NoLock() {
      values = new ArrayList<>();
    }

    @Override
    protected void read(Request<Body.Read> request) {
      reply(request, new Body.ReadOk((List<Long>) values));
    }
  }

  @Test
  void a_list_without_a_lock_loses_values_or_breaks() throws Exception {
    assertThat(roundsUntilWrong(NoLock::new, 1000)).isLessThan(1000);
  }

  @Test
  void the_right_program_has_every_value_each_time() throws Exception {
    assertThat(roundsUntilWrong(FanOut::new, 20)).isEqualTo(20);
  }

  private static int roundsUntilWrong(Supplier<NodeProgram> program, int most) throws Exception {
    int round = 0;
    while (round < most && showsAll(program.get())) {
      round++;
    }
    return round;
  }

  /** Several threads broadcast concurrently; then one reads. */
  private static boolean showsAll(NodeProgram program) throws Exception {
    ConcurrentEnvironment environment = new ConcurrentEnvironment();
    NodeRuntime runtime = new NodeRuntime(environment);
    program.start(runtime.node(), List.of());
    runtime.receive(Message.send("c0", "n0", new Body.Init("n0", List.of("n0"))));
    ConcurrentEnvironment.runConcurrently(THREADS, thread -> broadcast(runtime, thread * VALUES));
    environment.takeSent();
    runtime.receive(Message.request("c0", "n0", THREADS * VALUES + 1, new Body.Read()));
    return environment.takeSent().get(0).body() instanceof Body.ReadOk shown
        && shown.messages().stream().distinct().count() == THREADS * VALUES;
  }

  private static void broadcast(NodeRuntime runtime, int first) {
    for (int value = first; value < first + VALUES; value++) {
      runtime.receive(Message.request("c" + first, "n0", value + 1, new Body.Broadcast(value)));
    }
  }
}
