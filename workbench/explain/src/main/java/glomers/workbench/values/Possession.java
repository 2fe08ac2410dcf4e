package glomers.workbench.values;

import glomers.workbench.history.Operation;
import glomers.workbench.history.ReadLog;
import glomers.workbench.history.ValueIndex;
import glomers.workbench.journal.Transmission;
import glomers.workbench.network.Crashes;
import glomers.workbench.network.InjectedFault;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * From when to when each node had each value, according to the records. A node has a value from the
 * first broadcast, message or read that shows it, until the node crashes. Not thread-safe.
 */
public final class Possession {
  /** The time of an event that never happened. */
  public static final long NEVER = Long.MAX_VALUE;

  private final Calls calls;
  final HandlingTimes handling;
  private final ValueIndex columns = new ValueIndex(); // a broadcast value's position is its column
  private final Map<String, List<Life>> lives = new LinkedHashMap<>(); // by node, in order
  private final Map<String, long[]> received = new LinkedHashMap<>(); // by node and column
  private final boolean mayShare;
  private boolean invents; // whether a read showed a value that nobody broadcast

  /**
   * An interval in which a node had a value.
   *
   * @param until when it ended, usually by a crash, or {@link #NEVER}
   */
  public record Holding(long from, long until) {}

  /** The time from a start of a node to its next crash. */
  private final class Life {
    final long begin;
    final Optional<InjectedFault> crash;
    final long end;
    final long[] since = new long[columns.size()];
    // When the node first sent or showed each value, or could handle a peer's message with it.
    final long[] handled = new long[columns.size()];

    Life(long begin, Optional<InjectedFault> crash) {
      this.begin = begin;
      this.crash = crash;
      end = crash.map(InjectedFault::begin).orElse(NEVER);
    }

    boolean isRestart() {
      return begin != Long.MIN_VALUE;
    }

    long since(long value) {
      return timeOf(since, value);
    }
  }

  /**
   * @param mayShare whether any node sent a message to another node or to a service
   */
  Possession(
      List<String> nodes, Calls calls, Crashes crashes, HandlingTimes handling, boolean mayShare) {
    this.mayShare = mayShare;
    this.handling = handling;
    this.calls = calls;
    calls.all().stream()
        .map(ClientCall::begin)
        .filter(Operation::isBroadcast)
        .map(Operation::broadcastValue)
        .distinct()
        .forEach(columns::add);
    for (String node : nodes) {
      List<Life> own = new ArrayList<>();
      long begin = Long.MIN_VALUE;
      for (InjectedFault crash : crashes.of(node)) {
        own.add(new Life(begin, Optional.of(crash)));
        begin = crash.endFor(node);
      }
      own.add(new Life(begin, Optional.empty()));
      lives.put(node, own);
      received.put(node, new long[columns.size()]);
    }
    forgetMessages();
  }

  /** Keeps only what the clients' broadcasts and reads show. */
  void forgetMessages() {
    received.values().forEach(times -> Arrays.fill(times, NEVER));
    lives.values().forEach(own -> own.forEach(life -> Arrays.fill(life.since, NEVER)));
    lives.values().forEach(own -> own.forEach(life -> Arrays.fill(life.handled, NEVER)));
    lives.keySet().forEach(this::learnFromReads);
    for (ClientCall call : calls.all()) {
      if (call.begin().isBroadcast()) {
        int column = columns.positionOf(call.begin().broadcastValue());
        long time = call.begin().time();
        lower(received.get(call.node()), time, column);
        // A request may be lost in a crash. Under Maelstrom, it may also wait for the restart.
        boolean neverCrashes = lives.get(call.node()).size() == 1;
        lifeAt(call.node(), handling.arrival(call))
            .filter(life -> neverCrashes || call.worked() || handling.hasArrived(call))
            .ifPresent(life -> lower(life.since, Math.max(time, life.begin), column));
      }
    }
  }

  /** Records a message that carried some values. */
  void learn(Transmission message, long[] values) {
    int[] carried = new int[values.length];
    Arrays.setAll(carried, i -> columns.positionOf(values[i]));
    Optional<Life> sender = lifeAt(message.src(), message.sent());
    sender.ifPresent(life -> lower(life.handled, message.sent(), carried));
    // Only what it sends shows that a node got a value back from its disk.
    sender.filter(Life::isRestart).ifPresent(life -> lower(life.since, message.sent(), carried));
    if (message.isDelivered()) {
      long handled = handling.of(message.dest(), message.arrived());
      Optional<Life> receiver = lifeAt(message.dest(), message.arrived());
      receiver.ifPresent(life -> lower(life.since, message.arrived(), carried));
      receiver.ifPresent(life -> lower(life.handled, handled, carried));
      lower(received.get(message.dest()), message.arrived(), carried);
    }
  }

  /**
   * Returns when a node had a value, in order, for drawings. An interval begins when the node could
   * handle the value, and has no length if the node crashed at that instant.
   */
  List<Holding> shown(String node, long value) {
    return lives.get(node).stream()
        .filter(life -> life.since(value) != NEVER)
        .map(life -> new Holding(Math.max(life.since(value), handled(life, node, value)), life.end))
        .filter(held -> held.from != NEVER && held.from <= held.until)
        .toList();
  }

  private long handled(Life life, String node, long value) {
    return calls.broadcastsOf(value).stream()
        .filter(call -> call.node().equals(node) && call.begin().time() >= life.since(value))
        .mapToLong(handling::of)
        .reduce(life.handled[columns.positionOf(value)], Math::min);
  }

  /** When a node first had a value. */
  long had(String node, long value) {
    for (Life life : lives.get(node)) {
      long since = life.since(value);
      if (since != NEVER) {
        return since;
      }
    }
    return NEVER;
  }

  /** When a node first had a value after its last crash, or at all if it never crashed. */
  long keptSince(String node, long value) {
    List<Life> own = lives.get(node);
    return own.getLast().since(value);
  }

  /** Whether a node had a value at a time, and did not crash at that moment. */
  boolean holds(String node, long value, long time) {
    return lives.get(node).stream().anyMatch(life -> life.since(value) <= time && time < life.end);
  }

  /** The crash that took a value from a node, if the node did not have it again before a time. */
  Optional<InjectedFault> takenBy(String node, long value, long before) {
    return lives.get(node).stream()
        .filter(life -> life.since(value) < before)
        .reduce((earlier, last) -> last)
        .filter(life -> life.end < before)
        .flatMap(life -> life.crash);
  }

  /**
   * When a message or a client's broadcast first brought a value to a node, even if it was down.
   */
  long received(String node, long value) {
    return timeOf(received.get(node), value);
  }

  /** Tests whether a node can have known a value at a time, or may have invented it. */
  LongPredicate mayKnow(String node, long time) {
    long[] arrivals = received.get(node);
    return value ->
        timeOf(arrivals, value) <= time
            || had(node, value) <= time
            || (invents && columns.positionOf(value) < 0);
  }

  /**
   * Whether values reach nodes in ways that no message shows: nodes showed several before any
   * recorded message or broadcast brought them. If messages brought others, a single one is made up
   * by the program, such as the zeros of a list that was created with a length.
   */
  public boolean hasUnseenArrivals() {
    long unseen = values().filter(this::cameUnseen).limit(2).count();
    return unseen > 1 || (unseen == 1 && values().noneMatch(this::cameInMessage));
  }

  private LongStream values() {
    return IntStream.range(0, columns.size()).mapToLong(columns::valueAt);
  }

  /** Whether a node showed a value before any recorded message or broadcast brought it. */
  boolean cameUnseen(long value) {
    return mayShare
        && lives.keySet().stream().anyMatch(node -> had(node, value) < received(node, value));
  }

  /** Whether a message brought a value to a node that no client had asked to broadcast it. */
  private boolean cameInMessage(long value) {
    return lives.keySet().stream()
        .filter(node -> received(node, value) != NEVER)
        .anyMatch(
            node -> calls.broadcastsOf(value).stream().noneMatch(call -> call.node().equals(node)));
  }

  /** Each read shows a prefix of its log, so only the values after the last prefix are new. */
  private void learnFromReads(String node) {
    List<ClientCall> reads =
        calls.readsOf(node).stream()
            .filter(ClientCall::isReadThatWorked)
            .sorted(Comparator.comparingLong(read -> read.end().orElseThrow().index()))
            .toList();
    ReadLog log = null;
    Life last = null;
    int known = 0;
    for (ClientCall read : reads) {
      Operation end = read.end().orElseThrow();
      Life life = lifeAt(node, read.begin().time()).orElse(null);
      if (life == null || end.time() > life.end) {
        continue; // which life of the node replied is not known
      }
      // Before a restart, the values that a log misses were in an earlier read.
      if (life != last || (life.isRestart() && end.reading().log() != log)) {
        known = 0;
      }
      last = life;
      log = end.reading().log();
      for (; known < end.reading().end(); known++) {
        if (log.has(known)) {
          int column = columns.positionOf(log.valueAt(known));
          invents |= column < 0;
          lower(life.since, end.time(), column);
          lower(life.handled, end.time(), column);
        }
      }
    }
  }

  /** Empty if the node was down. */
  private Optional<Life> lifeAt(String node, long time) {
    List<Life> own = lives.get(node);
    int last = own.size() - 1;
    while (own.get(last).begin > time) {
      last--;
    }
    return time <= own.get(last).end ? Optional.of(own.get(last)) : Optional.empty();
  }

  private long timeOf(long[] times, long value) {
    int column = columns.positionOf(value);
    return column < 0 ? NEVER : times[column];
  }

  /** Lowers the times in some columns. A number that nobody broadcast has the column -1. */
  private static void lower(long[] times, long time, int... columns) {
    for (int column : columns) {
      if (column >= 0 && time < times[column]) {
        times[column] = time;
      }
    }
  }
}
