package glomers.common.node;

import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Init;
import glomers.common.protocol.Body.InitOk;
import glomers.common.protocol.Body.Predefined;
import glomers.common.protocol.ErrorCode;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.common.protocol.RecordMapper;
import glomers.common.protocol.Unbound;
import glomers.common.protocol.Unreadable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Dispatches a node's incoming messages to its handlers and pending RPCs. Processes, simulations
 * and tests call this class; programs use {@link Node} instead. Thread-safe, but the program must
 * be started before the first message arrives.
 */
public final class NodeRuntime {
  final Environment environment;
  final FailureLog failures;
  final PendingRpcs rpcs;
  volatile Cluster cluster = new Cluster("", List.of(), List.of());
  private final Map<String, Registration<?>> handlers = new ConcurrentHashMap<>();
  private final Queue<PeriodicTask> unstarted = new ConcurrentLinkedQueue<>();
  private final Node node;

  /** The cluster's membership. All fields are empty until the {@code init} message arrives. */
  record Cluster(String id, List<String> nodeIds, List<String> peers) {}

  private record Registration<B extends Body>(Class<? extends B> type, Handler<B> handler) {
    void handle(Request<Body> request, Body body) throws Exception {
      handler.handle(
          new Request<B>(request.src(), request.dest(), request.msgId(), type.cast(body)));
    }
  }

  /** Creates a node that has no handlers yet and is waiting for {@code init}. */
  public NodeRuntime(Environment environment) {
    this.environment = Objects.requireNonNull(environment, "environment");
    this.failures = new FailureLog(environment);
    this.rpcs = new PendingRpcs(environment, failures, handlers::containsKey);
    this.node = new Node(this);
  }

  /** Returns the node to pass to the program. */
  public Node node() {
    return node;
  }

  /** Whether {@code init} has arrived. Until then, every other request is refused. */
  public boolean initialized() {
    return !cluster.id.isEmpty();
  }

  /** Returns the number of RPCs that have neither received a reply nor timed out. */
  public int pendingRpcs() {
    return rpcs.size();
  }

  /** Handles a message. An invalid request or a handler's exception is logged, not thrown. */
  public void receive(Message message) {
    // The sender's record class may differ from ours, so convert a custom body to JSON.
    Body body = MessageCodec.unbound(message.body());
    if (message.inReplyTo().isPresent()) {
      rpcs.answer(message.inReplyTo().getAsLong(), message.src(), body);
    } else {
      serve(new Request<>(message.src(), message.dest(), message.msgId(), body));
    }
    failures.look();
  }

  <B extends Body> void on(Class<B> type, Handler<B> handler) {
    for (Class<?> record : recordsOf(type)) {
      register(record.asSubclass(type), handler);
    }
  }

  /** Returns a record itself, or the records that a sealed interface permits, each once. */
  private static Set<Class<?>> recordsOf(Class<?> type) {
    Set<Class<?>> records = new LinkedHashSet<>();
    if (type.isInterface() && type.isSealed()) {
      for (Class<?> permitted : type.getPermittedSubclasses()) {
        records.addAll(recordsOf(permitted));
      }
    } else {
      records.add(type);
    }
    return records;
  }

  private <B extends Body> void register(Class<? extends B> type, Handler<B> handler) {
    String name = MessageCodec.typeOf(type);
    if (type == Init.class) {
      throw new IllegalArgumentException(
          "Init can't have a handler: the library replies to init itself");
    }
    if (!Predefined.class.isAssignableFrom(type)) {
      RecordMapper.prepare(type);
    }
    Registration<?> existing = handlers.putIfAbsent(name, new Registration<>(type, handler));
    if (existing != null) {
      throw new IllegalArgumentException(
          existing.type == type
              ? type.getSimpleName() + " already has a handler"
              : "two different records can't share the message type '" + name + "'");
    }
  }

  /** Sends a reply, unless the request has no {@code msg_id}. */
  void reply(Request<?> request, Body body) {
    if (request.msgId().isPresent()) {
      // Before init, a node knows its name only from the request.
      String src = initialized() ? cluster.id : request.dest();
      environment.send(Message.reply(src, request.src(), request.msgId().getAsLong(), body));
    }
  }

  void startAfterInit(PeriodicTask task) {
    unstarted.add(task); // before the check, so that a concurrent init can't miss it
    if (initialized()) {
      startPeriodicTasks();
    }
  }

  private void startPeriodicTasks() {
    for (PeriodicTask task = unstarted.poll(); task != null; task = unstarted.poll()) {
      task.scheduleNext();
    }
  }

  private void serve(Request<Body> request) {
    Body body = request.body();
    if (body instanceof Init init) {
      init(request, init);
    } else if (initialized()
        || (body instanceof Unreadable unreadable && unreadable.type().equals("init"))) {
      handle(request);
    } else {
      refuse(request, new Body.Error(ErrorCode.TEMPORARILY_UNAVAILABLE, "no init yet"));
    }
  }

  private void init(Request<Body> request, Init init) {
    if (init.nodeId().isEmpty() || !init.nodeIds().contains(init.nodeId())) {
      String text = "body.node_ids must hold body.node_id, \"" + init.nodeId() + "\"";
      refuse(request, new Body.Error(ErrorCode.MALFORMED_REQUEST, text));
      return;
    }
    if (!initialized()) {
      List<String> peers = new ArrayList<>(init.nodeIds());
      peers.removeAll(List.of(init.nodeId()));
      cluster = new Cluster(init.nodeId(), init.nodeIds(), Collections.unmodifiableList(peers));
    }
    reply(request, new InitOk());
    startPeriodicTasks();
  }

  private void handle(Request<Body> request) {
    Body body = request.body();
    String type =
        body instanceof Unreadable unreadable ? unreadable.type() : MessageCodec.typeOf(body);
    Registration<?> registration = handlers.get(type);
    try {
      if (body instanceof Unbound unbound) {
        body =
            registration == null
                ? unbound.unknown()
                : RecordMapper.read(unbound, registration.type);
      }
      if (body instanceof Unreadable unreadable) {
        refuse(request, unreadable.problem());
      } else if (registration == null) {
        refuse(request, new Body.Error(ErrorCode.NOT_SUPPORTED, "no handler for " + type));
      } else {
        registration.handle(request, body);
      }
    } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
      environment.report(new LogEntry.HandlerFailed(request.body(), request.src(), e));
      reply(request, new Body.Error(ErrorCode.CRASH, e.toString()));
    }
  }

  private void refuse(Request<?> request, Body.Error error) {
    environment.report(new LogEntry.Refused(request.src(), error));
    reply(request, error);
  }
}
