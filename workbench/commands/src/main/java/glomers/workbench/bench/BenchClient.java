package glomers.workbench.bench;

import glomers.common.io.LineReader;
import glomers.common.protocol.Body;
import glomers.common.protocol.MalformedMessageException;
import glomers.common.protocol.Message;
import glomers.workbench.cluster.process.ChildProcess;
import glomers.workbench.diagnosis.LastWords;
import glomers.workbench.diagnosis.Stderr;
import glomers.workbench.finding.Phrases;
import glomers.workbench.machine.Daemon;
import glomers.workbench.message.Packet;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.text.Printable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The only client of one node, connected by pipes. It uses no event loop, which would cost more
 * than the node. One thread may write while another reads.
 */
final class BenchClient implements AutoCloseable {
  /** The {@code msg_id} of {@code init}. */
  private static final long INIT_ID = 1;

  private static final int MAX_LINE_BYTES = 256 * 1024 * 1024;
  private static final int QUOTED_BYTES = 160;

  /** Time that a process may take to end after it closes STDOUT. */
  private static final long END_MILLIS = 1000;

  /** How long a read may still block after a kill, which may have missed a helper process. */
  private static final long PIPE_SECONDS = 3;

  private final NodeLauncher launcher;
  private final SystemUnderTest system;
  private final String node;
  private final ChildProcess process;
  private final long startNanos;
  private final LineReader stdout;
  private final AtomicLong reads = new AtomicLong(); // odd while a line is expected
  private final Thread timeout;
  private volatile boolean silent;
  private long lastId = INIT_ID;

  /**
   * The client of a node to which {@code init} has been written.
   *
   * @param node the node's name
   * @param startNanos when the node's process was started, on the clock of {@link System#nanoTime}
   */
  BenchClient(
      NodeLauncher launcher,
      SystemUnderTest system,
      String node,
      ChildProcess process,
      long startNanos) {
    this.launcher = launcher;
    this.system = system;
    this.node = node;
    this.process = process;
    this.startNanos = startNanos;
    stdout = new LineReader(process.stdout(), MAX_LINE_BYTES);
    timeout = Daemon.start("timeout", this::killIfSilent);
  }

  /** The line of an {@code init} request. */
  static byte[] init(Body.Init init) {
    return line(init.nodeId(), INIT_ID, init);
  }

  /** Waits for {@code init_ok}, and returns the time since the start, in nanoseconds. */
  long awaitInitOk() throws BenchException {
    byte[] line = readLine("init_ok");
    long nanos = System.nanoTime() - startNanos;
    require(line, INIT_ID, "init_ok");
    return nanos;
  }

  /**
   * A reply and its latency.
   *
   * @param nanos time from before the request was written until the whole reply was read
   */
  record TimedReply(Packet reply, long nanos) {}

  /** Sends a request, and waits for its reply, which must be of the given type. */
  TimedReply rpc(Body request, String replyType) throws BenchException {
    byte[] line = nextLine(request);
    long begin = System.nanoTime();
    write(line);
    byte[] reply = readLine(replyType);
    long nanos = System.nanoTime() - begin;
    return new TimedReply(require(reply, lastId, replyType), nanos);
  }

  /** The line of the next request, with a new {@code msg_id}. */
  byte[] nextLine(Body request) {
    return line(node, ++lastId, request);
  }

  /** The {@code msg_id} of the last line. */
  long lastId() {
    return lastId;
  }

  /** Writes lines at once. If the node no longer accepts them, the next read reports it. */
  void write(byte[] lines) {
    try {
      process.stdin().write(lines);
      process.stdin().flush();
    } catch (IOException e) {
      // The node is dead, or closed its STDIN: the next read reports it.
    }
  }

  /**
   * Waits for the next line, skipping messages to nodes and services.
   *
   * @param due what is expected, in words
   * @throws BenchException if the node closes STDOUT, or writes no such line within the timeout
   */
  byte[] readLine(String due) throws BenchException {
    reads.lazySet(reads.get() + 1); // only this thread writes the counter
    Optional<byte[]> line;
    Optional<byte[]> skipped = Optional.empty();
    try {
      line = stdout.next();
      while (!silent && line.isPresent() && isToServer(line.get())) {
        skipped = line;
        line = stdout.next();
      }
    } catch (IOException e) {
      line = Optional.empty(); // the pipe is broken
    }
    reads.lazySet(reads.get() + 1);
    if (silent && skipped.isPresent()) {
      throw failure(
          "did not send %s within %s s. The benchmark drops messages addressed to nodes or services, including this one: %s"
              .formatted(due, launcher.timeoutSeconds(), quoted(skipped.get())));
    }
    if (silent || line.isEmpty()) {
      throw failure(
          Phrases.sentences(whyNoLine(due, quoted(line.orElse(new byte[0]))), lastWords()));
    }
    return line.get();
  }

  /** Whether a line is a message to a node or a service. */
  private static boolean isToServer(byte[] line) {
    String text = new String(line, StandardCharsets.ISO_8859_1);
    if (text.contains("\"dest\":\"c1\"") || text.contains("\"dest\": \"c1\"")) {
      return false; // parsing each reply would take processor time from the node
    }
    try {
      return !NodeNames.isClient(Packet.parse(line).dest());
    } catch (MalformedMessageException e) {
      return false;
    }
  }

  /** The message in a line; empty if the line is no message of this type. */
  static Optional<Packet> parse(byte[] line, String type) {
    try {
      return Optional.of(Packet.parse(line)).filter(packet -> packet.type().equals(type));
    } catch (MalformedMessageException e) {
      return Optional.empty();
    }
  }

  /** An exception that names this node's program. */
  BenchException failure(String problem) {
    return new BenchException(system, problem);
  }

  /** The start of a line, for an error message. */
  static String quoted(byte[] line) {
    return Printable.text(line, QUOTED_BYTES);
  }

  /** The node's resident memory now; NaN if the system does not report it. */
  double residentMegabytes() {
    return process.tree().residentMegabytes().orElse(Double.NaN);
  }

  /** The node's peak resident memory; NaN if the system does not report it. */
  double peakMegabytes() {
    return process.tree().peakMegabytes().orElse(Double.NaN);
  }

  /** The node's processor time so far; NaN if the system does not report it. */
  double cpuNanos() {
    return process.tree().cpuNanos().orElse(Double.NaN);
  }

  void rememberDescendants() {
    process.rememberDescendants();
  }

  /** Kills the node. */
  @Override
  public void close() {
    timeout.interrupt();
    Daemon.quietly(() -> launcher.end(process)).run();
  }

  private static byte[] line(String node, long msgId, Body body) {
    byte[] json = Packet.of(Message.request("c1", node, msgId, body)).line(msgId);
    byte[] line = Arrays.copyOf(json, json.length + 1);
    line[json.length] = '\n';
    return line;
  }

  private Packet require(byte[] line, long msgId, String type) throws BenchException {
    Packet reply =
        parse(line, type)
            .orElseThrow(
                () -> failure("should have replied with " + type + ", but wrote " + quoted(line)));
    if (reply.inReplyTo().orElse(-1) != msgId) {
      throw failure(
          "should have replied with in_reply_to " + msgId + ", but wrote " + quoted(line));
    }
    return reply;
  }

  private String whyNoLine(String due, String unfinished) {
    if (silent) {
      String hint =
          unfinished.isEmpty()
              ? ""
              : " Its last line on STDOUT does not end with a newline: '" + unfinished + "'.";
      return "did not send %s within %s s.%s".formatted(due, launcher.timeoutSeconds(), hint);
    }
    try {
      return process.awaitEnd(END_MILLIS)
          ? "died before sending " + due + ": " + process.awaitStatus() + "."
          : "closed its STDOUT before sending " + due + ".";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "was interrupted before sending " + due + ".";
    }
  }

  /** A read of a pipe has no timeout, so a node that writes nothing in time is killed. */
  private void killIfSilent() throws InterruptedException {
    for (int seconds = 0; seconds < launcher.timeoutSeconds() && !process.awaitEnd(0); seconds++) {
      long before = reads.get();
      TimeUnit.SECONDS.sleep(1);
      boolean waited = before % 2 == 1 && reads.get() == before;
      seconds = waited ? seconds : -1;
    }
    silent = !process.awaitEnd(0);
    launcher.end(process); // even after a death, because its helpers may hold its STDOUT open
    do {
      TimeUnit.SECONDS.sleep(PIPE_SECONDS);
    } while (reads.get() % 2 == 0);
    launcher.abandon(failure(Phrases.sentences(whyNoLine("a reply", ""), lastWords())));
  }

  private String lastWords() {
    return LastWords.of(process.program(), Stderr.end(process.log()));
  }
}
