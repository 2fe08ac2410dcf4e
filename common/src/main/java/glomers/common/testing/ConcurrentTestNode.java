package glomers.common.testing;

import glomers.common.node.NodeProgram;
import glomers.common.node.NodeRuntime;
import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A node program in a {@link ConcurrentEnvironment}, for tests of its locks. Many threads may send
 * it requests at once, and a test can act in the middle of a handler. Thread-safe.
 *
 * <pre>{@code
 * ConcurrentTestNode node = ConcurrentTestNode.start(new MyProgram(), "n0", List.of("n0"));
 * Supplier<Body> read = node.onFirst(BroadcastOk.class, () -> node.ask("c2", new Read()));
 * node.ask("c1", new Broadcast(7));
 * assertShows(read.get(), List.of(7L)); // 7 was stored before it was acknowledged
 * }</pre>
 */
public final class ConcurrentTestNode {
  private static final long TIMEOUT_SECONDS = 10;

  private final List<Consumer<Message>> listeners = new CopyOnWriteArrayList<>();
  private final Map<Long, Queue<Message>> replies = new ConcurrentHashMap<>(); // by msg_id
  private final ConcurrentEnvironment environment = new ConcurrentEnvironment(this::sent);
  private final NodeRuntime runtime = new NodeRuntime(environment);
  private final AtomicLong lastId = new AtomicLong();
  private final Class<?> program;
  private final String nodeId;

  private ConcurrentTestNode(Class<?> program, String nodeId) {
    this.program = program;
    this.nodeId = nodeId;
  }

  /** Starts the program, and sends it {@code init}. */
  public static ConcurrentTestNode start(
      NodeProgram program, String nodeId, List<String> nodeIds, String... args) {
    ConcurrentTestNode started = new ConcurrentTestNode(program.getClass(), nodeId);
    program.start(started.runtime.node(), List.of(args));
    if (started.ask("c0", new Body.Init(nodeId, nodeIds)) instanceof Body.Error error) {
      throw new AssertionError("the node refused init: " + error.text());
    }
    return started;
  }

  /**
   * Runs the request's handler on this thread, and returns its reply.
   *
   * @throws AssertionError if the handler throws, or does not send {@code src} exactly one reply
   */
  public Body ask(String src, Body body) {
    long id = lastId.incrementAndGet();
    replies.put(id, new ConcurrentLinkedQueue<>());
    runtime.receive(Message.request(src, nodeId, id, body));
    List<Message> got =
        replies.remove(id).stream().filter(reply -> reply.dest().equals(src)).toList();
    if (got.size() != 1 || got.get(0).body() instanceof Body.Error) {
      assertNoException(); // an exception would be the better explanation
    }
    return NodeAssertions.onlyReply(body, got);
  }

  /**
   * Like {@link #ask}, but the handler runs on a new thread, which holds none of this thread's
   * locks. Fails the test if the handler takes more than ten seconds.
   */
  public Body askOnAnotherThread(String src, Body body) {
    FutureTask<Body> reply = new FutureTask<>(() -> ask(src, body));
    Thread thread = new Thread(reply, "handler");
    thread.setDaemon(true);
    thread.start();
    return await(reply);
  }

  /** Sends the node a message that expects no reply, and runs its handler on this thread. */
  public void send(String src, Body body) {
    runtime.receive(Message.send(src, nodeId, body));
  }

  /** Sends the node the reply to a request of its own. */
  public void answer(Message request, Body body) {
    runtime.receive(Message.reply(request.dest(), nodeId, TestNode.rpcId(request), body));
  }

  /**
   * From now on, runs the action whenever the node sends this type of body, on the sending thread.
   */
  public void onEach(Class<? extends Body> type, Consumer<Message> action) {
    listeners.add(message -> {
      if (type.isInstance(message.body())) {
        action.accept(message);
      }
    });
  }

  /**
   * Like {@link #onEach}, but runs the action only once. The sending handler waits for it, and
   * keeps its locks meanwhile.
   *
   * @return the action's result. Getting it fails the test if the action has failed or has not run.
   */
  public <T> Supplier<T> onFirst(Class<? extends Body> type, Supplier<T> action) {
    FutureTask<T> result = new FutureTask<>(action::get); // runs at most once
    onEach(type, message -> result.run());
    return () -> {
      if (!result.isDone()) {
        assertNoException();
        throw new AssertionError("expected the node to send " + type.getSimpleName());
      }
      return await(result);
    };
  }

  /** Returns the messages that the node sent since the last call, except for its replies. */
  public List<Message> takeRequests() {
    return environment.takeSent().stream().filter(sent -> sent.inReplyTo().isEmpty()).toList();
  }

  /** See {@link ConcurrentEnvironment#fireTimers}. */
  public void fireTimers() {
    environment.fireTimers();
  }

  /** Returns the number of the node's RPCs that wait for a reply. */
  public int pendingRpcs() {
    return runtime.pendingRpcs();
  }

  /**
   * Fails the test if a handler, a timer or a callback has thrown an exception. The runtime only
   * logs these.
   */
  public void assertNoException() {
    environment.assertNoException(program);
  }

  private void sent(Message message) {
    Queue<Message> waiting = replies.get(message.inReplyTo().orElse(-1));
    if (waiting != null) {
      waiting.add(message);
    }
    listeners.forEach(listener -> listener.accept(message));
  }

  private static <T> T await(Future<T> result) {
    try {
      return result.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof AssertionError failure
          ? failure
          : new AssertionError(e.getCause());
    } catch (TimeoutException e) {
      throw new AssertionError(
          "the handler did not return within "
              + TIMEOUT_SECONDS
              + " s. Does another handler hold a lock while it sends?",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }
}
