package glomers.common.node;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/**
 * One node of the cluster: the whole interface that a program is written against. Its methods have
 * the names of Maelstrom's own libraries.
 *
 * <p>Thread-safe, except that handlers must be registered before the first message. Handlers and
 * callbacks run on the threads of the {@link Environment}: in a real process, on several at once.
 */
public final class Node {
  private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE); // about 292 years
  private final NodeRuntime runtime;
  private Disk disk; // null until the program asks for it; guarded by this

  Node(NodeRuntime runtime) {
    this.runtime = runtime;
  }

  /**
   * Registers the handler for requests of a type: a predefined one, or a record of the program's
   * own (see {@link Body}). The handler for a sealed interface gets each of its records.
   */
  public <B extends Body> void on(Class<B> type, Handler<B> handler) {
    runtime.on(type, handler);
  }

  /** This node's name, such as {@code n0}; empty before {@code init}. */
  public String id() {
    return runtime.cluster.id();
  }

  /** All nodes of the cluster, this one included, in the order of {@code init}; none before it. */
  public List<String> nodeIds() {
    return runtime.cluster.nodeIds();
  }

  /** All nodes of the cluster but this one, in the order of {@code init}; none before it. */
  public List<String> peers() {
    return runtime.cluster.peers();
  }

  /** Replies to a request. If the request has no {@code msg_id}, nothing is sent. */
  public void reply(Request<?> request, Body body) {
    if (request.msgId().isEmpty()) {
      runtime.environment.debug(new LogEntry.ReplyNotSent());
    }
    runtime.reply(request, body);
  }

  /** Sends a message that expects no reply. It may be lost. */
  public void send(String dest, Body body) {
    runtime.environment.send(Message.send(id(), dest, body));
  }

  /**
   * Sends a request and returns its reply as a future. Do not wait for it with {@code
   * toCompletableFuture().get()}: a blocked handler delays the messages behind it, and the reply
   * may be one of them. An exception that a callback throws goes to the next callback, or is logged
   * if there is none.
   *
   * @param replyType the type of a successful reply
   * @param timeout how long to wait, more than zero; a late reply is ignored
   * @return the reply, or an {@link RpcException} as the cause of a {@code CompletionException}:
   *     the error in the reply, {@code timeout}, or {@code malformed-request} for a reply of
   *     another type. In that last case, the request may have taken effect, although Maelstrom
   *     defines this code as a definite failure
   */
  public <R extends Body> CompletionStage<R> rpc(
      String dest, Body request, Class<R> replyType, Duration timeout) {
    Objects.requireNonNull(dest, "dest must not be null");
    Objects.requireNonNull(request, "request must not be null");
    MessageCodec.typeOf(Objects.requireNonNull(replyType, "replyType must not be null"));
    Objects.requireNonNull(timeout, "timeout must not be null");
    if (timeout.isZero() || timeout.isNegative()) {
      throw new IllegalArgumentException("timeout must be more than zero, but is " + timeout);
    }
    return runtime.rpcs.start(id(), dest, request, replyType, bounded(timeout));
  }

  /**
   * Runs the task once, when the delay has passed: zero or more. An exception that it throws is
   * logged.
   */
  public Environment.Timer runLater(Duration delay, Runnable task) {
    Objects.requireNonNull(delay, "delay must not be null");
    Objects.requireNonNull(task, "task must not be null");
    if (delay.isNegative()) {
      throw new IllegalArgumentException("delay must not be negative, but is " + delay);
    }
    runtime.failures.timerSet();
    return runtime.environment.runLater(
        bounded(delay), () -> runtime.failures.runTask(task, false));
  }

  /**
   * Runs the task again and again. The first run is one interval after {@code init}, or after this
   * call if that is later. Each further run is one interval after the last has ended, so runs never
   * overlap. If the task throws an exception, that is logged, and the task still runs again.
   *
   * <p>Under Maelstrom, peers are sure to exist only once {@code topology} has arrived. If a task
   * sends messages even when the node has no values, start it in the handler for {@code topology}.
   *
   * <p>With a short interval, the task may run before the caller has stored the timer. If the task
   * cancels it, create and cancel the timer under one lock.
   *
   * @param interval more than zero
   * @return a timer that any thread, or the task itself, can cancel; a run that has begun finishes
   */
  public Environment.Timer every(Duration interval, Runnable task) {
    Objects.requireNonNull(interval, "interval must not be null");
    Objects.requireNonNull(task, "task must not be null");
    if (interval.isZero() || interval.isNegative()) {
      throw new IllegalArgumentException("interval must be more than zero, but is " + interval);
    }
    PeriodicTask periodic = new PeriodicTask(runtime, interval, task);
    runtime.startAfterInit(periodic);
    return periodic;
  }

  /** The time since an arbitrary origin, in nanoseconds: simulated if the environment is. */
  public long nanoTime() {
    return runtime.environment.nanoTime();
  }

  /** The only randomness a program may use: a simulation repeats it from its seed. */
  public RandomGenerator random() {
    return runtime.environment.random();
  }

  /** What this node finds again if it crashes and is started again. */
  public synchronized Disk disk() {
    disk = disk == null ? new Disk(runtime.environment) : disk;
    return disk;
  }

  /** Writes a line to the node's log (STDERR under Maelstrom: STDOUT is the wire). */
  public void log(String text) {
    runtime.environment.log(text);
  }

  private static Duration bounded(Duration time) {
    return time.compareTo(FOREVER) > 0 ? FOREVER : time;
  }
}
