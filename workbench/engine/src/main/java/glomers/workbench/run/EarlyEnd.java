package glomers.workbench.run;

import glomers.common.protocol.Body;
import glomers.workbench.checker.SetFull;
import glomers.workbench.history.Operation;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.LongList;
import glomers.workbench.run.watch.Coverage;
import glomers.workbench.workload.Client;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Ends a recovery in real time as soon as more waiting could change nothing: the nodes are
 * quiescent, and every node shows every value.
 *
 * <p>An observer reads from the nodes to find that out, once. These reads must not help a program
 * that passes values on only when a message arrives. So the observer waits until messages have
 * brought every value to every node, unless no read of the test was stale: then no value waits for
 * a message. If a node lacks a value even so, the recovery begins again. The reads, and what nodes
 * send after them, are not counted.
 *
 * <p>Confined to the event-loop thread.
 */
final class EarlyEnd {
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** If values waited for the next message, one of so many would have been stale. */
  private static final int ENOUGH_VALUES = 20;

  private final EventLoop loop;
  private final Recovery recovery;
  private final Coverage coverage;
  private final Client observer;
  private final List<String> nodes;
  private final long[] acknowledged;
  private final Set<Long> refused; // no node need have them
  private final boolean neverStale;
  private long[] shown; // by the first node that replied; null before that
  private boolean everywhere = true;
  private int waiting; // for so many replies

  /**
   * @param history the operations, all of which have ended
   */
  EarlyEnd(
      EventLoop loop,
      Recovery recovery,
      Coverage coverage,
      Client observer,
      List<String> nodes,
      Collection<Operation> history) {
    this.loop = loop;
    this.recovery = recovery;
    this.coverage = coverage;
    this.observer = observer;
    this.nodes = nodes;
    acknowledged = broadcasts(history, Operation.Type.OK).distinct().toArray();
    refused =
        broadcasts(history, Operation.Type.FAIL)
            .boxed()
            .collect(Collectors.toCollection(LinkedHashSet::new));
    SetFull.Result soFar = SetFull.check(history);
    neverStale =
        soFar.stableCount() >= ENOUGH_VALUES && soFar.stale().isEmpty() && soFar.lost().isEmpty();
  }

  private static LongStream broadcasts(Collection<Operation> history, Operation.Type type) {
    return history.stream()
        .filter(operation -> operation.isBroadcast() && operation.type() == type)
        .mapToLong(Operation::broadcastValue);
  }

  /** Looks at the nodes now, and then every 50 ms, until they can be read. */
  void watch() {
    if (recovery.isOver()) {
      return;
    }
    if (recovery.isQuiet() && (neverStale || coverage.isComplete(refused))) {
      recovery.observed();
      waiting = nodes.size();
      nodes.forEach(node -> observer.rpc(node, new Body.Read(), ANSWER_NANOS, this::answered));
    } else {
      loop.after(STEP_NANOS, this::watch);
    }
  }

  private void answered(Client.Reply reply) {
    everywhere &=
        reply instanceof Client.Reply.Answer answer
            && answer.packet().shown().filter(this::isComplete).isPresent();
    waiting--;
    if (waiting == 0 && everywhere) {
      recovery.end();
    } else if (waiting == 0) {
      recovery.beginAgain();
    }
  }

  /** Whether a node shows every acknowledged value, and the same values as the others. */
  private boolean isComplete(LongList list) {
    long[] values =
        IntStream.range(0, list.size()).mapToLong(list::getLong).sorted().distinct().toArray();
    if (shown == null) {
      shown = values;
      return Arrays.stream(acknowledged).allMatch(v -> Arrays.binarySearch(values, v) >= 0);
    }
    return Arrays.equals(shown, values);
  }
}
