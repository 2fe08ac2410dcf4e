package glomers.workbench.cluster.process;

import glomers.workbench.cluster.Cluster;
import glomers.workbench.cluster.LeftRunning;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.LoggedRace;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.network.Network;
import glomers.workbench.program.executable.ProgramFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Nodes that run as processes, all of one program. Confined to the event-loop thread. */
public final class ProcessCluster implements Cluster {
  /** How much of each log is searched for exceptions. */
  private static final int MAX_LOG_BYTES = 16 << 20;

  /** How long after its death a node's pipes may stay open: what it started may end by itself. */
  private static final long PIPES_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final EventLoop loop;
  private final List<String> command;
  private final List<String> nodeIds;
  private final Path logs;
  private final InputWriters writers;
  private final Map<String, RestartableNode> nodes = new LinkedHashMap<>();
  private Optional<ProcessGroup> processes = Optional.empty(); // until the start
  private Optional<LeftRunning> leftRunning = Optional.empty();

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
  public Map<String, Network.Endpoint> start(Listener listener) {
    ProcessGroup group = new ProcessGroup();
    processes = Optional.of(group);
    Map<String, Network.Endpoint> endpoints = new LinkedHashMap<>();
    for (String id : nodeIds) {
      try {
        Optional<ProcessNode> node = start(id, 0, listener);
        if (node.isEmpty()) {
          break; // the JVM is ending
        }
        nodes.put(
            id,
            new RestartableNode(
                loop, group, node.get(), restarts -> startAgain(id, restarts, listener)));
        endpoints.put(id, node.get());
      } catch (IOException e) {
        listener.add(id, FindingKind.NOT_STARTABLE, ProgramFile.whyNotStartable(command, e));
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

  private Optional<ProcessNode> start(String id, int restarts, Listener listener)
      throws IOException {
    Limits limits = Limits.of(nodeIds.size());
    return processes
        .orElseThrow()
        .start(command, logs.resolve(id + ".log"), restarts)
        .map(child -> ProcessNode.start(id, child, loop, listener, limits, writers));
  }

  private Optional<ProcessNode> startAgain(String id, int restarts, Listener listener)
      throws InterruptedException {
    try {
      return start(id, restarts, listener);
    } catch (IOException e) {
      String why = ProgramFile.whyNotStartable(command, e);
      loop.post(() -> listener.add(id, FindingKind.NOT_STARTABLE, why));
      return Optional.empty();
    }
  }

  @Override
  public void stop() {
    List<ProcessNode> running = nodes.values().stream().map(RestartableNode::process).toList();
    running.forEach(ProcessNode::killAlone);
    try {
      long deadline = System.nanoTime() + PIPES_NANOS;
      for (int i = 0; i < running.size() && leftRunning.isEmpty(); i++) {
        leftRunning = running.get(i).awaitPipes(deadline);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    processes.ifPresent(ProcessGroup::close);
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
    nodes.get(node).crash();
    return List.of(); // the system keeps what a process wrote
  }

  @Override
  public void restart(String node, Consumer<Network.Endpoint> whenStarted) {
    nodes.get(node).restart(whenStarted::accept);
  }

  @Override
  public Optional<NodeProcess> process(String node) {
    return byId(node).map(process -> process);
  }

  @Override
  public String lastWords(String node) {
    return byId(node).map(ProcessNode::lastWords).orElse("");
  }

  @Override
  public Optional<LeftRunning> leftRunning() {
    return leftRunning;
  }

  @Override
  public List<LoggedException> exceptions() {
    return nodeIds.stream().flatMap(id -> exceptions(id).stream()).toList();
  }

  private List<LoggedException> exceptions(String id) {
    List<String> lines = log(id);
    List<LoggedException> exceptions = new ArrayList<>(EndedThread.in(lines, id));
    exceptions.addAll(LoggedException.in(lines, id, OptionalLong.empty()));
    return exceptions;
  }

  @Override
  public List<LoggedRace> races() {
    return nodeIds.stream().flatMap(id -> LoggedRace.in(log(id), id).stream()).toList();
  }

  private List<String> log(String id) {
    try (InputStream log = Files.newInputStream(logs.resolve(id + ".log"))) {
      return new String(log.readNBytes(MAX_LOG_BYTES), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      return List.of(); // the node was not started
    }
  }

  private Optional<ProcessNode> byId(String node) {
    return Optional.ofNullable(nodes.get(node)).map(RestartableNode::process);
  }
}
