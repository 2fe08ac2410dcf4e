package glomers.workbench.explore;

import glomers.common.node.Environment;
import glomers.common.node.NodeProgram;
import glomers.common.node.NodeRuntime;
import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.workbench.guard.GuardedEnvironment;
import glomers.workbench.guard.GuardedNode;
import glomers.workbench.guard.Orders;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.guard.Statics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A running node and its {@link Environment}. The node's clock stands still, and jumps to a timer's
 * time when that timer fires. So the node's behaviour depends only on its inputs and their order.
 * Not thread-safe.
 */
final class ReplayedNode implements Environment, GuardedNode {
  /** The client. Partitions never cut its links. */
  static final String CLIENT = "c1";

  private static final int INIT_ID = 1;
  private static final int TOPOLOGY_ID = 2;

  private final TreeSet<Task> timers =
      new TreeSet<>(Comparator.comparingLong(Task::due).thenComparingLong(Task::number));
  private final String id;
  private final ProgramGuard guard;
  private final Statics.OfNode statics;
  private final RandomGenerator random;
  private final Orders orders = new Orders(0);
  private final MessageIds ids;
  private final NodeRuntime runtime;
  private List<Message> sent = new ArrayList<>();
  private long now;
  private long timerCount;

  /**
   * Starts a node, and delivers {@code init} and {@code topology}.
   *
   * @param index the node's index
   * @throws GivenUpException if code of the program fails
   */
  ReplayedNode(
      Supplier<NodeProgram> program,
      List<String> args,
      Bound bound,
      int index,
      EventInterner inputs,
      ProgramGuard guard) {
    id = bound.nodeIds().get(index);
    this.guard = guard;
    statics = guard.newStatics();
    runtime = new NodeRuntime(new GuardedEnvironment(this, guard));
    ids = new MessageIds(inputs);
    random = new SplittableRandom(index);
    call(() -> "starting", () -> program.get().start(runtime.node(), args));
    receive(Message.request(CLIENT, id, INIT_ID, new Body.Init(id, bound.nodeIds())));
    receive(Message.request(CLIENT, id, TOPOLOGY_ID, new Body.Topology(bound.neighbours())));
  }

  /** Delivers a message to the node. */
  void receive(Message message) {
    Message inward = ids.inward(message);
    call(() -> "handling " + MessageCodec.text(message.body()), () -> runtime.receive(inward));
  }

  private void call(Supplier<String> does, Runnable code) {
    statics.enter();
    guard
        .call(this, does, code)
        .ifPresent(
            problem -> {
              throw new GivenUpException(problem);
            });
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public Optional<Orders> orders() {
    return Optional.of(orders);
  }

  /**
   * Fires the timer that is due first; of timers due at the same time, the one that was set first.
   */
  void fire() {
    Task task = timers.pollFirst();
    now = task.due;
    call(() -> "running a timer task", task.action);
  }

  /** The messages that the node sent since the last call, in order. */
  List<Message> takeSent() {
    List<Message> taken = sent;
    sent = new ArrayList<>();
    return taken;
  }

  /** When the next timer is due on the node's own clock, in nanoseconds. */
  OptionalLong nextDue() {
    return timers.isEmpty() ? OptionalLong.empty() : OptionalLong.of(timers.first().due);
  }

  /** Keeps the encoded form: two messages are equal if their lines on the wire are equal. */
  @Override
  public void send(Message message) {
    sent.add(ids.outward(message.withBody(MessageCodec.unbound(message.body()))));
  }

  @Override
  public Timer runLater(Duration delay, Runnable task) {
    long nanos = delay.toNanos();
    if (nanos >= Long.MAX_VALUE - now) {
      return () -> {}; // a time beyond the clock's range never comes
    }
    Task added = new Task(now + nanos, timerCount++, task);
    timers.add(added);
    return () -> timers.remove(added);
  }

  @Override
  public long nanoTime() {
    return now;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public void log(String text) {
    // A trace is replayed thousands of times, so its log would repeat.
  }

  private record Task(long due, long number, Runnable action) {}

  /**
   * Renames the {@code msg_id}s of one node. A node numbers its requests in order, so the id of a
   * request depends on the requests before it. That makes no difference to the receiver, which only
   * returns the id. Here the id depends only on the receiver, the body, and how many such requests
   * came before. Not thread-safe.
   */
  private static final class MessageIds {
    private final EventInterner inputs;
    private final Map<Request, Integer> counts = new LinkedHashMap<>();
    private final Map<Long, Long> ownIds = new LinkedHashMap<>();

    MessageIds(EventInterner inputs) {
      this.inputs = inputs;
    }

    /** Renames the id in a message from the node. */
    Message outward(Message message) {
      if (message.msgId().isEmpty()) {
        return message;
      }
      Request request = new Request(message.dest(), message.body());
      int count = counts.merge(request, 1, Integer::sum);
      long id = inputs.idOf(message.src(), message.dest(), message.body(), count);
      ownIds.put(id, message.msgId().getAsLong());
      return new Message(
          message.src(), message.dest(), OptionalLong.of(id), message.inReplyTo(), message.body());
    }

    /** Restores the node's own id in a message to the node. */
    Message inward(Message message) {
      if (message.inReplyTo().isEmpty()) {
        return message;
      }
      long id = message.inReplyTo().getAsLong();
      long own = ownIds.getOrDefault(id, -1L); // a reply to no request of the node stays one
      return new Message(
          message.src(), message.dest(), message.msgId(), OptionalLong.of(own), message.body());
    }

    private record Request(String dest, Body body) {}
  }
}
