package glomers.workbench.run;

import glomers.workbench.cluster.Cluster;
import glomers.workbench.journal.Journal;
import glomers.workbench.message.Packet;
import glomers.workbench.nemesis.Nemesis;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.network.Network;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Starts the nodes of a run, and lets the nemeses pause, crash and restart them. A restarted node
 * receives {@code init} and {@code topology} again before any other message. Confined to the
 * event-loop thread.
 */
final class RunNodes implements Nemesis.Nodes {
  private final Cluster cluster;
  private final Network network;
  private final Watchers watchers;
  private final Initializer initializer;
  private final Map<String, Member> members = new LinkedHashMap<>();
  private final Map<InjectedFault, Runnable> pendingCrashes = new LinkedHashMap<>();
  private Runnable whenUp = () -> {};

  RunNodes(Cluster cluster, Watchers watchers, Initializer initializer) {
    this.cluster = cluster;
    this.network = watchers.network();
    this.watchers = watchers;
    this.initializer = initializer;
  }

  /** Starts the nodes. Returns the names of those that could be started. */
  Set<String> start() {
    cluster
        .start(watchers)
        .forEach((id, endpoint) ->
            members.put(id, new Member(id, new Incarnation(endpoint, Optional.empty()))));
    return members.keySet();
  }

  /**
   * Runs {@code action} as soon as all nodes are up: immediately, or once the restarted nodes have
   * received their topology.
   */
  void whenUp(Runnable action) {
    whenUp = action;
    continueIfUp();
  }

  private void continueIfUp() {
    if (members.values().stream().allMatch(member -> member.incarnation.isUp())) {
      Runnable next = whenUp;
      whenUp = () -> {};
      next.run();
    }
  }

  @Override
  public void pause(String node) {
    members.get(node).pause();
  }

  @Override
  public void resume(String node) {
    members.get(node).isPausePending = false;
    cluster.resume(node);
    watchers.resumed(node);
  }

  @Override
  public void crash(InjectedFault fault, Runnable whenCrashed) {
    pendingCrashes.put(fault, whenCrashed);
    cluster.atOutput(
        fault.fault().crashed().get(0), fault.fault().atOutput(), () -> triggerCrash(fault));
  }

  private void triggerCrash(InjectedFault fault) {
    Runnable whenCrashed = pendingCrashes.remove(fault);
    if (whenCrashed != null) {
      whenCrashed.run();
      fault.fault().crashed().forEach(node -> members.get(node).crash(fault));
    }
  }

  @Override
  public void restart(InjectedFault fault) {
    triggerCrash(fault); // the crash may still be pending, so force it before the restart
    fault.fault().crashed().forEach(node -> members.get(node).restart(fault));
  }

  /** The state of one node across its crashes and restarts. */
  private final class Member {
    private final String id;
    private final Set<InjectedFault> activeCrashes = new LinkedHashSet<>();
    private int restarts;
    private boolean isReady = true; // false from a crash until the node has answered topology
    private boolean isPausePending;
    private Incarnation incarnation;
    private Optional<Initialization> initialization = Optional.empty();

    Member(String id, Incarnation first) {
      this.id = id;
      connect(first);
    }

    private void connect(Incarnation next) {
      incarnation = next;
      network.connect(id, next);
    }

    /** Pauses the node as soon as it is ready, so that it can answer init and topology in time. */
    void pause() {
      isPausePending = !isReady;
      if (isReady) {
        cluster.pause(id);
      }
    }

    void crash(InjectedFault fault) {
      isReady = false;
      isPausePending = false; // a crash ends a pause
      if (activeCrashes.isEmpty()) {
        incarnation.end(fault.name());
        initialization.ifPresent(Initialization::cancel);
        fault.unsynced(id, cluster.crash(id));
      }
      activeCrashes.add(fault);
    }

    void restart(InjectedFault fault) {
      activeCrashes.remove(fault);
      if (activeCrashes.isEmpty()) {
        restarts++;
        int number = restarts;
        cluster.restart(
            id,
            endpoint -> {
              // The node may crash again while it restarts, so check that this restart is current.
              if (number == restarts && activeCrashes.isEmpty()) {
                begin(new Incarnation(endpoint, Optional.of(fault.name())));
              }
            });
      }
    }

    private void begin(Incarnation next) {
      connect(next);
      watchers.resumed(id);
      initialization = Optional.of(initializer.init(List.of(id), this::announceTopology));
    }

    private void announceTopology() {
      initialization = Optional.of(initializer.topology(List.of(id), this::becomeReady));
    }

    private void becomeReady() {
      isReady = true;
      if (isPausePending) {
        pause();
      }
      continueIfUp();
    }
  }

  /**
   * A node's network endpoint from one start until the next crash. Confined to the event-loop
   * thread.
   */
  private final class Incarnation implements Network.Endpoint {
    private final Network.Endpoint node;
    // While the node is down, lost messages are blamed on this crash. Empty while the node is up.
    private Optional<String> lostBy;
    private boolean crashed;

    /**
     * Creates an endpoint for a node that has just started. After a restart, the endpoint delivers
     * only {@code init} until {@code topology} arrives. On the first start it drops nothing,
     * because only the workbench sends messages before the test begins.
     *
     * @param crash the crash to blame for dropped messages; empty on the first start
     */
    Incarnation(Network.Endpoint node, Optional<String> crash) {
      this.node = node;
      lostBy = crash;
    }

    boolean isUp() {
      return lostBy.isEmpty();
    }

    void end(String crash) {
      crashed = true;
      lostBy = Optional.of(crash);
    }

    @Override
    public boolean deliver(long id, Packet packet) {
      if (!isUp() && !crashed && packet.type().equals("topology")) {
        lostBy = Optional.empty();
        network.disrupted();
        watchers.restarted(packet.dest());
      }
      boolean isInit = !crashed && packet.type().equals("init");
      return (isUp() || isInit) && watchers.deliver(id, packet, node);
    }

    @Override
    public String whyLost() {
      return lostBy.orElse(Journal.UNREAD_INPUT);
    }
  }
}
