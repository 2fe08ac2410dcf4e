package glomers.workbench.game;

import glomers.common.node.Environment;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.protocol.Message;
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
import glomers.workbench.trace.LibraryDecisions;
import glomers.workbench.trace.NodeFields;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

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
  private final Map<String, Life> lives = new LinkedHashMap<>();
  private final Map<String, List<String>> stored =
      new LinkedHashMap<>(); // the values in its fields
  private final Set<String> stale = new LinkedHashSet<>(); // they have run since their snapshot
  private final Set<String> exceptions = new LinkedHashSet<>();
  private String starting = "";

  Nodes(
      Supplier<NodeProgram> program,
      List<String> args,
      Scenario scenario,
      EventLoop loop,
      ProgramGuard guard,
      Timeline timeline) {
    this.loop = loop;
    this.timeline = timeline;
    Move.NODES.forEach(node -> fields.put(node, new NodeFields()));
    cluster =
        new SimulatedCluster(
            loop, () -> fields.get(starting).watch(program.get()), args, scenario, this, guard);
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

  /** Whether a node that is alive has a timer or an RPC's timeout pending. */
  boolean haveTimer() {
    return lives.values().stream().anyMatch(life -> life.timers > 0);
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
    lives.put(node, new Life(node, environment));
    return lives.get(node);
  }

  @Override
  public void handles(String node, Packet packet, Runnable code) {
    examine(node, code);
  }

  /** Runs a node's code. Snapshots must be taken in here, because static fields are swapped. */
  private void examine(String node, Runnable code) {
    if (timeline.isExamining() && stale.remove(node)) {
      fields.get(node).update(); // earlier events made these changes
      updateStored(node);
    }
    code.run();
    // The fields are shown as they were before the game's own reads.
    if (!timeline.isExamining() || timeline.current().kind == Row.Kind.READ) {
      stale.add(node);
      return;
    }
    List<NodeFields.Change> changes = fields.get(node).update();
    if (!changes.isEmpty()) {
      timeline.current().gains.addAll(updateStored(node));
    }
    for (NodeFields.Change change : changes) {
      timeline.add(Detail.Kind.CHANGE, change.text());
      timeline.current().matters |=
          !change.isOfCounters() && timeline.current().kind != Row.Kind.START;
    }
  }

  /** Looks for the game's values in a node's fields, and returns those that are new there. */
  private List<String> updateStored(String node) {
    List<String> now =
        LongStream.range(Clients.FIRST_VALUE, Clients.FIRST_VALUE + Rules.FREE.values())
            .filter(fields.get(node)::contain)
            .mapToObj(Long::toString)
            .toList();
    List<String> before = stored.put(node, now);
    return now.stream().filter(value -> before == null || !before.contains(value)).toList();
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
      timeline.add(Detail.Kind.LOG, "logs \"" + text.replace('\n', ' ') + "\"");
    }
  }

  /** The environment of a node from a start to the next crash. It makes each timer an event. */
  private final class Life implements Environment {
    private final String node;
    private final Environment delegate;
    private final LibraryDecisions decisions = new LibraryDecisions();
    private int timers; // those that have neither fired nor been cancelled

    Life(String node, Environment delegate) {
      this.node = node;
      this.delegate = delegate;
    }

    /** A timer that is counted until it fires or is cancelled. */
    private final class Timer implements Environment.Timer {
      private Environment.Timer timer;
      private boolean isOver;

      @Override
      public void cancel() {
        timers -= isOver ? 0 : 1;
        isOver = true;
        timer.cancel();
      }
    }

    @Override
    public Environment.Timer runLater(Duration delay, Runnable task) {
      // Node wraps the program's timer tasks, so any other task is an RPC's timeout.
      boolean isTimeout = task.getClass().getNestHost() != Node.class;
      Timer counted = new Timer();
      counted.timer =
          delegate.runLater(
              delay,
              () -> {
                counted.cancel();
                timeline.begin(
                    Row.Kind.TIMER,
                    isTimeout
                        ? node + " has waited too long for a reply"
                        : "A timer fires on " + node,
                    node);
                examine(node, task);
              });
      timers++;
      return counted;
    }

    @Override
    public void debug(Supplier<String> text) {
      if (timeline.isExamining()) {
        decisions
            .read(text.get())
            .filter(it -> it.startsWith("the reply is ignored"))
            .ifPresent(it -> timeline.add(Detail.Kind.LOG, it));
      }
    }

    @Override
    public void send(Message message) {
      delegate.send(message);
    }

    @Override
    public long nanoTime() {
      return loop.now();
    }

    @Override
    public RandomGenerator random() {
      return delegate.random();
    }

    @Override
    public void log(String text) {
      delegate.log(text);
    }

    @Override
    public String stored() {
      String text = delegate.stored();
      if (!text.isEmpty()) {
        timeline.add(Detail.Kind.LOG, "reads " + text.lines().toList() + " from its disk");
      }
      return text;
    }

    @Override
    public void store(String line) {
      delegate.store(line);
      timeline.add(Detail.Kind.LOG, "appends \"" + line + "\" to its disk");
    }

    @Override
    public void sync() {
      delegate.sync();
      timeline.add(Detail.Kind.LOG, "syncs its disk");
    }

    @Override
    public long lastRpc() {
      return delegate.lastRpc();
    }
  }
}
