package glomers.workbench.game;

import glomers.common.node.Environment;
import glomers.workbench.concurrent.Alarm;
import glomers.workbench.finding.Phrases;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.game.Position.Detail;
import glomers.workbench.game.Position.Mark;
import glomers.workbench.game.Position.Row;
import glomers.workbench.game.Timeline.Event;
import glomers.workbench.message.Packet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/** Remembers where each timer of a game came from, and describes its event. Not thread-safe. */
final class Timers {
  private static final int MAX_LISTED = 3;

  private final Timeline timeline;
  private final Map<Runnable, Timer> timers = new WeakHashMap<>(); // by their tasks
  private Timer firing; // null outside a timer's task
  private Timer awaitingRequest; // an RPC sets its timeout before it sends its request
  private boolean hasSetTimer; // whether the firing one has

  private static final class Timer {
    Event setter;
    SourceLocation line = SourceLocation.NONE;
    boolean isTimeout;
    Packet request; // that of a timeout's RPC; otherwise null
    Set<String> chainSent = new LinkedHashSet<>(); // shared by all timers of a chain
    boolean continuesChain; // whether a timer set this timer, or a timeout this timeout
  }

  Timers(Timeline timeline) {
    this.timeline = timeline;
  }

  void set(Runnable task) {
    Timer timer = timers.computeIfAbsent(task, _ -> new Timer());
    timer.setter = timeline.current();
    timer.line = timeline.caller();
    timer.isTimeout = task instanceof Environment.Timeout;
    timer.continuesChain = firing != null && firing.isTimeout == timer.isTimeout;
    timer.chainSent = timer.continuesChain ? firing.chainSent : timer.chainSent;
    awaitingRequest = timer.isTimeout ? timer : awaitingRequest;
    hasSetTimer = true;
  }

  void send(Packet packet) {
    if (awaitingRequest != null) {
      awaitingRequest.request = packet;
      awaitingRequest = null;
    }
    if (firing != null) {
      firing.chainSent.add(Links.content(packet) + " to " + packet.dest());
    }
  }

  /** Begins the event of a timer, and runs its code. */
  void fire(String node, Runnable task, Runnable code) {
    Timer timer = timers.containsKey(task) ? timers.remove(task) : new Timer();
    String title =
        task instanceof Environment.Timeout
            ? node + " has waited too long for a reply"
            : Alarm.kindOf(task)
                .map(kind -> "On " + node + ", " + kind.words())
                .orElse("A timer fires on " + node);
    Event event = timeline.begin(Row.Kind.TIMER, title, node);
    event.line = timer.line;
    event.origin = timer.setter == null ? -1 : timer.setter.number;
    if (timer.request != null) {
      event.peer = timer.request.dest();
      event.title += " from %s to %s".formatted(event.peer, Links.content(timer.request));
    }
    firing = timer;
    hasSetTimer = false;
    code.run();
    firing = null;
    if (timer.continuesChain
        && timer.setter.undelivered > 0
        && event.undelivered == 0
        && !hasSetTimer) {
      String sent = Phrases.some(List.copyOf(timer.chainSent), MAX_LISTED);
      timeline.add(
          Detail.Kind.STOP,
          "sends nothing to a peer, and sets no other timer. Its earlier turns sent " + sent,
          timer.line);
      event.marks.add(Mark.STOP);
    }
  }
}
