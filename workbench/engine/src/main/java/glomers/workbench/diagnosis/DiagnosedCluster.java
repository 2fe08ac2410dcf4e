package glomers.workbench.diagnosis;

import glomers.workbench.cluster.Cluster;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.Silence;
import glomers.workbench.cluster.process.ProcessCluster;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import glomers.workbench.finding.Phrases;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Adds to a cluster of processes what their logs and a {@link PostMortem} show. Confined to the
 * event-loop thread.
 */
public final class DiagnosedCluster implements Cluster {
  private final EventLoop loop;
  private final ProcessCluster processes;
  private Optional<PostMortem> postMortem = Optional.empty();

  public DiagnosedCluster(EventLoop loop, ProcessCluster processes) {
    this.loop = loop;
    this.processes = processes;
  }

  /** Passes on what the nodes do until they are examined, which is not part of the test. */
  @Override
  public Map<String, Network.Endpoint> start(Listener test) {
    return processes.start(
        new Listener() {
          @Override
          public void sent(String node, Packet packet, long time) {
            postMortem.ifPresentOrElse(
                one -> one.sent(node, packet), () -> test.sent(node, packet, time));
          }

          @Override
          public void add(Finding finding) {
            if (postMortem.isEmpty()) {
              test.add(finding.is(FindingKind.NODE_DIED) ? withLog(finding) : finding);
            }
          }
        });
  }

  @Override
  public void examine(
      Map<String, String> silent,
      Predicate<Packet> wasDue,
      Consumer<Map<String, Silence>> whenDone) {
    PostMortem examination = new PostMortem(loop, wasDue, this::lastWords, whenDone);
    postMortem = Optional.of(examination);
    silent.forEach((id, peer) -> processes.node(id).ifPresent(it -> examination.add(id, it, peer)));
    examination.begin();
  }

  @Override
  public String lastWords(String node) {
    return Phrases.sentences(processes.lastWords(node), endOfLog(node));
  }

  @Override
  public Optional<Finding> death() {
    return processes.death().map(this::withLog);
  }

  private Finding withLog(Finding death) {
    Located log = Located.quoting(endOfLog(death.node().orElseThrow()));
    return new Finding(death.what(), death.node(), Located.sentences(death.located(), log));
  }

  private String endOfLog(String node) {
    return processes
        .node(node)
        .map(it -> LastWords.of(it.program(), Stderr.end(it.log())))
        .orElse("");
  }

  @Override
  public List<LoggedException> exceptions() {
    return processes.nodeIds().stream()
        .flatMap(id -> DeadThreads.in(log(id), id).stream())
        .toList();
  }

  @Override
  public List<Finding> races() {
    return processes.nodeIds().stream().flatMap(id -> RaceReport.in(log(id), id).stream()).toList();
  }

  private Stderr log(String node) {
    return Stderr.beginning(processes.log(node));
  }

  @Override
  public void stop() {
    processes.stop();
  }

  @Override
  public void pause(String node) {
    processes.pause(node);
  }

  @Override
  public void resume(String node) {
    processes.resume(node);
  }

  @Override
  public List<String> crash(String node) {
    return processes.crash(node);
  }

  @Override
  public void restart(String node, Consumer<Network.Endpoint> whenStarted) {
    processes.restart(node, whenStarted);
  }

  @Override
  public Optional<Finding> leftRunning() {
    return processes.leftRunning();
  }
}
