package glomers.common.node;

import glomers.common.protocol.Body;
import glomers.common.protocol.ErrorCode;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.common.protocol.RecordMapper;
import glomers.common.protocol.Unbound;
import glomers.common.protocol.Unreadable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The RPCs of a node that wait for a reply. Thread-safe.
 *
 * <p>Invariant: every entry has a timer that removes it, so no entry outlives its timeout, even if
 * no reply ever arrives. The thread that removes an entry completes its future, so this happens
 * once.
 */
final class PendingRpcs {
  /** How many may wait during a partition. A map that grows to this size is slower. */
  private static final int USUAL = 1000;

  /** Limits {@link #loggedMismatches}, because a peer may invent any number of types. */
  private static final int MAX_MISMATCHES = 100;

  private final Environment environment;
  private final FailureLog failures;
  private final Predicate<String> hasHandler; // for a message type
  private final AtomicLong lastId = new AtomicLong();
  private final Map<Long, Rpc<?>> pending = new ConcurrentHashMap<>(USUAL);
  // Pairs of an expected reply type and the type that arrived instead.
  private final Set<List<String>> loggedMismatches = ConcurrentHashMap.newKeySet();

  PendingRpcs(Environment environment, FailureLog failures, Predicate<String> hasHandler) {
    this.environment = environment;
    this.failures = failures;
    this.hasHandler = hasHandler;
    lastId.set(environment.lastRpc()); // a late reply to an earlier life must answer no new request
  }

  <R extends Body> CompletionStage<R> start(
      String src, String dest, Body request, Class<R> replyType, Duration timeout) {
    Long id = lastId.incrementAndGet();
    Stage<R> stage = new Stage<>(failures);
    Rpc<R> rpc = new Rpc<>(id, dest, replyType, timeout, stage);
    pending.put(id, rpc);
    rpc.timer = environment.runLater(timeout, rpc);
    environment.send(Message.request(src, dest, id, request));
    return stage;
  }

  /**
   * Completes the RPC that a reply belongs to. Ignores a reply that is late, repeated, to no
   * request, or from a node that the request was not sent to.
   */
  void answer(long id, String src, Body body) {
    Rpc<?> rpc = pending.get(id);
    if (rpc != null && rpc.dest.equals(src) && pending.remove(id, rpc)) {
      rpc.timer.cancel();
      rpc.complete(body);
    } else {
      environment.debug(new LogEntry.Ignored(src, id, body));
    }
  }

  int size() {
    return pending.size();
  }

  /** An RPC, and the task of its timer. */
  private final class Rpc<R extends Body> implements Environment.Timeout {
    private final Long id; // a key of the map, made once
    private final String dest;
    private final Class<R> replyType;
    private final Duration timeout;
    private final Stage<R> stage;
    private volatile Environment.Timer timer = () -> {}; // until it is set

    Rpc(Long id, String dest, Class<R> replyType, Duration timeout, Stage<R> stage) {
      this.id = id;
      this.dest = dest;
      this.replyType = replyType;
      this.timeout = timeout;
      this.stage = stage;
    }

    @Override
    public String dest() {
      return dest;
    }

    @Override
    public long msgId() {
      return id;
    }

    /** Expires. */
    @Override
    public void run() {
      if (pending.remove(id, this)) {
        Supplier<String> text = () -> "no reply from " + dest + " in " + timeout.toMillis() + " ms";
        environment.debug(new LogEntry.Expired(id, dest, timeout.toMillis()));
        fail(ErrorCode.TIMEOUT.code(), text);
        failures.look();
      }
    }

    void complete(Body answer) {
      String wanted = MessageCodec.typeOf(replyType);
      Body body = answer;
      try {
        if (answer instanceof Unbound unbound && unbound.type().equals(wanted)) {
          body = RecordMapper.read(unbound, replyType);
        }
      } catch (IllegalArgumentException e) {
        environment.report(new LogEntry.ReplyUnreadable(dest, e));
        body = new Body.Error(ErrorCode.CRASH, e.toString());
      }
      if (replyType.isInstance(body)) {
        if (!stage.hasCallback() || hasHandler.test(wanted)) {
          environment.debug(new LogEntry.Completed(stage.hasCallback()));
        }
        stage.complete(replyType.cast(body));
        return;
      }
      if (body instanceof Body.Error error) {
        fail(error.code(), error::text);
      } else {
        logUnexpectedReply(wanted, body);
        String text = " answered with " + MessageCodec.text(body) + " instead of " + wanted;
        fail(ErrorCode.MALFORMED_REQUEST.code(), () -> dest + text);
      }
    }

    /**
     * Logs a reply that fails this RPC without being an error. Only the first reply of each wrong
     * type is logged at the usual level, because retries may cause thousands.
     */
    private void logUnexpectedReply(String wanted, Body body) {
      String type = body instanceof Unreadable bad ? bad.type() : MessageCodec.typeOf(body);
      LogEntry entry = new LogEntry.WrongReply(wanted, dest, body);
      boolean isWrongType = !type.equals(wanted) && !type.equals("error");
      if (isWrongType
          && loggedMismatches.size() < MAX_MISMATCHES
          && loggedMismatches.add(List.of(wanted, type))) {
        environment.report(entry);
      } else {
        environment.debug(entry);
      }
    }

    private void fail(int code, Supplier<String> text) {
      // Wrapped as derived stages do, so that all callbacks see the same.
      stage.completeExceptionally(new Failure(new RpcException(code, text)));
    }
  }

  /** Like its cause, it has no stack trace: that would show only who delivers messages. */
  private static final class Failure extends CompletionException {
    private static final long serialVersionUID = 1L;

    Failure(RpcException cause) {
      super(null, cause);
    }

    @Override
    public String getMessage() {
      return getCause().toString();
    }

    @Override // without the lock, which takes longer than the rest
    public Throwable fillInStackTrace() {
      return this;
    }

    @Override
    public String toString() {
      return CompletionException.class.getName() + ": " + getMessage();
    }
  }
}
