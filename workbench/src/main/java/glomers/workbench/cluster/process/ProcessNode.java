package glomers.workbench.cluster.process;

import glomers.workbench.cluster.Cluster;
import glomers.workbench.diagnosis.PostMortem;
import glomers.workbench.diagnosis.Stderr;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Phrases;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.machine.Daemon;
import glomers.workbench.machine.ProcessTree;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One node that runs as a process. Messages pass through its STDIN and STDOUT; its STDERR goes to a
 * file. Confined to the event-loop thread, but for {@link #readUntilEnd}, on a thread of its own.
 */
final class ProcessNode implements Network.Endpoint, PostMortem.Patient {
  /** How long a node may take, after a pause, to read the input that has queued up. */
  private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** How long closing a node's input waits for its queued input to be written. */
  private static final long CLOSE_MILLIS = 500;

  private static final long END_NANOS = TimeUnit.SECONDS.toNanos(2);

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
    this.stdout = new NodeOutput(id, process.stdout(), loop, listener, limits);
    this.stdin = new NodeInput(process.stdin(), limits.inputBytes());
    this.writers = writers;
  }

  /** Starts to read the output of the process. */
  ProcessNode start() {
    reader = Daemon.start(id + "-stdout", this::readUntilEnd);
    return this;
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
    stdout.expectThreads();
  }

  @Override
  public Stderr log() {
    return Stderr.of(
        Stream.concat(process.log().lines().stream(), stdout.threads().stream()).toList());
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
    try {
      stdin.awaitWritten(CLOSE_MILLIS);
      process.stdin().close();
    } catch (IOException e) {
      // The node has closed its input.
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
        "%s was killed, and %s, which it had started, goes on with its STDOUT or STDERR open. Maelstrom would wait for that, perhaps for ever. A launcher should exec the program, and start a helper with >/dev/null 2>&1"
            .formatted(id, left.isEmpty() ? "a process" : Phrases.some(left, MOST_NAMED));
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

  /** Describes its last output: an unfinished line on STDOUT, and the last lines of STDERR. */
  @Override
  public String lastWords() {
    String unfinished = MalformedLines.quoted(stdout.unfinished());
    String hint =
        unfinished.isEmpty()
            ? ""
            : "Its STDOUT ends in a line without a newline: "
                + unfinished
                + "\nEvery message ends with a newline.";
    return Phrases.sentences(hint, process.lastWords());
  }

  private void readUntilEnd() throws InterruptedException {
    stdout.readUntilEnd();
    String status = process.awaitStatus();
    loop.post(() -> outputEnded = true); // after all messages that it wrote
    if (!isExpectedToEnd()) {
      stdout.reportEmptyLine();
      stdout.fail(FindingKind.NODE_DIED, id + " died: " + status + ". " + lastWords());
    }
  }
}
