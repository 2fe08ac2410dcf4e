package glomers.workbench.cluster.process;

import glomers.workbench.cluster.Cluster;
import glomers.workbench.cluster.LeftRunning;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Language.Trait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * One node that runs as a process. Messages pass through its STDIN and STDOUT; its STDERR goes to a
 * file. Confined to the event-loop thread, but for {@link #readUntilEnd}, on a thread of its own.
 */
final class ProcessNode implements Network.Endpoint, Cluster.NodeProcess {
  /** How long a node may take, after a pause, to read the input that has queued up. */
  private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** How long closing a node's input waits for its queued input to be written. */
  private static final long CLOSE_MILLIS = 500;

  private static final long END_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final String id;
  private final EventLoop loop;
  private final Cluster.Listener listener;
  private final ChildProcess process;
  private final Limits limits;
  private final InputWriters writers;
  private final NodeInput stdin;
  private final NodeOutput stdout;
  private final Thread reader;
  private volatile boolean inputEnded;
  private boolean paused; // in a pause, and for CATCH_UP_NANOS after it, a node need not read
  private long resumedAt = -CATCH_UP_NANOS;
  private List<Long> processes = List.of(); // when it was last asked whether it is asleep
  private volatile boolean outputEnded;

  private ProcessNode(
      String id,
      ChildProcess process,
      EventLoop loop,
      Cluster.Listener listener,
      Limits limits,
      InputWriters writers) {
    this.id = id;
    this.process = process;
    this.loop = loop;
    this.listener = listener;
    this.limits = limits;
    this.stdout = new NodeOutput(id, process.stdout(), loop, listener, limits);
    this.stdin = new NodeInput(process.stdin(), limits.inputBytes());
    this.writers = writers;
    reader = new Thread(this::readUntilEnd, id + "-stdout");
    reader.setDaemon(true);
  }

  /** Starts to read the output of a process. */
  static ProcessNode start(
      String id,
      ChildProcess process,
      EventLoop loop,
      Cluster.Listener listener,
      Limits limits,
      InputWriters writers) {
    ProcessNode node = new ProcessNode(id, process, loop, listener, limits, writers);
    node.reader.start();
    return node;
  }

  @Override
  public boolean deliver(long messageId, Packet packet) {
    boolean taken = writers.offer(stdin, packet.line(messageId));
    if (!taken && !stdin.failed() && !isExpectedToEnd() && !isCatchingUp()) {
      String waiting = Limits.text(stdin.waiting()) + " wait there";
      String text = id + " reads its STDIN too slowly, or not at all: " + waiting;
      listener.add(id, FindingKind.STDIN_NOT_READ, text);
    }
    return taken || isExpectedToEnd(); // the workbench itself has closed its input
  }

  private boolean isExpectedToEnd() {
    return inputEnded || process.wasKilled();
  }

  private boolean isCatchingUp() {
    return paused || loop.now() - resumedAt < CATCH_UP_NANOS;
  }

  @Override
  public boolean lives() {
    return process.isAlive();
  }

  @Override
  public boolean hasUnfinishedLine() {
    return stdout.unfinished().length > 0;
  }

  @Override
  public long processorNanos() {
    return (long) ResourceUsage.cpuNanos(process.handle()).orElse(0);
  }

  @Override
  public long waitedNanos() {
    return ResourceUsage.waitedNanos(process.handle());
  }

  @Override
  public boolean awaitsInput() {
    boolean hasOneThread = process.language().flatMap(one -> one.text(Trait.BLOCKED)).isPresent();
    return ResourceUsage.awaitsInput(process.handle())
        && (!hasOneThread || ResourceUsage.firstThreadAwaitsInput(process.handle()));
  }

  @Override
  public boolean isAsleep() {
    List<Long> before = processes;
    processes = ResourceUsage.processes(process.handle());
    return (before.isEmpty() || before.equals(processes))
        && ResourceUsage.isAsleep(process.handle());
  }

  @Override
  public Optional<String> awaitedProcess() {
    return ResourceUsage.startedByProgram(process.handle());
  }

  @Override
  public void endInput() {
    inputEnded = true;
    // Writing the queued input blocks until the node reads it, which may be never.
    Thread closing = new Thread(this::closeInput, id + "-stdin-close");
    closing.setDaemon(true);
    closing.start();
  }

  @Override
  public boolean askThreads() {
    stdout.expectThreads();
    return process.askThreads();
  }

  @Override
  public boolean endsWithItsThreads() {
    return process.endsWithItsThreads();
  }

  @Override
  public boolean neverFlushes() {
    return process.neverFlushes();
  }

  @Override
  public Optional<Language> language() {
    return process.language();
  }

  @Override
  public Optional<String> whereThreadsWait() {
    List<String> lines = new ArrayList<>(stdout.threads());
    lines.addAll(process.log());
    return ThreadDump.words(lines);
  }

  @Override
  public boolean outputEnded() {
    return outputEnded;
  }

  /** Kills the process, and waits until the loop has all of its messages. On any thread. */
  void end(ProcessGroup group) throws InterruptedException {
    group.end(process);
    awaitPipes(System.nanoTime() + END_NANOS); // a process that it has left may keep them open
  }

  private void closeInput() {
    try {
      stdin.awaitWritten(CLOSE_MILLIS);
      process.stdin().close();
    } catch (IOException e) {
      // The node has closed its input.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Kills the process and none of those that it started, as Maelstrom does. */
  void killAlone() {
    process.killAlone();
  }

  /**
   * Waits until nobody has its STDOUT or STDERR open. To be called after {@link #killAlone}.
   *
   * @param deadline until when, in the time of {@link System#nanoTime}
   * @return who keeps them open, if that takes too long
   */
  Optional<LeftRunning> awaitPipes(long deadline) throws InterruptedException {
    TimeUnit.NANOSECONDS.timedJoin(reader, deadline - System.nanoTime());
    boolean areClosed = !reader.isAlive() && process.awaitLog(deadline - System.nanoTime());
    return areClosed ? Optional.empty() : Optional.of(new LeftRunning(id, process.left()));
  }

  void pause() {
    paused = true;
    process.signal("STOP");
  }

  void resume() {
    process.signal("CONT");
    paused = false;
    resumedAt = loop.now();
  }

  /** Describes its last output: an unfinished line on STDOUT, and the last lines of STDERR. */
  String lastWords() {
    String unfinished = MalformedLines.quoted(stdout.unfinished());
    String hint =
        unfinished.isEmpty()
            ? ""
            : " Its STDOUT ends in a line without a newline: "
                + unfinished
                + "\nEvery message ends with a newline.";
    return hint + process.lastWords();
  }

  private void readUntilEnd() {
    try {
      stdout.readUntilEnd();
      String status = process.awaitStatus();
      loop.post(() -> outputEnded = true); // after all messages that it wrote
      if (!isExpectedToEnd()) {
        stdout.reportEmptyLine();
        stdout.fail(FindingKind.NODE_DIED, id + " died: " + status + "." + lastWords());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
