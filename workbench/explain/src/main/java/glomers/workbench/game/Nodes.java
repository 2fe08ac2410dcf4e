package glomers.workbench.game;

import glomers.common.node.Environment.Timer;
import glomers.common.node.LogEntry;
import glomers.common.node.NodeProgram;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.cluster.NodeObserver;
import glomers.workbench.cluster.SimulatedCluster;
import glomers.workbench.concurrent.ThreadUse;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.game.Position.Detail;
import glomers.workbench.game.Position.Mark;
import glomers.workbench.game.Position.Row;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.text.Printable;
import glomers.workbench.trace.Descriptions;
import glomers.workbench.trace.NodeFields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The simulated nodes of a game. Reports to the timeline what their code changes, logs and throws.
 * Confined to the simulation's thread.
 */
final class Nodes implements NodeObserver {
  private static final int MAX_EXCEPTIONS = 5;
  private static final int MAX_REASON_CHARS = 200;

  private final EventLoop loop;
  private final Timeline timeline;
  private final SimulatedCluster cluster;
  private final Map<String, Network.Endpoint> endpoints = new LinkedHashMap<>();
  private final Map<String, NodeFields> fields = new LinkedHashMap<>();
  // How often each node's fields have each value that has appeared there since its latest start.
  private final Map<String, Map<Long, Integer>> counts = new LinkedHashMap<>();
  private final Map<String, NodeProgram> instances = new LinkedHashMap<>();
  private final Timers pending;
  private final Set<String> stale = new LinkedHashSet<>(); // they have run since their snapshot
  private final Set<String> exceptions = new LinkedHashSet<>();
  private boolean hasError; // whether the program has thrown an Error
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
    pending = new Timers(timeline);
    scenario.nodeIds().forEach(node -> fields.put(node, new NodeFields()));
    Supplier<NodeProgram> nodes =
        timeline.isExamining() ? ThreadUse.wrap(program, this::watch) : program;
    cluster = new SimulatedCluster(loop, nodes, args, scenario, NodeLog.NONE, this, guard);
  }

  private NodeProgram watch(NodeProgram instance) {
    instances.put(starting, instance);
    timeline.follow(instance);
    return fields.get(starting).watch(instance);
  }

  void start(Cluster.Listener listener) {
    endpoints.putAll(cluster.start(listener));
  }

  void restart(String node) {
    List<String> unsynced = cluster.crash(node);
    if (!unsynced.isEmpty()) {
      timeline.add(Detail.Kind.LOSS, Descriptions.unsynced(unsynced));
    }
    timeline.run(node, () -> cluster.restart(node, endpoint -> endpoints.put(node, endpoint)));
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

  /** Makes {@link #fields} report the changes from here on. */
  void markFields() {
    fields.values().forEach(NodeFields::mark);
  }

  /** Returns a node's fields, as of its last examined event. */
  List<Position.Field> fields(String node) {
    NodeFields own = fields.get(node);
    List<Position.Field> all = new ArrayList<>();
    own.texts()
        .forEach((name, text) -> all.add(new Position.Field(name, text, own.sinceMark(name))));
    return all;
  }

  List<String> exceptions() {
    return List.copyOf(exceptions);
  }

  boolean hasError() {
    return hasError;
  }

  @Override
  public void starts(String node, Runnable code) {
    starting = node;
    counts.put(node, new LinkedHashMap<>());
    code.run();
  }

  @Override
  public void handles(String node, Packet packet, Runnable code) {
    examine(node, code);
  }

  @Override
  public void fires(String node, Runnable task, Runnable code) {
    timers++;
    if (isOver) {
      return;
    }
    if (timeline.isExamining()) {
      pending.fire(node, task, () -> examine(node, code));
    } else {
      examine(node, code);
    }
  }

  @Override
  public Timer setsTimer(Timer timer, Runnable task, long delayNanos, long offsetNanos) {
    if (timeline.isExamining()) {
      pending.set(task);
    }
    return timer;
  }

  /** Takes a message that the running node sends to a peer. */
  void sends(Packet packet) {
    if (timeline.isExamining()) {
      pending.send(packet);
    }
  }

  /** Runs a node's code, and reports what it has changed. */
  private void examine(String node, Runnable code) {
    Timeline.Event event = timeline.current();
    NodeFields own = fields.get(node);
    if (timeline.isExamining() && stale.remove(node)) {
      own.update(); // earlier events made these changes
      Clients.VALUES.forEach(value -> recount(node, value));
    }
    // The fields are shown as they were before the game's own reads.
    if (!timeline.isExamining() || event.kind == Row.Kind.READ) {
      code.run();
      stale.add(node);
      return;
    }
    boolean isWatched =
        timeline.run(
            node,
            () -> {
              timeline.follow(instances.get(node));
              code.run();
            });
    for (NodeFields.Change change : own.update()) {
      if (!isWatched || event.kind == Row.Kind.CRASH) { // no line erases the memory
        timeline.add(Detail.Kind.CHANGE, change.text());
      }
      event.matters |= !change.isOfCounters() && event.kind != Row.Kind.START;
    }
    for (long value : Clients.VALUES) {
      boolean isKnown = counts.get(node).containsKey(value);
      int growth = recount(node, value);
      if (growth > 0 && !isKnown) {
        event.gains.add(Long.toString(value));
      } else if (growth != 0 && event.kind == Row.Kind.ARRIVAL) {
        boolean isCarried = event.carried.contains(Long.toString(value));
        event.marks.add(growth > 0 ? Mark.ADDS_AGAIN : isCarried ? Mark.SETTLES : Mark.DISCARDS);
      }
    }
  }

  /** Counts a value in a node's latest snapshot, and returns by how much that count has grown. */
  private int recount(String node, long value) {
    int count = fields.get(node).count(value);
    int growth = count - counts.get(node).getOrDefault(value, 0);
    if (growth != 0) {
      counts.get(node).put(value, count);
    }
    return growth;
  }

  @Override
  public void threw(LoggedException thrown, String reason) {
    String name = thrown.exception();
    hasError |= name.endsWith("Error");
    String quoted =
        name.contains(reason) ? name : name + " (" + Printable.text(reason, MAX_REASON_CHARS) + ")";
    timeline.add(
        Detail.Kind.EXCEPTION, "throws " + quoted, thrown.place().orElse(SourceLocation.NONE));
    if (exceptions.size() < MAX_EXCEPTIONS) {
      exceptions.add(thrown.words(quoted) + ".");
    }
  }

  @Override
  public void logs(String node, String text) {
    timeline.add(Detail.Kind.LOG, "logs \"" + text.replaceFirst("(?s)\\R.*", " …") + "\"");
  }

  @Override
  public void readsDisk(List<String> records) {
    if (!records.isEmpty()) {
      usesDisk("reads " + records + " from its disk");
    }
  }

  @Override
  public void appends(String record) {
    usesDisk("appends \"" + record + "\" to its disk");
  }

  @Override
  public void syncs() {
    usesDisk("syncs its disk");
  }

  private void usesDisk(String words) {
    if (timeline.isExamining()) {
      timeline.add(Detail.Kind.DISK, words, timeline.caller());
    }
  }

  @Override
  public void debug(String node, LogEntry entry) {
    if (timeline.isExamining() && entry instanceof LogEntry.Ignored) {
      timeline.add(Detail.Kind.LOG, "ignores the reply, because no RPC is waiting for it any more");
    }
  }
}
