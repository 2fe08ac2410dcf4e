package glomers.workbench.cluster;

import glomers.common.node.NodeProgram;
import glomers.workbench.concurrent.NodeThreads;
import glomers.workbench.concurrent.ThreadUse;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.network.Network;
import glomers.workbench.scenario.RandomStreams;
import glomers.workbench.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Simulated nodes: they run in the workbench's own process, all of one program, on the loop's
 * clock. With a virtual clock, their behaviour depends only on messages and seed. Confined to the
 * event-loop thread.
 */
public final class SimulatedCluster implements Cluster {
  private final EventLoop loop;
  private final Supplier<NodeProgram> program;
  private final List<String> args;
  private final Scenario scenario;
  private final NodeLog log;
  private final NodeObserver observer;
  private final ProgramGuard guard;
  private final Map<String, SimulatedNode> nodes = new LinkedHashMap<>();
  private int restarts;

  /**
   * @param program creates the program of one node
   * @param args its arguments
   * @param log receives the nodes' log entries
   * @param guard guards the loop's run
   */
  public SimulatedCluster(
      EventLoop loop,
      Supplier<NodeProgram> program,
      List<String> args,
      Scenario scenario,
      NodeLog log,
      NodeObserver observer,
      ProgramGuard guard) {
    this.loop = loop;
    this.program = program;
    this.args = List.copyOf(args);
    this.scenario = scenario;
    this.log = log;
    this.observer = observer;
    this.guard = guard;
  }

  @Override
  public Map<String, Network.Endpoint> start(Listener listener) {
    Map<String, Network.Endpoint> endpoints = new LinkedHashMap<>();
    for (String id : scenario.nodeIds()) {

      SimulatedNode node =
          new SimulatedNode(
              id,
              loop,
              listener,
              life(),
              log,
              observer,
              guard,
              new RecentLog(),
              NodeOutputs.ofFirstLife());
      // Real nodes never tick in lockstep, and that changes the delays that targets judge.
      if (scenario.targets().isPresent()) {
        node.setTimerPhase(RandomStreams.stream(scenario.seed(), "timer phase " + id).nextDouble());
      }
      if (!node.start(program, args)) {
        break;
      }
      nodes.put(id, node);
      endpoints.put(id, node);
    }
    return endpoints;
  }

  private SimulatedNode.Life life() {
    return new SimulatedNode.Life(ThreadUse.of(program), scenario.seed(), restarts);
  }

  /** Waits for the largest timer offset, so that no value waits longer than a timer's own delay. */
  @Override
  public void afterSetup(Runnable operations) {
    nodes.values().forEach(node -> node.setTimerPhase(0));
    long wait = nodes.values().stream().mapToLong(SimulatedNode::largestOffset).max().orElse(0);
    if (wait == 0) {
      operations.run();
    } else {
      log.waitsUntil(loop.now() + wait);
      loop.after(wait, operations);
    }
  }

  @Override
  public void atOutput(String node, int output, Runnable action) {
    nodes.get(node).outputs().interrupt(output, action);
  }

  @Override
  public List<String> crash(String node) {
    nodes.get(node).stop();
    log.add(node, loop.now(), "(crashed)");
    observer.crashed(node);
    return List.copyOf(nodes.get(node).outputs().unsynced());
  }

  @Override
  public void restart(String node, Consumer<Network.Endpoint> whenStarted) {
    log.add(node, loop.now(), "(started again)");
    restarts++;
    SimulatedNode next = nodes.get(node).nextLife(life());
    nodes.put(node, next);
    if (next.start(program, args)) {
      whenStarted.accept(next);
    }
  }

  @Override
  public void stop() {
    nodes.values().forEach(SimulatedNode::stop);
  }

  @Override
  public void pause(String node) {
    nodes.get(node).pause();
  }

  @Override
  public void resume(String node) {
    nodes.get(node).resume();
  }

  @Override
  public String lastWords(String node) {
    return nodes.containsKey(node) ? nodes.get(node).recentLog().lastWords() : "";
  }

  @Override
  public List<LoggedException> exceptions() {
    return nodes.values().stream().flatMap(node -> node.recentLog().exceptions().stream()).toList();
  }

  @Override
  public Optional<NodeThreads> threads(String node) {
    return Optional.ofNullable(nodes.get(node)).map(SimulatedNode::threads);
  }
}
