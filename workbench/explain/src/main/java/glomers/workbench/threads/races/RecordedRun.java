package glomers.workbench.threads.races;

import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.SmallCluster;
import glomers.workbench.concurrent.Alarm;
import glomers.workbench.concurrent.SimulatedThread;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.scenario.Latency;
import glomers.workbench.scenario.RandomStreams;
import glomers.workbench.threads.HappensBefore;
import glomers.workbench.threads.VectorClock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The small simulation in which accesses to shared state are recorded. It has three nodes, each
 * with several clients, so that requests are concurrent. Some messages between nodes are dropped,
 * to exercise the program's handling of loss. Each task runs in the logical thread that a real node
 * would use for it. Single-use, and confined to one thread.
 */
final class RecordedRun implements SmallCluster.Surroundings {
  private static final int NODES = 3;
  private static final int CLIENTS = 12;
  private static final int REQUESTS_PER_CLIENT = 8;
  private static final int BROADCASTS_PER_READ = 3;
  private static final double LOSS = 0.2;
  private static final Latency LATENCY = exponential(10);
  private static final Latency PAUSE_BETWEEN_REQUESTS = exponential(200);

  /** Staggers node starts, so that a message can reach a node before its first timer fires. */
  private static final long BETWEEN_STARTS_MILLIS = 40;

  /** The run's virtual duration, long enough for timeouts to fire after the last request. */
  private static final long MAX_MILLIS = 8_000;

  private static final int MAX_TASKS = 20_000;

  /** Ends the run, because the memory for vector clocks grows with the square of this number. */
  private static final int MAX_THREADS = 2_000;

  /**
   * The number of tasks after which all messages between nodes are dropped, so that a message storm
   * cannot crowd out the clients' requests.
   */
  private static final int STORM_THRESHOLD = MAX_TASKS / 2;

  private final RandomGenerator random = RandomStreams.stream(0, "races");
  private final AccessRecorder recorder;
  private final ProgramGuard guard;
  private final SmallCluster cluster;
  private final EventLoop loop;
  private final Map<List<String>, LogicalThread> threadsByNodeAndSender = new HashMap<>();
  private final Map<String, VectorClock> clientClocks = new HashMap<>();
  private final Map<SimulatedThread, LogicalThread> logical = new HashMap<>();
  private Optional<String> problem = Optional.empty();
  Optional<Located> thrown = Optional.empty(); // see Races.Report

  RecordedRun(
      Supplier<NodeProgram> program,
      List<String> args,
      AccessRecorder recorder,
      ProgramGuard guard) {
    this.recorder = recorder;
    this.guard = guard;
    cluster = new SmallCluster(program, args, NODES, MAX_TASKS, guard, this);
    loop = cluster.loop();
  }

  /** Runs the program, and returns the first problem, such as an exception, if there was one. */
  Optional<String> run() {
    for (String node : cluster.ids()) {
      cluster.start(node);
      cluster.advance(BETWEEN_STARTS_MILLIS);
    }
    for (int number = 0; number < CLIENTS; number++) {
      clientClocks.put("c" + number, new VectorClock());
      scheduleRequest("c" + number, number * REQUESTS_PER_CLIENT);
    }
    cluster.advance(MAX_MILLIS);
    return problem;
  }

  /** Says which limit has ended the run early, if one has. */
  Optional<String> limit() {
    String stopped = "the check for data races stopped early, after the program had %s";
    if (recorder.threads().count() > MAX_THREADS) {
      return Optional.of(stopped.formatted("used " + MAX_THREADS + " threads"));
    }
    return Optional.of(stopped.formatted("run " + MAX_TASKS + " handlers and timer tasks"))
        .filter(_ -> cluster.tasksRun() >= MAX_TASKS);
  }

  private void scheduleRequest(String client, int number) {
    String node = cluster.ids().get(Integer.parseInt(client.substring(1)) % NODES);
    Body body =
        number % (BROADCASTS_PER_READ + 1) == BROADCASTS_PER_READ
            ? new Body.Read()
            : new Body.Broadcast(number);
    Message request = Message.request(client, node, number + 1L, body);
    loop.after(PAUSE_BETWEEN_REQUESTS.sample(random), () -> cluster.run(cluster.arrival(request)));
  }

  @Override
  public OptionalLong latency(Message message) {
    boolean isLost = random.nextDouble() < LOSS || cluster.tasksRun() >= STORM_THRESHOLD;
    return isLost ? OptionalLong.empty() : OptionalLong.of(LATENCY.sample(random));
  }

  @Override
  public void reply(Message reply) {
    VectorClock before = recorder.happensBefore().release();
    if (clientClocks.containsKey(reply.dest())) {
      loop.after(
          LATENCY.sample(random),
          () -> {
            clientClocks.get(reply.dest()).join(before);
            int next = (int) reply.inReplyTo().orElse(0);
            if (next % REQUESTS_PER_CLIENT != 0) {
              scheduleRequest(reply.dest(), next);
            }
          });
    }
  }

  @Override
  public void onException(LoggedException exception) {
    recordProblem(exception.words(), exception.wordsWithInput());
  }

  /** Keeps the first problem, which is the likely cause of any later ones. */
  private void recordProblem(Located reason, Located withInput) {
    problem = problem.or(() -> Optional.of(reason.text()));
    String input =
        ".\nThe run had %s nodes, and its network lost and reordered messages between them."
            .formatted(NODES);
    if (thrown.isEmpty() && !cluster.hasAskedService()) {
      thrown = Optional.of(Located.of(withInput, input));
    }
  }

  @Override
  public Runnable wrapDeferred(Runnable code) {
    VectorClock before = recorder.happensBefore().release();
    return () -> {
      recorder.happensBefore().acquire(before);
      code.run();
    };
  }

  @Override
  public void run(SmallCluster.NodeTask task) {
    Runnable call =
        () -> {
          recorder.beginTask();
          guard.call(task::node, task::words, task.code()).ifPresent(this::stopBecause);
        };
    // Startup happens before everything else, and an alarm runs none of the program's code.
    if (task.isStart() || task.cause() instanceof Alarm) {
      call.run();
    } else {
      LogicalThread thread =
          threadsByNodeAndSender.computeIfAbsent(
              List.of(task.node(), task.sender()), any -> recorder.threads().add(sharing(task)));
      recorder
          .threads()
          .run(thread, clientClocks.getOrDefault(task.sender(), new VectorClock()), call);
    }
  }

  @Override
  public void starts(SimulatedThread thread) {
    if (thread.isOfProgram()) {
      LogicalThread own = recorder.threads().add(Sharing.TIMERS);
      own.clock.join(recorder.happensBefore().release());
      logical.put(thread, own);
    }
    if (recorder.threads().count() > MAX_THREADS) {
      guard.endCall();
      loop.stop();
    }
  }

  /** One of the node's own threads gets its logical thread from the task that first wakes it. */
  @Override
  public void runs(SimulatedThread thread, Runnable turn) {
    LogicalThread own = logical.computeIfAbsent(thread, _ -> recorder.threads().running());
    if (own == null) {
      turn.run();
      return;
    }
    HappensBefore order = recorder.happensBefore();
    recorder
        .threads()
        .runTurn(
            own,
            () -> {
              order.resume();
              if (thread.isInterrupted()) {
                recorder.seeAllTurns();
              }
              turn.run();
              recorder.endTurn();
            });
  }

  /** A thread that took one task after the other would order them, and so hide their races. */
  @Override
  public boolean allowsSpareThreads() {
    return false;
  }

  @Override
  public void releases(Object channel) {
    recorder.happensBefore().unlock(channel);
  }

  @Override
  public void acquires(Object channel) {
    recorder.happensBefore().lock(channel);
  }

  private static Sharing sharing(SmallCluster.NodeTask task) {
    if (task.message().isEmpty()) {
      return Sharing.TIMERS;
    }
    return task.sender().startsWith("c") ? Sharing.CLIENTS : Sharing.PEERS;
  }

  private void stopBecause(Finding reason) {
    if (reason.is(FindingKind.NOT_SIMULATED)) {
      problem = problem.or(() -> Optional.of(reason.message()));
    } else {
      recordProblem(reason.located(), reason.located());
    }
    loop.stop();
  }

  private static Latency exponential(long millis) {
    return new Latency(TimeUnit.MILLISECONDS.toNanos(millis), Latency.Distribution.EXPONENTIAL);
  }
}
