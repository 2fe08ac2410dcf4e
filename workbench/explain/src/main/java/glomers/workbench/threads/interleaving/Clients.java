package glomers.workbench.threads.interleaving;

import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.SmallCluster;
import glomers.workbench.cluster.SmallCluster.NodeTask;
import glomers.workbench.finding.Located;
import glomers.workbench.finding.Phrases;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.text.Series;
import glomers.workbench.threads.VectorClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Acts as the clients of a small cluster: sends their requests, and records the replies and the
 * program's exceptions. Each instance serves one run.
 */
final class Clients implements SmallCluster.Surroundings {
  private static final OptionalLong LATENCY_NANOS =
      OptionalLong.of(TimeUnit.MILLISECONDS.toNanos(1));
  private static final long REPLY_MILLIS = 100;
  static final int MAX_TASKS = 3_000;

  /** More than a timer causes if it sends each value to each peer, and the peers reply. */
  private static final int MESSAGES_PER_TIMER = 50;

  private final Scheduler scheduler;
  private final TaskChains chains = new TaskChains();
  private final SmallCluster cluster;
  private final Map<Long, Message> requests = new LinkedHashMap<>(); // by message ID
  private final Map<Long, Message> replies = new LinkedHashMap<>(); // first reply, by request ID
  private final List<LoggedException> exceptions = new ArrayList<>();
  private final Map<String, Set<Long>> acknowledgedBefore = new HashMap<>();
  private final String stored;
  private final StringBuilder synced = new StringBuilder();
  private final Map<Message, String> syncedAtReply = new LinkedHashMap<>();
  private boolean isDropping;
  private boolean hasDropped;
  private int timersRun;
  // The first exception and its input, if a challenge may have that input.
  private Optional<Located> thrown = Optional.empty();

  /** Starts n0, with the records {@code stored} on its disk. */
  Clients(
      Supplier<NodeProgram> program,
      List<String> args,
      int nodes,
      int maxTasks,
      Scheduler scheduler,
      ProgramGuard guard,
      String stored) {
    this.stored = stored;
    this.scheduler = scheduler;
    cluster = new SmallCluster(program, args, nodes, maxTasks, guard, this);
    cluster.start("n0");
  }

  SmallCluster cluster() {
    return cluster;
  }

  /** Sets whether messages between nodes are lost. */
  void setDropping(boolean drops) {
    isDropping = drops;
  }

  int pendingTimers() {
    return (int) cluster.waiting().stream().filter(task -> task.message().isEmpty()).count();
  }

  /** Lets the cluster run on, and returns the number of timers that keep repeating. */
  int repeatingTimers() {
    return chains.countEndless(cluster);
  }

  Map<Long, Message> requests() {
    return requests;
  }

  Map<Long, Message> replies() {
    return replies;
  }

  List<LoggedException> exceptions() {
    return exceptions;
  }

  Optional<Located> thrown() {
    return thrown;
  }

  /**
   * Records what the program threw, with the requests so far. In a challenge, clients repeat no
   * value and services answer, so other input proves no mistake.
   */
  void recordThrown(Located text) {
    List<Body> broadcasts =
        requests.values().stream()
            .map(Message::body)
            .filter(Body.Broadcast.class::isInstance)
            .toList();
    if (thrown.isEmpty()
        && Set.copyOf(broadcasts).size() == broadcasts.size()
        && !cluster.hasAskedService()) {
      List<String> sent =
          requests.values().stream().map(it -> describe(it.body()) + " to " + it.dest()).toList();
      String input =
          ".\nThe run had %s, and clients had sent %s.%s"
              .formatted(
                  Phrases.count(cluster.ids().size(), "node"),
                  sent.isEmpty() ? "no request" : Series.of(sent, "and"),
                  hasDropped ? " The network had lost messages between the nodes." : "");
      thrown = Optional.of(Located.of(text, input));
    }
  }

  /** Returns the values that each node acknowledged before {@link #snapshotAcknowledged} ran. */
  Map<String, Set<Long>> acknowledgedBefore() {
    return acknowledgedBefore;
  }

  /** Records a client's request, and returns a task that delivers it to the node. */
  Runnable prepareRequest(String client, String node, Body body) {
    long id = 1L + requests.size();
    Message request = Message.request(client, node, id, body);
    requests.put(id, request);
    return cluster.arrival(request).code();
  }

  /** Delivers a client's request immediately. Nothing runs concurrently with its handler. */
  void deliverRequest(String client, String node, Body body) {
    Runnable call = prepareRequest(client, node, body);
    scheduler.runAlone(describe(body) + " from " + client, call);
  }

  /**
   * Reads from a node. Returns empty unless every request so far gets its reply soon, and this one
   * a {@code read_ok}.
   */
  Optional<List<Long>> read(String node) {
    deliverRequest("c9", node, new Body.Read());
    cluster.advance(REPLY_MILLIS);
    long count = requests.size(); // also the id of this read
    return replies.size() == count && replies.get(count).body() instanceof Body.ReadOk read
        ? Optional.of(read.messages())
        : Optional.empty();
  }

  /** Whether the run was aborted, or has used up its tasks. */
  boolean isStopped() {
    return scheduler.isStopped() || cluster.loop().isStopped();
  }

  /** Whether the run has used up its tasks on messages that few timers, or none, have caused. */
  boolean isStorm() {
    return cluster.loop().isStopped() && cluster.tasksRun() > MESSAGES_PER_TIMER * timersRun;
  }

  /** Records the values that each node has acknowledged so far; later reads must contain them. */
  void snapshotAcknowledged() {
    acknowledgedBefore.putAll(acknowledged());
  }

  /** The values that each node has acknowledged to clients. */
  Map<String, Set<Long>> acknowledged() {
    Map<String, Set<Long>> values = new HashMap<>();
    replies.forEach((id, reply) -> {
      if (reply.body() instanceof Body.BroadcastOk
          && requests.get(id).body() instanceof Body.Broadcast broadcast) {
        values.computeIfAbsent(reply.src(), any -> new TreeSet<>()).add(broadcast.message());
      }
    });
    return values;
  }

  /**
   * Returns each reply to a client, with the records that had been synced when it was sent.
   * Meaningful only in a cluster of one node.
   */
  Map<Message, String> syncedAtReply() {
    return syncedAtReply;
  }

  /** Returns the length of the records that have been synced so far. */
  int syncedLength() {
    return synced.length();
  }

  static String describe(Body body) {
    return body instanceof Body.Broadcast broadcast ? "broadcast " + broadcast.message() : "read";
  }

  @Override
  public OptionalLong latency(Message message) {
    hasDropped |= isDropping;
    return isDropping ? OptionalLong.empty() : LATENCY_NANOS;
  }

  @Override
  public void reply(Message message) {
    long request = message.inReplyTo().orElse(0);
    if (requests.containsKey(request) && requests.get(request).src().equals(message.dest())) {
      replies.putIfAbsent(request, message);
      syncedAtReply.putIfAbsent(message, synced.toString());
    }
  }

  @Override
  public String stored() {
    return stored;
  }

  @Override
  public void onSync(String records) {
    synced.append(records);
  }

  @Override
  public void onException(LoggedException exception) {
    exceptions.add(exception);
    recordThrown(exception.wordsWithInput());
  }

  @Override
  public Runnable wrapDeferred(Runnable code) {
    VectorClock before = scheduler.happensBefore().release();
    return chains.link(() -> {
      scheduler.happensBefore().acquire(before);
      code.run();
    });
  }

  @Override
  public void run(NodeTask task) {
    timersRun += task.message().isEmpty() ? 1 : 0;
    String name = task.message().isEmpty() ? "a timer" : task.isStart() ? "startup" : "a message";
    scheduler.runAlone(name, task.code());
  }
}
