package glomers.workbench.trace;

import glomers.workbench.finding.Storm;
import glomers.workbench.message.Packet;
import glomers.workbench.trace.Event.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * One lap of a message storm: a chain of events, each caused by the one before, that begins and
 * ends with a node sending the same type of message on the same link.
 *
 * @param first the send with which the lap begins
 * @param causes for each event but the last, the send or the timer that led to the next event
 * @param last the send that repeats the first
 */
record StormLap(Effect first, List<Effect> causes, Effect last) {
  /** How many of the storm's latest messages are followed back. */
  private static final int SAMPLE = 16;

  /** Messages that keep this interval are too rare for a storm. */
  private static final long CALM_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final List<Class<? extends Action>> ACTS =
      List.of(Action.Change.class, Action.SetTimer.class, Action.Send.class);

  /**
   * Finds a lap by walking backwards from the storm's latest messages. An early lap may be a proper
   * relay. Returns empty if the message is still rare when the recording ends, because then the
   * storm has not begun, and the lap would be that of a heartbeat or an ordinary retry.
   */
  static Optional<StormLap> in(EffectRecorder run, Storm storm) {
    // The cause of an event, keyed by its message, its timer's number, or its node and RPC.
    Map<Object, Effect> causes = new LinkedHashMap<>();
    List<Effect> copies = new ArrayList<>();
    for (Effect effect : run.effects()) {
      if (effect.action() instanceof Action.SetTimer set) {
        causes.put((long) set.timer(), effect);
      } else if (effect.action() instanceof Action.Send send) {
        Packet packet = send.packet();
        causes.put(packet, effect);
        packet.msgId().ifPresent(id -> causes.put(List.of(effect.node(), id), effect));
        boolean hasBody = storm.body().orElse(packet.fingerprint()) == packet.fingerprint();
        // The last event may have been cut short.
        if (hasBody
            && packet.route().equals(storm.route())
            && effect.event().id() < run.executions().size() - 1) {
          copies.add(0, effect);
        }
      }
    }
    if (copies.size() < SAMPLE
        || nanosBetween(copies.get(SAMPLE - 1), copies.get(0)) >= (SAMPLE - 1) * CALM_NANOS) {
      return Optional.empty();
    }
    List<StormLap> laps =
        copies.stream()
            .limit(SAMPLE)
            .flatMap(send -> endingNear(send, run, causes).stream())
            .toList();
    // A heartbeat may send the same message as the storm, so the majority decides.
    boolean isTimed = 2 * laps.stream().filter(StormLap::isTimed).count() > laps.size();
    return laps.stream()
        .filter(lap -> lap.isTimed() == isTimed)
        .min(Comparator.comparingInt(lap -> lap.causes.size()));
  }

  /** Follows a send's causes back until an event repeats a later send of the chain. */
  private static Optional<StormLap> endingNear(
      Effect send, EffectRecorder run, Map<Object, Effect> causes) {
    List<Effect> chain = new ArrayList<>(); // the earliest first
    for (Effect link = send; link != null; link = causeOf(link.event(), causes)) {
      chain.add(0, link);
      for (Effect earlier : run.executions().get(link.event().id()).effects) {
        for (int i = 1; i < chain.size(); i++) {
          if (isRepeated(earlier, chain.get(i))) {
            return Optional.of(new StormLap(earlier, chain.subList(0, i), chain.get(i)));
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Returns null if the cause is outside the nodes. A service's reply is caused by its request. */
  private static Effect causeOf(Event event, Map<Object, Effect> causes) {
    long request = event.packet().map(it -> it.inReplyTo().orElse(-1)).orElse(event.cause());
    Object key = event.kind() == Kind.TIMER ? event.cause() : event.packet().orElse(null);
    return causes.getOrDefault(key, causes.get(List.of(event.node(), request)));
  }

  /** The events must be of one kind, or a timer that starts a short exchange would be left out. */
  private static boolean isRepeated(Effect earlier, Effect later) {
    return earlier.is(Action.Send.class)
        && later.is(Action.Send.class)
        && earlier.event().kind() == later.event().kind()
        && earlier.packet().route().equals(later.packet().route());
  }

  private static long nanosBetween(Effect earlier, Effect later) {
    return later.event().time() - earlier.event().time();
  }

  /** Whether a timer or a timeout is among the causes. */
  private boolean isTimed() {
    return count(Kind.TIMER) + count(Kind.TIMEOUT) > 0;
  }

  /** Counts the events of a kind, without the last event, which begins the next lap. */
  private long count(Kind kind) {
    return causes.stream().filter(cause -> cause.event().kind() == kind).count();
  }

  /** Counts the actions of a kind, in the same events. */
  private long count(Class<? extends Action> kind, EffectRecorder run) {
    return causes.stream()
        .flatMap(cause -> run.executions().get(cause.event().id()).effects.stream())
        .filter(effect -> effect.is(kind))
        .count();
  }

  /**
   * States what keeps the storm going. A slow timer that does not multiply can't be the whole
   * cause: something outside the lap gives it too much to send, or starts more of its kind.
   */
  Trace.Lap conclude(EffectRecorder run) {
    if (!isTimed()) {
      return new Trace.Lap("Each message triggers the next, without a timer.", false, true);
    }
    long fired = count(Kind.TIMER);
    long set = count(Action.SetTimer.class, run);
    boolean multiplies = fired > 0 && set - count(Action.Cancel.class, run) > fired;
    boolean isFast = nanosBetween(first, last) < (fired + count(Kind.TIMEOUT)) * CALM_NANOS;
    String text = (fired > 0 ? "A timer" : "An RPC's timeout") + " triggers the next message.";
    String fires = fired == 1 ? "one timer fires" : fired + " timers fire";
    String growth = " In this lap, " + fires + ", and " + (set == 2 ? "two" : set) + " are set.";
    boolean isWholeCause = (multiplies || isFast) && !mayBeRefilled(run);
    return new Trace.Lap(text + (multiplies ? growth : ""), true, isWholeCause);
  }

  /**
   * Whether the sender still acts on such messages from its peers in the second half of the
   * recording. A lap does not follow data, so it misses a handler that refills what a timer sends.
   */
  private boolean mayBeRefilled(EffectRecorder run) {
    return run.effects().stream()
        .skip(run.effects().size() / 2)
        .filter(it -> it.node().equals(last.node()) && it.event().kind() == Kind.MESSAGE)
        .filter(it -> it.event().packet().orElseThrow().type().equals(last.packet().type()))
        .filter(it -> !it.is(Action.Send.class) || !it.packet().isReply())
        .anyMatch(it -> ACTS.stream().anyMatch(it::is));
  }
}
