package glomers.workbench.learn;

import static glomers.workbench.message.Packets.packet;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.journal.Journal;
import glomers.workbench.message.Packet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StartGateTest {
  private final StartGate gate = new StartGate(3);

  @Test
  void a_turn_ends_when_each_of_its_nodes_has_answered_init() throws Exception {
    StartGate.Turn first = ask("n0", "n1").get();
    assertThat(ask("n0")).isDone();
    first.add(message("n0", "init_ok"));
    first.add(message("n0", "init_ok"));
    first.add(message("n1", "gossip"));
    Future<StartGate.Turn> next = ask("n0", "n1");
    assertThat(next).isNotDone();
    first.add(message("n1", "init_ok"));
    assertThat(next.get()).isNotNull();
  }

  @Test
  void a_large_run_starts_alone_and_no_small_run_overtakes_it() throws Exception {
    StartGate.Turn first = ask("n0").get();
    Future<StartGate.Turn> large = ask("n0", "n1", "n2", "n3");
    Future<StartGate.Turn> small = ask("n0");
    assertThat(large).isNotDone();
    first.close();
    StartGate.Turn alone = large.get();
    assertThat(small).isNotDone();
    alone.close();
    assertThat(small.get()).isNotNull();
  }

  @Test
  void neither_a_restart_nor_the_end_of_a_run_frees_its_places_again() throws Exception {
    try (StartGate.Turn turn = ask("n0").get()) {
      turn.add(message("n0", "init_ok"));
      turn.add(message("n0", "init_ok"));
    }
    StartGate.Turn all = ask("n0", "n1", "n2").get();
    assertThat(ask("n0")).isNotDone();
    all.close();
  }

  @Test
  void no_run_waits_once_a_node_has_failed_to_answer_init_in_its_turn() throws Exception {
    StartGate.Turn answered = ask("n0").get();
    answered.add(message("n0", "init_ok"));
    answered.runEnded();
    StartGate.Turn silent = ask("n0", "n1", "n2").get();
    Future<StartGate.Turn> next = ask("n0", "n1", "n2");
    assertThat(next).isNotDone();
    silent.runEnded();
    silent.close();
    assertThat(next.get()).isNotNull();
    assertThat(ask("n0", "n1", "n2")).isDone();
  }

  /** Asks for a turn on another thread, and returns when that thread has it or waits for it. */
  private Future<StartGate.Turn> ask(String... nodes) {
    FutureTask<StartGate.Turn> turn = new FutureTask<>(() -> gate.await(List.of(nodes)));
    Thread thread = new Thread(turn);
    thread.setDaemon(true);
    thread.start();
    while (!turn.isDone() && LockSupport.getBlocker(thread) == null) {
      Thread.onSpinWait();
    }
    return turn;
  }

  private static Journal.Entry message(String node, String type) {
    Packet packet = packet(node, "c0", "{'type':'%s'}".formatted(type));
    return new Journal.Entry(0, packet, 0, 0, Optional.empty());
  }
}
