package glomers.workbench.loop;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.machine.Daemon;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LargeRunsTest {
  @Test
  void a_large_run_waits_until_the_heap_has_room_for_it() throws InterruptedException {
    long gigabytes = Runtime.getRuntime().maxMemory() >> 30;
    List<EventLoop> loops = new ArrayList<>();
    Thread last;
    try {
      do {
        EventLoop loop = EventLoop.virtual();
        loops.add(loop);
        last = Daemon.start("large-run", () -> LargeRuns.admit(loop));
      } while (ends(last) && loops.size() <= gigabytes + 1);
      assertThat(last.isAlive()).isTrue();
    } finally {
      loops.subList(0, loops.size() - 1).forEach(LargeRuns::leave);
    }
    last.join();
    LargeRuns.leave(loops.get(loops.size() - 1));
  }

  /** Returns true once a thread has ended, and false once it waits. */
  private static boolean ends(Thread thread) {
    while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
      Thread.onSpinWait();
    }
    return !thread.isAlive();
  }
}
