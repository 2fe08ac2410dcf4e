package glomers.common.testing;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.node.NodeRuntime;
import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;

/**
 * A node program in a {@link FakeEnvironment}, for tests of a part. A test sends it requests and
 * messages, advances its clock, and checks what it sends. Not thread-safe.
 *
 * <pre>{@code
 * TestNode node = TestNode.start(new MyProgram(), "n0", List.of("n0", "n1"));
 * node.send("n1", new Broadcast(7));
 * node.advance(Duration.ofMillis(500));
 * assertThat(node.takeSent()).isEmpty();
 * assertThat(node.ask("c1", new Read())).isEqualTo(new ReadOk(List.of(7L)));
 * }</pre>
 */
public final class TestNode {
  private final FakeEnvironment environment;
  private final Node node;
  private final Consumer<Message> receiver;
  private final ThreadCheck check; // null if the program's threads are simulated
  private long lastId;

  private TestNode(
      FakeEnvironment environment, Node node, Consumer<Message> receiver, ThreadCheck check) {
    this.environment = environment;
    this.node = node;
    this.receiver = receiver;
    this.check = check;
  }

  /**
   * Starts the program, and sends it {@code init}. The test fails if the program calls its node
   * from another thread.
   */
  public static TestNode start(
      NodeProgram program, String nodeId, List<String> nodeIds, String... args) {
    FakeEnvironment environment = new FakeEnvironment();
    NodeRuntime runtime = new NodeRuntime(environment);
    TestNode started =
        new TestNode(environment, runtime.node(), runtime::receive, new ThreadCheck());
    environment.onUse = started.check::onUse;
    started.run(() -> program.start(runtime.node(), List.of(args)));
    started.ask("c0", new Body.Init(nodeId, nodeIds));
    return started;
  }

  /**
   * Sends {@code init} to a program that a simulation has started in this environment.
   *
   * @param receiver lets the node handle a message
   */
  public static TestNode of(
      FakeEnvironment environment,
      Node node,
      Consumer<Message> receiver,
      String nodeId,
      List<String> nodeIds) {
    TestNode started = new TestNode(environment, node, receiver, null);
    started.ask("c0", new Body.Init(nodeId, nodeIds));
    return started;
  }

  /**
   * Limits the node's backlog, so that an endless loop fails the test instead of filling the heap.
   * The backlog consists of the pending timers and the messages that the test has not taken. While
   * it exceeds the limit, the program gets an {@link AssertionError} when it sends or sets a timer,
   * and so does the test when it calls {@link #ask}, {@link #advance} or {@link #takeSent}. By
   * default, there is no limit.
   *
   * @return this node
   */
  public TestNode limitBacklog(int max) {
    environment.limitBacklog(max);
    return this;
  }

  /**
   * Sends the node a request and returns its reply, which must come at once. Other messages that
   * the node sends are dropped: to see them, use {@link #request}.
   */
  public Body ask(String src, Body body) {
    long id = request(src, body);
    List<Message> answers =
        environment.takeSent().stream().filter(sent -> sent.inReplyTo().orElse(-1) == id).toList();
    if (answers.isEmpty()) {
      awaitThreads();
    }
    return NodeAssertions.onlyReply(body, answers);
  }

  /** Sends the node a request, and returns its {@code msg_id}. */
  public long request(String src, Body body) {
    lastId++;
    receive(Message.request(src, node.id(), lastId, body));
    return lastId;
  }

  /** Sends the node a message that expects no reply. */
  public void send(String src, Body body) {
    receive(Message.send(src, node.id(), body));
  }

  /** Sends the node the reply to a request of its own. */
  public void answer(Message request, Body body) {
    receive(Message.reply(request.dest(), node.id(), rpcId(request), body));
  }

  /** Sends the node a message that another node sent. */
  public void receive(Message message) {
    run(() -> receiver.accept(message));
  }

  /** The messages that the node sent since the last call, in order. */
  public List<Message> takeSent() {
    awaitThreads();
    return environment.takeSent();
  }

  public void advance(Duration time) {
    run(() -> environment.advance(time));
  }

  public Node node() {
    run(() -> {}); // the test is about to use it on this thread
    return node;
  }

  public FakeEnvironment environment() {
    run(() -> {});
    return environment;
  }

  private void run(Runnable code) {
    if (check == null) {
      code.run();
    } else {
      check.run(code);
    }
  }

  private void awaitThreads() {
    if (check != null) {
      check.awaitThreads();
    }
  }

  /** Returns the id that a reply to this message must name. */
  static long rpcId(Message request) {
    if (request.msgId().isEmpty()) {
      throw new NoSuchElementException(
          "the message to "
              + request.dest()
              + " has no msg_id, so it can't be answered. Send it with rpc.");
    }
    return request.msgId().orElseThrow();
  }
}
