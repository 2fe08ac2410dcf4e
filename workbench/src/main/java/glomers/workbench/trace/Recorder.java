package glomers.workbench.trace;

import glomers.common.node.NodeProgram;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.workbench.instrumentation.Access;
import glomers.workbench.instrumentation.Site;
import glomers.workbench.journal.Journal;
import glomers.workbench.message.Packet;
import glomers.workbench.trace.Effect.Moment;
import glomers.workbench.trace.FlowProbes.Method;
import glomers.workbench.trace.FlowProbes.Point;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Records the events of a replay and their effects, each with its line. Used once. */
final class Recorder implements Follower, Journal {
  /**
   * The guard counts the time for copies as the program's. So after this many objects, the changes
   * of a loop are found only after it, and have no line.
   */
  private static final int MOST_COPIED_IN_EVENT = 30_000;

  /** After this many objects in all, each event is compared only at its end. */
  private static final int MOST_COPIED = 400_000;

  /** After this many, nothing is compared any more. */
  private static final int TOO_MANY_COPIED = 1_500_000;

  /** Methods after which no copy is needed. */
  private static final Pattern READER =
      Pattern.compile(
          "contains\\w*|copyOf|entrySet|equals|get(OrDefault|Key|Value)?|hasNext|id|isEmpty|iterator"
              + "|keySet|next|of|peers|reply|rpc|runLater|send|size|stream|valueOf|values");

  private final List<Site> sites;
  private final List<Handling> handlings = new ArrayList<>();
  private final Map<String, NodeState> states = new LinkedHashMap<>();
  private final Map<List<Object>, Integer> counts = new LinkedHashMap<>(); // by node and site
  private final Map<Long, Boolean> arrived = new LinkedHashMap<>(); // by message
  private final Deque<Moment> calls = new ArrayDeque<>(); // that have not returned
  private final Deque<Class<?>> initializing = new ArrayDeque<>();
  private final Set<Object> reached = new LinkedHashSet<>(); // the sites of this event
  private Handling running; // the last event: an unfinished line is logged after its end
  private boolean isRunning;
  private NodeState state;
  private Method entry; // the event's first method, while it gets its parameters
  private Moment write; // null unless the last write has not been compared
  private Site read; // what a condition on the same line may be about; null if nothing is
  private String reading = "";
  private boolean isCopying;
  private boolean isBehind; // a comparison was left out
  private long copiedInEvent;
  private long copied;
  private long origin;
  private int effects;

  Recorder(List<Site> sites) {
    this.sites = sites;
  }

  /** What the program did in an event. */
  static final class Handling {
    final Event event;
    final List<Effect> effects = new ArrayList<>();
    Method method; // the one that the event is about; null if no method ran
    Place end = Place.NONE; // where that method returned

    Handling(Event event) {
      this.event = event;
    }
  }

  List<Handling> handlings() {
    return handlings;
  }

  /** Whether it has recorded all changes. */
  boolean isComplete() {
    return copied <= TOO_MANY_COPIED;
  }

  boolean isLost(Action.Send send) {
    return !arrived.getOrDefault(send.id(), true);
  }

  /** When the operations began, on the loop's clock, in nanoseconds. */
  long origin() {
    return origin;
  }

  @Override
  public void begin(long now) {
    origin = now;
  }

  @Override
  public void sent(long id, Packet packet, long now) {
    if (isRunning && packet.src().equals(running.event.node())) {
      did(new Action.Send(id, packet));
    }
  }

  @Override
  public void add(Entry delivery) {
    arrived.merge(delivery.id(), delivery.lostBy().isEmpty(), Boolean::logicalOr);
  }

  @Override
  public void begins(Event event) {
    Handling next = new Handling(event);
    handlings.add(next);
    if (event.kind() == Event.Kind.CRASH) {
      states.remove(event.node());
    } else {
      running = next;
      isRunning = true;
      state = states.computeIfAbsent(event.node(), node -> new NodeState());
      copiedInEvent = 0;
      reached.clear();
    }
  }

  @Override
  public void created(NodeProgram program) {
    state.created(program);
    running.method = null; // not the constructor
    compare(null);
  }

  @Override
  public void ends() {
    settle();
    if (isBehind && isComplete()) {
      compare(null);
    }
    isBehind = false;
    state.forgetCaptured();
    calls.clear();
    isRunning = false;
  }

  @Override
  public void settle() {
    entry = null;
    if (write != null) {
      Moment written = write;
      write = null;
      compareIfAffordable(written);
    }
  }

  @Override
  public void enters(Class<?> owner, Method method) {
    if (isCopying) {
      throw new Copier.Refused();
    }
    settle();
    boolean isInChange =
        !calls.isEmpty() && siteOf(calls.peek()).call().changes(); // as in removeIf
    if (method.name().equals("<clinit>")) {
      initializing.push(owner);
    } else if (uses(owner) || isInChange) {
      compareIfAffordable(calls.peek());
    }
    if (running.method == null) {
      entry = method;
      running.method = method;
    } else if (running.method.isLambda() && running.effects.isEmpty() && calls.isEmpty()) {
      running.method = method.isVoid() && !method.name().startsWith("<") ? method : running.method;
    }
  }

  @Override
  public void initialize(boolean begins) {
    if (!begins && uses(initializing.pop())) {
      compareIfAffordable(null);
    }
  }

  /** Returns whether the static fields of a class are new to the node's state. */
  private boolean uses(Class<?> type) {
    return !initializing.contains(type) && state.uses(type);
  }

  @Override
  public void parameter(Object value, int slot, Method method) {
    boolean isGiven =
        value instanceof Request || value instanceof Body || value instanceof Throwable;
    if (method.equals(entry) && value != null && !isGiven && !state.isProgram(value)) {
      String name = method.variables().getOrDefault(slot, "this");
      state.capture(name.equals("this") ? Copier.nameOf(value.getClass()) : name, value);
      compareIfAffordable(null);
    }
  }

  @Override
  public void returns(Point point) {
    if (point.method().equals(running.method)) {
      running.end = point.place();
    }
  }

  @Override
  public boolean jumps(Point point, boolean wouldJump, int[] compared) {
    settle();
    String words =
        read != null && placeOf(read).equals(point.place()) ? "tests, with " + reading : "";
    if (compared.length == 2) {
      words = "compares " + compared[0] + " with " + compared[1];
    }
    record(point.place(), new Action.Test(wouldJump, words, point.isOfLoop()), reach(point));
    read = null;
    return wouldJump;
  }

  @Override
  public boolean cancels(int timer) {
    settle();
    Place place = Place.current();
    record(place, new Action.Cancel(timer), reach(place));
    return true;
  }

  @Override
  public void did(Action action) {
    settle();
    record(action instanceof Action.Throw thrown ? thrown.place() : Place.current(), action, null);
  }

  @Override
  public Object value(Object value, int site) {
    note(sites.get(site), sites.get(site).field().name(), value);
    return value;
  }

  @Override
  public void write(Object owner, Object old, int site) {
    settle();
    if (owner instanceof Class<?> type && uses(type)) {
      compareIfAffordable(null);
    }
    write = sites.get(site).access() == Access.INITIALIZE ? null : reach(site);
  }

  @Override
  public void element(Object array, int index, int site) {
    settle();
    write = sites.get(site).access() == Access.WRITE_ELEMENT ? reach(site) : null;
  }

  @Override
  public boolean before(Object[] arguments, int site) {
    if (isCopying) { // a reference such as values::add, which the JDK calls
      throw new Copier.Refused();
    }
    settle();
    if (running.method == null && calls.isEmpty() && arguments.length > 0 && arguments[0] != null) {
      state.capture(Copier.nameOf(arguments[0].getClass()), arguments[0]); // the task is such a one
      compareIfAffordable(null);
    }
    calls.push(reach(site));
    return false;
  }

  @Override
  public void after(Object result, Object[] arguments, int site) {
    settle();
    Site call = sites.get(site);
    Moment moment = calls.poll();
    Object of = arguments.length > 0 ? arguments[0] : null;
    boolean mayChange =
        of instanceof StringBuilder
            ? state.has(of)
            : of instanceof LinkedHashMap // whose get may change its order
                || !READER.matcher(call.call().name()).matches();
    if (mayChange) {
      compareIfAffordable(moment);
    }
    note(call, call.call().name() + (arguments.length > 1 ? "(…)" : "()"), result);
  }

  private void note(Site site, String name, Object value) {
    boolean isPlain =
        value == null
            || value instanceof Enum
            || value instanceof Boolean
            || value instanceof Long
            || value instanceof Integer;
    read = isPlain ? site : null;
    reading = isPlain ? name + " = " + (value instanceof Enum<?> one ? one.name() : value) : "";
  }

  private Moment reach(Object site) {
    if (reached.add(site) && copiedInEvent > MOST_COPIED_IN_EVENT && copied <= MOST_COPIED) {
      compare(null); // a loop has used up the budget, which should not hide the lines after it
      copiedInEvent = 0;
    }
    return new Moment(site, counts.merge(List.of(running.event.node(), site), 1, Integer::sum));
  }

  private void compareIfAffordable(Moment cause) {
    if (copiedInEvent <= MOST_COPIED_IN_EVENT && copied <= MOST_COPIED) {
      compare(cause);
    } else {
      isBehind = true;
    }
  }

  /**
   * @param cause the write or the call that changed whatever differs; null if it is not known
   */
  private void compare(Moment cause) {
    long before = state.copied();
    isCopying = true;
    List<Action> changes;
    try {
      changes = state.changes();
    } finally {
      isCopying = false;
    }
    copiedInEvent += state.copied() - before;
    copied += state.copied() - before;
    Place place = cause == null ? Place.NONE : placeOf(siteOf(cause));
    changes.forEach(change -> record(place, change, cause));
  }

  private void record(Place place, Action action, Moment moment) {
    running.effects.add(
        new Effect(
            effects++, running.event, place, action, Optional.ofNullable(moment), state.fields()));
  }

  private Site siteOf(Moment use) {
    return sites.get((Integer) use.site());
  }

  private static Place placeOf(Site site) {
    return new Place(site.file(), site.line());
  }
}
