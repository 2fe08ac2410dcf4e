package glomers.workbench.cluster.process;

import glomers.workbench.cluster.Cluster;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import glomers.workbench.finding.Phrases;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.machine.Daemon;
import glomers.workbench.machine.ProcessTree;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * One node that runs as a process. Messages pass through its STDIN and STDOUT; its STDERR goes to a
 * file. Confined to the event-loop thread, but for {@link #awaitExit}, on a thread of its own.
 */
final class ProcessNode implements Network.Endpoint, NodeProcess {
  /** How long a node may take, after a pause, to read the input that has queued up. */
  private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** How long closing a node's input waits for its queued input to be written. */
  private static final long CLOSE_MILLIS = 500;

  private static final long END_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** How long a dead node's helpers, such as {@code tee}, may take to forward its last output. */
  private static final long HELPERS_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final int MOST_NAMED = 3;

  private final String id;
  private final EventLoop loop;
  private final Cluster.Listener listener;
  private final ChildProcess process;
  private final InputWriters writers;
  private final NodeInput stdin;
  private final NodeOutput stdout;
  private Thread reader;
  private volatile boolean inputEnded;
  private boolean paused; // in a pause, and for CATCH_UP_NANOS after it, a node need not read
  private long resumedAt = -CATCH_UP_NANOS;
  private volatile boolean outputEnded;
  private volatile boolean dumpRequested; // some runtimes exit after a thread dump
  private volatile Optional<String> unexpectedExit = Optional.empty();

  ProcessNode(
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
    this.stdout = new NodeOutput(id, process, loop, listener, limits);
    this.stdin = new NodeInput(process.stdin(), limits.inputBytes());
    this.writers = writers;
  }

  /** Starts to read the output of the process, and to wait for its exit. */
  ProcessNode start() {
    reader = Daemon.start(id + "-stdout", stdout::readUntilEnd);
    Daemon.start(id + "-exit", this::awaitExit);
    return this;
  }

  @Override
  public boolean deliver(long messageId, Packet packet) {
    boolean taken = writers.offer(stdin, packet.line(messageId));
    if (!taken
        && !stdin.failed()
        && !isExpectedToEnd()
        && !isCatchingUp()
        && unexpectedExit.isEmpty()) {
      String waiting = Limits.text(stdin.waiting()) + " of input is waiting";
      String text = id + " reads its STDIN too slowly, or not at all: " + waiting;
      listener.add(id, FindingKind.STDIN_NOT_READ, text);
    }
    return taken || isExpectedToEnd(); // the workbench itself has closed its input
  }

  private boolean isExpectedToEnd() {
    return inputEnded || dumpRequested || process.wasKilled();
  }

  private boolean isCatchingUp() {
    return paused || loop.now() - resumedAt < CATCH_UP_NANOS;
  }

  @Override
  public Path program() {
    return process.program();
  }

  @Override
  public ProcessTree tree() {
    return process.tree();
  }

  @Override
  public boolean hasSent() {
    return stdout.hasLine();
  }

  @Override
  public boolean hasUnfinishedLine() {
    return stdout.unfinished().length > 0;
  }

  @Override
  public void endInput() {
    inputEnded = true;
    // Writing the queued input blocks until the node reads it, which may be never.
    Daemon.start(id + "-stdin-close", this::closeInput);
  }

  @Override
  public void expectThreads() {
    dumpRequested = true;
    stdout.expectThreads();
  }

  @Override
  public List<String> threads() {
    return List.copyOf(stdout.threads());
  }

  @Override
  public Path log() {
    return process.log();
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

  private void closeInput() throws InterruptedException {
    stdin.awaitWritten(CLOSE_MILLIS);
    process.closeStdin();
  }

  /** Kills the process and none of those that it started, as Maelstrom does. */
  void killAlone() {
    process.killAlone();
  }

  /**
   * Waits until nobody has its STDOUT or STDERR open. To be called after the process has exited or
   * was killed.
   *
   * @param deadline until when, in the time of {@link System#nanoTime}
   * @return a finding about who keeps them open, if that takes too long
   */
  Optional<Finding> awaitPipes(long deadline) throws InterruptedException {
    TimeUnit.NANOSECONDS.timedJoin(reader, deadline - System.nanoTime());
    boolean areClosed = !reader.isAlive() && process.awaitLog(deadline - System.nanoTime());
    if (areClosed) {
      return Optional.empty();
    }
    List<String> left = process.left();
    String text =
        "the workbench stopped %s, but a process started by the node still has the node's STDOUT or STDERR open%s. Maelstrom would wait for that process, perhaps forever. A launcher script should exec the program, and start any helper processes with >/dev/null 2>&1"
            .formatted(
                id,
                left.isEmpty() ? "" : " (still running: " + Phrases.some(left, MOST_NAMED) + ")");
    return Optional.of(new Finding(FindingKind.LEFT_RUNNING, Optional.of(id), text));
  }

  void pause() {
    paused = true;
    tree().signal("STOP");
  }

  void resume() {
    tree().signal("CONT");
    paused = false;
    resumedAt = loop.now();
  }

  /** Describes an unfinished line on its STDOUT; empty if there is none. */
  String lastWords() {
    String unfinished = MalformedLines.quoted(stdout.unfinished());
    return unfinished.isEmpty()
        ? ""
        : "Its STDOUT ends in a line without a newline: "
            + unfinished
            + "\nEvery message must end with a newline.";
  }

  /** Returns a finding if the process has exited without the workbench causing it. */
  Optional<Finding> death() {
    return unexpectedExit
        .map(status ->
            Located.sentences(id + " died: " + status + ".", Located.quoting(lastWords())))
        .map(text -> new Finding(FindingKind.NODE_DIED, Optional.of(id), text));
  }

  /**
   * Waits for the process to exit, and reports a death after the node's last messages. The end of
   * STDOUT can't serve as the signal, because a helper process may hold the pipe open.
   */
  private void awaitExit() throws InterruptedException {
    String status = process.awaitExit();
    if (!isExpectedToEnd()) {
      unexpectedExit = Optional.of(status);
      awaitPipes(System.nanoTime() + HELPERS_NANOS);
      process.killOrphans();
    }
    awaitPipes(System.nanoTime() + END_NANOS);
    loop.post(() -> outputEnded = true); // after all messages that it wrote
    Optional<Finding> death = death();
    if (death.isPresent()) {
      if (!reader.isAlive()) {
        stdout.reportEmptyLine();
      }
      loop.post(() -> listener.add(death.get()));
    }
  }
}
