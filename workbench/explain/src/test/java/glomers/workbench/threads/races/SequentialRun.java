package glomers.workbench.threads.races;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.cluster.SmallCluster;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.guard.StandardStreams;
import glomers.workbench.instrumentation.Observer;
import glomers.workbench.instrumentation.Probe;
import glomers.workbench.instrumentation.Site;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.threads.VectorClock;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Sends two nodes one request after another, while the race detector observes them. */
final class SequentialRun implements SmallCluster.Surroundings {
  private final ProgramGuard guard = new ProgramGuard();
  private final List<Message> sent = new ArrayList<>();
  private final AccessRecorder recorder;
  private final LogicalThread thread;

  private SequentialRun(List<Site> sites) {
    recorder = new AccessRecorder(sites, guard::progress, false);
    thread = recorder.threads().add(Sharing.CLIENTS);
  }

  /** Returns all messages that the nodes send. */
  static List<Message> messages(LoadedProgram program, List<Site> sites) {
    StandardStreams.guard();
    SequentialRun run = new SequentialRun(sites);
    return run.guard.run(() -> run.sendRequests(program), overrun -> List.of());
  }

  private List<Message> sendRequests(LoadedProgram program) {
    SmallCluster cluster = new SmallCluster(program::isolated, List.of(), 2, 1_000, guard, this);
    Probe.setObserver(recorder);
    try {
      cluster.ids().forEach(cluster::start);
      for (int id = 1; id <= 12; id++) {
        Body body = id % 3 == 0 ? new Body.Read() : new Body.Broadcast(id);
        run(cluster.arrival(Message.request("c1", "n" + id % 2, id, body)));
        cluster.advance(100);
      }
    } finally {
      Probe.setObserver(Observer.NONE);
    }
    return sent;
  }

  @Override
  public OptionalLong latency(Message message) {
    sent.add(message);
    return OptionalLong.of(1);
  }

  @Override
  public void reply(Message message) {
    sent.add(message);
  }

  @Override
  public void run(SmallCluster.NodeTask task) {
    Runnable call =
        () -> {
          recorder.beginTask();
          guard.call(task::node, task::words, task.code());
        };
    recorder.threads().run(thread, new VectorClock(), call);
  }
}
