package glomers.workbench.threads.interleaving;

import glomers.common.protocol.Body;
import glomers.workbench.cluster.SmallCluster.NodeTask;
import glomers.workbench.threads.races.Sharing;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A set of calls into a node (handlers, callbacks or timer tasks) to run concurrently. {@link #ALL}
 * lists the sets that the search tries. Immutable.
 *
 * @param sharing whether the calls involve clients, peers or timers. This lets each step of {@code
 *     learn} test only what the learner has been taught.
 * @param nodes the size of the cluster
 * @param calls prepares a new cluster and returns the calls. The list is empty if the program never
 *     produces a required message or timer.
 */
record ConcurrentCalls(Sharing sharing, int nodes, Function<Clients, List<Call>> calls) {

  /**
   * One of the calls to run concurrently.
   *
   * @param name a short description for the user, such as {@code read} or {@code a timer}
   */
  record Call(String name, Runnable code) {
    Call from(String client) {
      return new Call(name + " from " + client, code);
    }
  }

  /** The value that {@link #settled} broadcasts before the concurrent calls begin. */
  private static final long SETTLED_VALUE = 1136;

  /**
   * A value to broadcast. If a program groups values into buckets, this one is likely to share a
   * bucket with {@link #SECOND_VALUE}: both agree on {@code x % 8}, {@code x / 10} and the like.
   */
  private static final long FIRST_VALUE = 1128;

  private static final long SECOND_VALUE = 1120;
  private static final long THIRD_VALUE = 1124;

  /**
   * A broadcast value chosen to collide with {@link #FIRST_VALUE} in a hash table. The two are
   * equal modulo the common table sizes 10, 16, 20, 25, 32, 50, 64 and 100.
   */
  private static final long DISTANT_VALUE = FIRST_VALUE + 33_600;

  /** A handler is assumed to finish in less than this time, even if its thread is preempted. */
  private static final long MAX_STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final int MAX_CAUSED_TASKS = 8;
  private static final int MAX_WAIT_MILLIS = 1_000; // how long to wait for a peer's message
  private static final int REPLIED_MILLIS = 10; // the time allowed for peers' replies to arrive

  private static final int MAX_TIMERS_BEFORE_SYNC = 32;

  private static final ConcurrentCalls TWO_TIMERS = singleNode(ConcurrentCalls::twoTimers);

  static final List<ConcurrentCalls> ALL =
      List.of(
          singleNode(ConcurrentCalls::twoBroadcasts),
          singleNode(clients ->
              List.of(
                  broadcast(clients, "c1", DISTANT_VALUE), broadcast(clients, "c2", FIRST_VALUE))),
          singleNode(ConcurrentCalls::broadcastAndRead),
          singleNode(settled(clients -> List.of(read(clients, "c1"), read(clients, "c2")))),
          singleNode(settled(ConcurrentCalls::twoBroadcasts)),
          singleNode(settled(ConcurrentCalls::broadcastAndRead)),
          singleNode(clients ->
              List.of(
                  broadcast(clients, "c1", FIRST_VALUE),
                  broadcast(clients, "c2", SECOND_VALUE),
                  broadcast(clients, "c3", THIRD_VALUE))),
          TWO_TIMERS,
          peers(3, ConcurrentCalls::twoBroadcasts),
          peers(2, settled(clients -> withMessage(clients, broadcast(clients, "c2", FIRST_VALUE)))),
          peers(3, settled(ConcurrentCalls::twoMessages)),
          peers(
              2, settled(clients -> withMessage(clients, broadcast(clients, "c2", SECOND_VALUE)))),
          peers(2, settled(clients -> withReply(clients, broadcast(clients, "c2", SECOND_VALUE)))),
          peers(3, settled(ConcurrentCalls::twoReplies)),
          timers(settled(clients -> withTimer(clients, 0, broadcast(clients, "c2", SECOND_VALUE)))),
          timers(
              settled(clients ->
                  withTimer(clients, REPLIED_MILLIS, broadcast(clients, "c2", SECOND_VALUE)))),
          timers(settled(clients -> withTimer(clients, 0, read(clients, "c2")))),
          timers(settled(ConcurrentCalls::replyAndTimer)),
          timers(settled(ConcurrentCalls::broadcastAndConsequences)));

  /**
   * The sets that the search also tries while it drops the calls' messages to peers. In each, a new
   * value enters the node's outbox, from which only a retry can then send it.
   */
  static final List<ConcurrentCalls> WITH_DROPS =
      List.of(
          timers(ConcurrentCalls::twoBroadcasts),
          timers(settled(ConcurrentCalls::twoBroadcasts)),
          timers(settled(clients -> withReply(clients, broadcast(clients, "c2", SECOND_VALUE)))),
          timers(settled(clients -> withMessage(clients, broadcast(clients, "c2", SECOND_VALUE)))),
          timers(settled(clients -> withTimer(clients, 0, broadcast(clients, "c2", SECOND_VALUE)))),
          timers(
              settled(clients ->
                  withTimer(clients, REPLIED_MILLIS, broadcast(clients, "c2", SECOND_VALUE)))));

  /**
   * The sets whose replies are checked against the disk. The node has no peers, so nothing else can
   * keep a value.
   */
  static final List<ConcurrentCalls> WITH_CRASH =
      List.of(
          singleNode(ConcurrentCalls::sameValueTwice),
          singleNode(settled(ConcurrentCalls::sameValueTwice)),
          singleNode(ConcurrentCalls::twoBroadcasts),
          singleNode(ConcurrentCalls::broadcastAndRead),
          singleNode(clients -> withSyncingTimer(clients, broadcast(clients, "c2", SECOND_VALUE))),
          singleNode(clients -> withSyncingTimer(clients, broadcast(clients, "c2", FIRST_VALUE))),
          singleNode(clients -> withSyncingTimer(clients, read(clients, "c2"))));

  /** Whether a test could run the calls in any order. Two timers would fire out of their order. */
  boolean isLegalInput() {
    return !equals(TWO_TIMERS);
  }

  private static ConcurrentCalls singleNode(Function<Clients, List<Call>> calls) {
    return new ConcurrentCalls(Sharing.CLIENTS, 1, calls);
  }

  /**
   * Creates a set of calls for a cluster of several nodes. Some sets use only two nodes, because a
   * third node could hide a bug by relaying a lost value.
   */
  private static ConcurrentCalls peers(int nodes, Function<Clients, List<Call>> calls) {
    return new ConcurrentCalls(Sharing.PEERS, nodes, calls);
  }

  private static ConcurrentCalls timers(Function<Clients, List<Call>> calls) {
    return new ConcurrentCalls(Sharing.TIMERS, 2, calls);
  }

  /** Adds a setup phase that broadcasts one value and lets it spread before the calls run. */
  private static Function<Clients, List<Call>> settled(Function<Clients, List<Call>> calls) {
    return clients -> {
      clients.deliverRequest("c0", "n0", new Body.Broadcast(SETTLED_VALUE));
      clients.cluster().advance(1500);
      clients.snapshotAcknowledged();
      return calls.apply(clients);
    };
  }

  private static Call broadcast(Clients clients, String client, long value) {
    return new Call(
        "broadcast " + value, clients.prepareRequest(client, "n0", new Body.Broadcast(value)));
  }

  private static Call read(Clients clients, String client) {
    return new Call("read", clients.prepareRequest(client, "n0", new Body.Read()));
  }

  private static List<Call> bothOrNone(Optional<Call> first, Optional<Call> second) {
    return first.isEmpty() || second.isEmpty() ? List.of() : List.of(first.get(), second.get());
  }

  /**
   * Broadcasts a value, then returns two calls: the node's next timer task and {@code other}.
   * Returns an empty list if the node has no timer.
   *
   * @param millis the virtual time to let pass after the broadcast, before choosing the timer
   */
  private static List<Call> withTimer(Clients clients, long millis, Call other) {
    clients.deliverRequest("c1", "n0", new Body.Broadcast(FIRST_VALUE));
    clients.cluster().advance(millis);
    return bothOrNone(timer(clients), Optional.of(other));
  }

  /**
   * Broadcasts a value, then returns two calls: {@code other}, and the node's timer tasks up to the
   * first that syncs. Returns an empty list if the handler has synced, or the node has no timer.
   */
  private static List<Call> withSyncingTimer(Clients clients, Call other) {
    int atStart = clients.syncedLength();
    clients.deliverRequest("c1", "n0", new Body.Broadcast(FIRST_VALUE));
    Runnable timers =
        () -> {
          for (int i = 0; i < MAX_TIMERS_BEFORE_SYNC && clients.syncedLength() == atStart; i++) {
            timer(clients).ifPresent(next -> next.code.run());
          }
        };
    boolean maySync = clients.syncedLength() == atStart && clients.pendingTimers() > 0;
    return maySync ? List.of(new Call("timers", timers), other) : List.of();
  }

  private static List<Call> broadcastAndRead(Clients clients) {
    return List.of(broadcast(clients, "c1", FIRST_VALUE), read(clients, "c2"));
  }

  private static List<Call> twoBroadcasts(Clients clients) {
    return List.of(broadcast(clients, "c1", FIRST_VALUE), broadcast(clients, "c2", SECOND_VALUE));
  }

  private static List<Call> sameValueTwice(Clients clients) {
    return Stream.of("c1", "c2")
        .map(client -> broadcast(clients, client, FIRST_VALUE).from(client))
        .toList();
  }

  private static List<Call> twoTimers(Clients clients) {
    clients.deliverRequest("c1", "n0", new Body.Broadcast(FIRST_VALUE));
    return bothOrNone(timer(clients), timer(clients));
  }

  private static List<Call> withMessage(Clients clients, Call other) {
    clients.deliverRequest("c1", "n1", new Body.Broadcast(FIRST_VALUE));
    return bothOrNone(messageFrom(clients, "n1"), Optional.of(other));
  }

  private static List<Call> twoMessages(Clients clients) {
    clients.deliverRequest("c1", "n1", new Body.Broadcast(FIRST_VALUE));
    clients.deliverRequest("c2", "n2", new Body.Broadcast(FIRST_VALUE));
    return bothOrNone(messageFrom(clients, "n1"), messageFrom(clients, "n2"));
  }

  private static List<Call> withReply(Clients clients, Call other) {
    clients.deliverRequest("c1", "n0", new Body.Broadcast(FIRST_VALUE));
    return bothOrNone(replyFrom(clients, "n1"), Optional.of(other));
  }

  private static List<Call> twoReplies(Clients clients) {
    clients.deliverRequest("c1", "n0", new Body.Broadcast(FIRST_VALUE));
    return bothOrNone(replyFrom(clients, "n1"), replyFrom(clients, "n2"));
  }

  private static List<Call> replyAndTimer(Clients clients) {
    clients.deliverRequest("c1", "n0", new Body.Broadcast(FIRST_VALUE));
    return bothOrNone(replyFrom(clients, "n1"), timer(clients));
  }

  private static Optional<Call> timer(Clients clients) {
    return takeTask(clients, "a timer", task -> task.message().isEmpty());
  }

  private static Optional<Call> messageFrom(Clients clients, String peer) {
    return awaitTask(clients, "a message from " + peer, task -> task.sender().equals(peer));
  }

  private static Optional<Call> replyFrom(Clients clients, String peer) {
    return awaitTask(
        clients,
        "a reply from " + peer,
        task ->
            task.sender().equals(peer)
                && task.message().filter(sent -> sent.inReplyTo().isPresent()).isPresent());
  }

  /** Like {@link #takeTask}, but waits up to {@link #MAX_WAIT_MILLIS} for a delayed message. */
  private static Optional<Call> awaitTask(
      Clients clients, String name, Predicate<NodeTask> filter) {
    Optional<Call> found = takeTask(clients, name, filter);
    for (int i = 0; i < MAX_WAIT_MILLIS && found.isEmpty(); i++) {
      clients.cluster().advance(1);
      found = takeTask(clients, name, filter);
    }
    return found;
  }

  /** Removes node n0's first matching task from the event loop, and returns it as a call. */
  private static Optional<Call> takeTask(Clients clients, String name, Predicate<NodeTask> filter) {
    return clients
        .cluster()
        .take(task -> task.node().equals("n0") && filter.test(task))
        .map(task -> new Call(name, task.code()));
  }

  /**
   * Returns two calls: one handles a broadcast, and the other runs the resulting tasks. Only tasks
   * that are due within {@link #MAX_STALL_NANOS} can overtake the handler.
   */
  private static List<Call> broadcastAndConsequences(Clients clients) {
    Set<NodeTask> before = Set.copyOf(clients.cluster().waiting());
    AtomicLong dueBy = new AtomicLong(clients.cluster().loop().now() + MAX_STALL_NANOS - 1);
    Call broadcast = broadcast(clients, "c1", FIRST_VALUE);
    Runnable handler =
        () -> {
          broadcast.code.run();
          dueBy.set(Long.MAX_VALUE);
        };
    Runnable consequences =
        () -> {
          for (int i = 0; i < MAX_CAUSED_TASKS; i++) {
            Optional<NodeTask> next =
                clients.cluster().takeDueBy(dueBy.get(), task -> !before.contains(task));
            if (next.isEmpty()) {
              return;
            }
            next.get().code().run();
          }
        };
    return List.of(new Call(broadcast.name, handler), new Call("follow-up tasks", consequences));
  }
}
