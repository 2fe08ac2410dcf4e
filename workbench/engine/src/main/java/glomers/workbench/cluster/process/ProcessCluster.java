package glomers.workbench.cluster.process;

import glomers.workbench.cluster.Cluster;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.machine.Daemon;
import glomers.workbench.network.Network;
import glomers.workbench.program.executable.ProgramFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Nodes that run as processes, all of one program. Confined to the event-loop thread. */
public final class ProcessCluster implements Cluster {
  /** How long after its death a node's pipes may stay open: what it started may end by itself. */
  private static final long PIPES_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final EventLoop loop;
  private final List<String> command;
  private final List<String> nodeIds;
  private final Path logs;
  private final InputWriters writers;
  private final Map<String, ProcessNode> nodes = new ConcurrentHashMap<>(); // the last of each
  private final Map<String, Integer> restarts = new LinkedHashMap<>();
  private final Map<String, CompletableFuture<?>> lastSteps = new LinkedHashMap<>();
  private final Queue<Map.Entry<String, StampedLines>> stamped = new ConcurrentLinkedQueue<>();
  private ProcessGroup processes; // both null until the start
  private Listener listener;
  private Optional<Finding> leftRunning = Optional.empty();

  /**
   * @param command the program and its arguments
   * @param logs an existing directory for the nodes' STDERR
   */
  public ProcessCluster(EventLoop loop, List<String> command, List<String> nodeIds, Path logs) {
    this.loop = loop;
    this.command = List.copyOf(command);
    this.nodeIds = List.copyOf(nodeIds);
    this.logs = logs;
    this.writers = new InputWriters(loop);
  }

  @Override
  public Map<String, Network.Endpoint> start(Listener test) {
    listener = test;
    processes = new ProcessGroup();
    Map<String, Network.Endpoint> endpoints = new LinkedHashMap<>();
    for (String id : nodeIds) {
      launch(id, 0, node -> endpoints.put(id, node)).run();
      if (!endpoints.containsKey(id)) {
        break;
      }
    }
    return endpoints;
  }

  /**
   * Makes the lines to the nodes longer, by blanks between two words of their JSON. Then a node
   * can't read them at once.
   *
   * @param bytes the length at the least; 0 leaves lines as they are
   */
  public void lengthenInput(int bytes) {
    writers.lengthen(bytes);
  }

  /** Tells a journal the first lines that each process wrote to STDERR. Called after the run. */
  public void tellStderr(Journal journal) {
    long origin = System.nanoTime() - loop.now();
    for (Map.Entry<String, StampedLines> process : stamped) {
      for (StampedLines.Stamped line : process.getValue().lines()) {
        journal.logged(process.getKey(), line.nanoTime() - origin, line.text());
      }
    }
  }

  /** Starts a process, unless the JVM is ending. On any thread; returns what the loop does next. */
  private Runnable launch(String id, int restarts, Consumer<Network.Endpoint> whenStarted) {
    try {
      Limits limits = Limits.of(nodeIds.size());
      Optional<ProcessNode> started =
          processes
              .start(command, log(id), restarts)
              .map(child -> {
                stamped.add(Map.entry(id, child.stderrLines()));
                return new ProcessNode(id, child, loop, listener, limits, writers).start();
              });
      started.ifPresent(node -> nodes.put(id, node));
      return () -> started.ifPresent(whenStarted);
    } catch (IOException e) {
      String why = ProgramFile.whyNotStartable(command, e);
      return () -> listener.add(id, FindingKind.NOT_STARTABLE, why);
    }
  }

  @Override
  public void stop() {
    List<ProcessNode> running = nodeIds.stream().flatMap(id -> byId(id).stream()).toList();
    running.forEach(ProcessNode::killAlone);
    try {
      long deadline = System.nanoTime() + PIPES_NANOS;
      for (int i = 0; i < running.size() && leftRunning.isEmpty(); i++) {
        leftRunning = running.get(i).awaitPipes(deadline);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Optional.ofNullable(processes).ifPresent(ProcessGroup::close);
    writers.close();
  }

  @Override
  public void pause(String node) {
    byId(node).ifPresent(ProcessNode::pause);
  }

  @Override
  public void resume(String node) {
    byId(node).ifPresent(ProcessNode::resume);
  }

  @Override
  public List<String> crash(String node) {
    later(node, () -> nodes.get(node).end(processes));
    return List.of(); // the system keeps what a process wrote
  }

  @Override
  public void restart(String node, Consumer<Network.Endpoint> whenStarted) {
    int number = restarts.merge(node, 1, Integer::sum);
    later(node, () -> loop.post(launch(node, number, whenStarted)));
  }

  /** Killing and starting take too long for the loop, so other threads do it, step by step. */
  private void later(String node, Daemon.Task step) {
    CompletableFuture<?> last =
        lastSteps.getOrDefault(node, CompletableFuture.completedFuture(null));
    lastSteps.put(
        node,
        last.thenRunAsync(Daemon.quietly(step), task -> Daemon.start("node-restart", task::run)));
  }

  @Override
  public String lastWords(String node) {
    return byId(node).map(ProcessNode::lastWords).orElse("");
  }

  @Override
  public Optional<Finding> leftRunning() {
    return leftRunning;
  }

  @Override
  public Optional<Finding> death() {
    return nodeIds.stream()
        .flatMap(id -> byId(id).flatMap(ProcessNode::death).stream())
        .findFirst();
  }

  public List<String> nodeIds() {
    return nodeIds;
  }

  /** Returns the file that holds the STDERR of all of a node's processes. */
  public Path log(String node) {
    return logs.resolve(node + ".log");
  }

  /** Returns a node's latest process; empty if none has started. */
  public Optional<NodeProcess> node(String id) {
    return Optional.ofNullable(nodes.get(id));
  }

  private Optional<ProcessNode> byId(String node) {
    return Optional.ofNullable(nodes.get(node));
  }
}
