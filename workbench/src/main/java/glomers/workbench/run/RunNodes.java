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
 * The nodes of a run, for its nemeses. A node that is started again after a crash gets {@code init}
 * and {@code topology}, as at the beginning, and nothing else before these. Confined to the
 * event-loop thread.
 */
final class RunNodes implements Nemesis.Nodes {
  private final Cluster cluster;
  private final Network network;
  private final Watchers watchers;
  private final Initializer initializer;
  private final Map<String, Member> members = new LinkedHashMap<>();
  private final Map<InjectedFault, Runnable> awaited = new LinkedHashMap<>(); // they have not hit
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
        .forEach(
            (id, endpoint) ->
                members.put(id, new Member(id, new Life(endpoint, Optional.empty()))));
    return members.keySet();
  }

  /** Does something when no node is down: now, or as soon as they have got their topology. */
  void whenUp(Runnable action) {
    whenUp = action;
    continueIfUp();
  }

  private void continueIfUp() {
    if (members.values().stream().allMatch(member -> member.life.isUp())) {
      Runnable next = whenUp;
      whenUp = () -> {};
      next.run();
    }
  }

  @Override
  public void pause(String node) {
    cluster.pause(node);
  }

  @Override
  public void resume(String node) {
    cluster.resume(node);
    watchers.resumed(node);
  }

  @Override
  public void crash(InjectedFault fault, Runnable whenCrashed) {
    awaited.put(fault, whenCrashed);
    cluster.atOutput(fault.fault().crashed().get(0), fault.fault().atOutput(), () -> strike(fault));
  }

  private void strike(InjectedFault fault) {
    Runnable whenCrashed = awaited.remove(fault);
    if (whenCrashed != null) {
      whenCrashed.run();
      fault.fault().crashed().forEach(node -> members.get(node).crash(fault));
    }
  }

  @Override
  public void restart(InjectedFault fault) {
    strike(fault); // if no handler has come to that output
    fault.fault().crashed().forEach(node -> members.get(node).restart(fault));
  }

  /** A node, through all of its lives. */
  private final class Member {
    private final String id;
    private final Set<InjectedFault> crashes = new LinkedHashSet<>(); // those that keep it down
    private int starts; // after crashes
    private Life life;
    private Optional<Initialization> initialization = Optional.empty();

    Member(String id, Life first) {
      this.id = id;
      connect(first);
    }

    private void connect(Life next) {
      life = next;
      network.connect(id, next);
    }

    void crash(InjectedFault by) {
      if (crashes.isEmpty()) {
        life.end(by.name());
        initialization.ifPresent(Initialization::cancel);
        by.unsynced(id, cluster.crash(id));
      }
      crashes.add(by);
    }

    void restart(InjectedFault by) {
      crashes.remove(by);
      if (crashes.isEmpty()) {
        starts++;
        int number = starts;
        cluster.restart(
            id,
            endpoint -> {
              if (number == starts && crashes.isEmpty()) { // else it has crashed again
                begin(new Life(endpoint, Optional.of(by.name())));
              }
            });
      }
    }

    private void begin(Life next) {
      connect(next);
      watchers.resumed(id);
      initialization = Optional.of(initializer.init(List.of(id), this::announceTopology));
    }

    private void announceTopology() {
      initialization = Optional.of(initializer.topology(List.of(id), RunNodes.this::continueIfUp));
    }
  }

  /** A node from a start to its crash. Confined to the event-loop thread. */
  private final class Life implements Network.Endpoint {
    private final Network.Endpoint node;
    private Optional<String> lostBy; // the crash that loses what is sent to it
    private boolean over;

    /**
     * No crash precedes the first life: until the test begins, only the workbench sends messages.
     */
    Life(Network.Endpoint node, Optional<String> crash) {
      this.node = node;
      lostBy = crash;
    }

    boolean isUp() {
      return lostBy.isEmpty();
    }

    void end(String crash) {
      over = true;
      lostBy = Optional.of(crash);
    }

    @Override
    public boolean deliver(long id, Packet packet) {
      if (!isUp() && !over && packet.type().equals("topology")) {
        lostBy = Optional.empty();
        network.disrupted();
        watchers.restarted(packet.dest());
      }
      boolean isFirst = !over && packet.type().equals("init");
      return (isUp() || isFirst) && watchers.deliver(id, packet, node);
    }

    @Override
    public String whyLost() {
      return lostBy.orElse(Journal.UNREAD_INPUT);
    }
  }
}
