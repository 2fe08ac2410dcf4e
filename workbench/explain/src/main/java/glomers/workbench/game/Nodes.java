package glomers.workbench.game;

import glomers.common.node.Environment;
import glomers.common.node.LogEntry;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.cluster.SimulatedCluster;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.game.Position.Detail;
import glomers.workbench.game.Position.Row;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.trace.NodeFields;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The simulated nodes of a game. Reports to the timeline what their code changes, logs and throws.
 * Confined to the simulation's thread.
 */
final class Nodes implements NodeLog {
  private static final int MAX_EXCEPTIONS = 5;

  private final EventLoop loop;
  private final Timeline timeline;
  private final SimulatedCluster cluster;
  private final Map<String, Network.Endpoint> endpoints = new LinkedHashMap<>();
  private final Map<String, NodeFields> fields = new LinkedHashMap<>();
  // The values that have appeared in each node's fields since its latest start.
  private final Map<String, Set<Long>> seen = new LinkedHashMap<>();
  private final Set<String> stale = new LinkedHashSet<>(); // they have run since their snapshot
  private final Set<String> exceptions = new LinkedHashSet<>();
  private String starting = "";
  private long timers; // how many have fired
  private boolean isOver; // whether timers are only counted, and no longer run

  Nodes(
      Supplier<NodeProgram> program,
      List<String> args,
      Scenario scenario,
      EventLoop loop,
      ProgramGuard guard,
      Timeline timeline) {
    this.loop = loop;
    this.timeline = timeline;
    scenario.nodeIds().forEach(node -> fields.put(node, new NodeFields()));
    Supplier<NodeProgram> watched = () -> fields.get(starting).watch(program.get());
    cluster =
        new SimulatedCluster(
            loop, timeline.isExamining() ? watched : program, args, scenario, this, guard);
  }

  void start(Cluster.Listener listener) {
    endpoints.putAll(cluster.start(listener));
  }

  void restart(String node) {
    cluster.crash(node);
    cluster.restart(node, endpoint -> endpoints.put(node, endpoint));
  }

  void deliver(Packet packet) {
    endpoints.get(packet.dest()).deliver(0, packet);
  }

  long firedTimers() {
    return timers;
  }

  /** Fires all pending timers without running their tasks, and returns whether there were any. */
  boolean drainTimers() {
    long before = timers;
    isOver = true;
    loop.runUntil(Long.MAX_VALUE - 1);
    return timers > before;
  }

  /** Returns the text of each field, as of the node's last examined event. */
  Map<String, String> fields(String node) {
    return fields.get(node).texts();
  }

  List<String> exceptions() {
    return List.copyOf(exceptions);
  }

  @Override
  public Environment starts(String node, Environment environment) {
    starting = node;
    seen.put(node, new LinkedHashSet<>());
    return environment;
  }

  @Override
  public void handles(String node, Packet packet, Runnable code) {
    examine(node, code);
  }

  @Override
  public void fires(String node, Runnable task) {
    timers++;
    if (isOver) {
      return;
    }
    if (timeline.isExamining()) {
      // Node wraps the program's timer tasks, so any other task is an RPC's timeout.
      boolean isTimeout = task.getClass().getNestHost() != Node.class;
      String title =
          isTimeout ? node + " has waited too long for a reply" : "A timer fires on " + node;
      timeline.begin(Row.Kind.TIMER, title, node);
    }
    examine(node, task);
  }

  /** Runs a node's code, and reports what it has changed. */
  private void examine(String node, Runnable code) {
    Timeline.Event event = timeline.current();
    NodeFields own = fields.get(node);
    if (timeline.isExamining() && stale.remove(node)) {
      own.update(); // earlier events made these changes
      gains(node);
    }
    // The fields are shown as they were before the game's own reads.
    if (!timeline.isExamining() || event.kind == Row.Kind.READ) {
      code.run();
      stale.add(node);
      return;
    }
    code.run();
    for (NodeFields.Change change : own.update()) {
      timeline.add(Detail.Kind.CHANGE, change.text());
      event.matters |= !change.isOfCounters() && event.kind != Row.Kind.START;
    }
    event.gains.addAll(gains(node));
  }

  /** Returns the values that are in a node's latest snapshot for the first time since its start. */
  private List<String> gains(String node) {
    Stream<Long> present = Clients.VALUES.stream().filter(fields.get(node)::contain);
    return present.filter(seen.get(node)::add).map(String::valueOf).toList();
  }

  @Override
  public void crashed(String node, long now) {}

  @Override
  public void restarted(String node, long now) {}

  @Override
  public void add(String node, long now, String text) {
    List<LoggedException> all =
        LoggedException.in(text.lines().toList(), node, OptionalLong.empty());
    for (LoggedException thrown : all) {
      timeline.add(
          Detail.Kind.EXCEPTION,
          "throws " + thrown.exception(),
          thrown.place().orElse(SourceLocation.NONE));
      if (exceptions.size() < MAX_EXCEPTIONS) {
        exceptions.add(thrown.words() + ".");
      }
    }
    if (all.isEmpty()) {
      timeline.add(Detail.Kind.LOG, "logs \"" + text.replaceFirst("(?s)\\R.*", " …") + "\"");
    }
  }

  @Override
  public void usesDisk(Supplier<String> words) {
    if (timeline.isExamining()) {
      timeline.add(Detail.Kind.LOG, words.get());
    }
  }

  @Override
  public void debug(String node, long now, Supplier<String> text) {
    if (timeline.isExamining()
        && LogEntry.parse(text.get()).orElse(null) instanceof LogEntry.Ignored) {
      timeline.add(Detail.Kind.LOG, "ignores the reply, because no RPC is waiting for it any more");
    }
  }
}
