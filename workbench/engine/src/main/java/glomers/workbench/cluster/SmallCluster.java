package glomers.workbench.cluster;

import glomers.common.node.LogEntry;
import glomers.common.node.NodeProgram;
import glomers.common.node.NodeRuntime;
import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.concurrent.NodeThreads;
import glomers.workbench.concurrent.ThreadObserver;
import glomers.workbench.concurrent.ThreadUse;
import glomers.workbench.guard.GuardedEnvironment;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.RandomStreams;
import glomers.workbench.scenario.Topology;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Runs a few nodes of one program in virtual time, for checks that need finer control than a full
 * test offers. Nodes start lazily, when their first message arrives. Only one thread at a time may
 * use a cluster.
 */
public final class SmallCluster {
  private static final String CLIENT = "c0";

  private final Supplier<NodeProgram> program;
  private final List<String> args;
  private final List<String> ids;
  private final int maxTasks;
  private final ProgramGuard guard;
  private final Surroundings surroundings;
  private final EventLoop loop = EventLoop.virtual();
  private final Map<String, Member> nodes = new LinkedHashMap<>(); // holds the started nodes
  private final NavigableMap<EventLoop.Event, NodeTask> waiting = new TreeMap<>();
  private int tasksRun;
  private boolean hasAskedService;
  private boolean hasSetTimer;

  /**
   * A unit of work on a node: its startup, the handling of a message, or a timer's task.
   *
   * @param cause the message to handle, or the timer's task
   */
  public record NodeTask(String node, Object cause, Runnable code) {
    /** Returns the message to handle; empty for a timer. */
    public Optional<Message> message() {
      return cause instanceof Message message ? Optional.of(message) : Optional.empty();
    }

    public boolean isStart() {
      return message().filter(first -> first.body() instanceof Body.Init).isPresent();
    }

    /** Returns the sender of the message, or the node itself for a timer. */
    public String sender() {
      return message().map(Message::src).orElse(node);
    }

    /** Describes this task for the user. */
    public String words() {
      return message()
          .map(handled -> "handling " + Packet.of(handled).text())
          .orElse("running a timer task");
    }
  }

  /** Callbacks that let a check act as the network and the clients, and observe the nodes. */
  public interface Surroundings extends ThreadObserver {
    /** Returns how many nanoseconds the message takes to arrive, or empty to drop the message. */
    OptionalLong latency(Message message);

    /** Called when a node sends a message to a client, or to anything else that is not a node. */
    void reply(Message message);

    /** Called when a handler, a callback or a timer's task has thrown an exception. */
    default void onException(LoggedException thrown) {}

    /** Returns the records that a node finds on its disk when it starts, each with a line break. */
    default String stored() {
      return "";
    }

    /** Called when a node syncs its disk, with the records that this makes durable. */
    default void onSync(String records) {}

    /** Called when a delivery or a timer is scheduled. Returns the code to run when it is due. */
    default Runnable wrapDeferred(Runnable code) {
      return code;
    }

    /** Called to execute a task, so that the check can control and observe how its code runs. */
    void run(NodeTask task);
  }

  /**
   * Creates a cluster in which no node has started yet.
   *
   * @param size the number of nodes
   * @param maxTasks the number of tasks after which the loop stops, in case the program never
   *     becomes idle
   */
  public SmallCluster(
      Supplier<NodeProgram> program,
      List<String> args,
      int size,
      int maxTasks,
      ProgramGuard guard,
      Surroundings surroundings) {
    this.program = program;
    this.args = args;
    this.ids = IntStream.range(0, size).mapToObj(number -> "n" + number).toList();
    this.maxTasks = maxTasks;
    this.guard = guard;
    this.surroundings = surroundings;
  }

  public EventLoop loop() {
    return loop;
  }

  public List<String> ids() {
    return ids;
  }

  public List<String> startedIds() {
    return List.copyOf(nodes.keySet());
  }

  /** Advances virtual time, running the tasks that become due. */
  public void advance(long millis) {
    loop.runUntil(loop.now() + TimeUnit.MILLISECONDS.toNanos(millis));
  }

  /** Returns the number of scheduled tasks that the event loop has run. */
  public int tasksRun() {
    return tasksRun;
  }

  /** Whether a node has sent a request to a service. Unlike in a test, no service answers. */
  public boolean hasAskedService() {
    return hasAskedService;
  }

  public boolean hasSetTimer() {
    return hasSetTimer;
  }

  /** Returns the tasks for messages in flight and for pending timers, earliest first. */
  public Collection<NodeTask> waiting() {
    return waiting.values();
  }

  /**
   * Removes and returns the first waiting task that matches {@code filter}, so that the caller can
   * choose when to run it. The clock advances to the time at which the task is due.
   */
  public Optional<NodeTask> take(Predicate<NodeTask> filter) {
    return takeDueBy(Long.MAX_VALUE, filter);
  }

  /** Like {@link #take}, but leaves the tasks that are due after a time on the loop's clock. */
  public Optional<NodeTask> takeDueBy(long nanos, Predicate<NodeTask> filter) {
    Optional<EventLoop.Event> found =
        waiting.entrySet().stream()
            .filter(entry -> entry.getKey().time() <= nanos && filter.test(entry.getValue()))
            .findFirst()
            .map(Map.Entry::getKey);
    found.ifPresent(loop::skipTo);
    found.ifPresent(loop::cancel);
    return found.map(waiting::remove);
  }

  /** Starts a node, unless it has started already. */
  public void start(String id) {
    if (nodes.containsKey(id)) {
      return;
    }
    Member node = new Member(id);
    nodes.put(id, node);
    Message init = Message.request(CLIENT, id, 0, new Body.Init(id, ids));
    Runnable start =
        () -> {
          node.threads.run(NodeThreads.START, () -> program.get().start(node.runtime.node(), args));
          node.threads.whenFree(init, () -> node.receive(init));
        };
    surroundings.run(new NodeTask(id, init, start));
    Body topology = new Body.Topology(Topology.TOTAL.neighbours(ids));
    run(arrival(Message.request(CLIENT, id, 0, topology)));
  }

  /** Only makes and starts the program, on a node that gets no message. */
  void startWith(TrialStart.StartCall call) {
    Member node = new Member(ids.getFirst());
    call.run(node.runtime.node(), node.threads);
  }

  /** Creates a task that delivers {@code message} to its destination, without scheduling it. */
  public NodeTask arrival(Message message) {
    String id = message.dest();
    Runnable code =
        () -> {
          start(id);
          nodes.get(id).receive(message);
        };
    return new NodeTask(id, message, code);
  }

  /** Passes a task to the surroundings, as soon as no earlier task of its sender is waiting. */
  public void run(NodeTask task) {
    start(task.node); // start the node first, so that its startup is not part of this task
    nodes.get(task.node).threads.whenFree(task.cause, () -> surroundings.run(task));
  }

  private EventLoop.Event schedule(long delay, NodeTask task) {
    NodeTask later = new NodeTask(task.node, task.cause, surroundings.wrapDeferred(task.code));
    EventLoop.Event event = loop.after(delay, this::runFirst);
    waiting.put(event, later);
    return event;
  }

  private void runFirst() {
    run(waiting.pollFirstEntry().getValue());
    if (++tasksRun >= maxTasks) {
      loop.stop();
    }
  }

  /** Connects one node's program to this cluster's network and virtual clock. */
  private final class Member implements NodeThreads.Host {
    private final String id;
    private final RandomGenerator random;
    private final NodeRuntime runtime;
    private final NodeThreads threads;
    private final StringBuilder unsynced = new StringBuilder();

    Member(String id) {
      this.id = id;
      random = RandomStreams.stream(0, "node " + id);
      runtime = new NodeRuntime(new GuardedEnvironment(this, guard));
      RandomGenerator ofThreads = RandomStreams.stream(0, "threads of " + id);
      threads = new NodeThreads(ThreadUse.of(program), this, guard, surroundings, ofThreads);
    }

    void receive(Message message) {
      threads.run(message, () -> runtime.receive(message));
    }

    /** As on a machine with many processors, no two senders share a thread. */
    @Override
    public String handlerOf(String sender) {
      return "handler of " + sender;
    }

    @Override
    public void died(Throwable thrown, boolean isTask) {
      surroundings.onException(LoggedException.ofThread(id, thrown, isTask));
    }

    @Override
    public void send(Message message) {
      // The sender may modify the message later, so deliver a copy.
      Message sent = Packet.of(message).message();
      if (ids.contains(sent.dest())) {
        surroundings.latency(sent).ifPresent(delay -> schedule(delay, arrival(sent)));
      } else {
        hasAskedService |= NodeNames.isService(sent.dest());
        surroundings.reply(sent);
      }
    }

    @Override
    public Timer runLater(Duration delay, Runnable task) {
      hasSetTimer = true;
      EventLoop.Event event =
          schedule(delay.toNanos(), new NodeTask(id, task, () -> threads.run(task, task)));
      return () -> {
        loop.cancel(event);
        waiting.remove(event);
      };
    }

    @Override
    public long nanoTime() {
      return loop.now();
    }

    @Override
    public RandomGenerator random() {
      return random;
    }

    @Override
    public String stored() {
      return surroundings.stored();
    }

    @Override
    public void store(String line) {
      unsynced.append(line).append('\n');
    }

    @Override
    public void sync() {
      surroundings.onSync(unsynced.toString());
      unsynced.setLength(0);
    }

    @Override
    public void log(String text) {}

    @Override
    public void report(LogEntry entry) {
      if (entry instanceof LogEntry.Failure failure) {
        surroundings.onException(LoggedException.of(id, failure));
      }
    }
  }
}
