package glomers.workbench.cluster.process;

import glomers.common.io.LineReader;
import glomers.common.protocol.MalformedMessageException;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads what a node writes to its STDOUT, and posts the messages to the event loop. Confined to the
 * thread that reads, except where a method says otherwise.
 */
final class NodeOutput {
  /** How long the report of an empty line waits for the next line, which is quoted with it. */
  private static final long NEXT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** A line that has been without a newline for so long is not on its way. */
  private static final long UNFINISHED_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private static final int MOST_DUMP_LINES = 100_000;

  private final Cluster.Listener listener;
  private final EventLoop loop;
  private final Limits limits;
  private final String id;
  private final LineReader lines;
  private final MalformedLines malformed;
  private final Arrivals arrivals;
  private volatile long lastLine = System.nanoTime() - UNFINISHED_NANOS; // when it came
  private final AtomicLong lineCount = new AtomicLong();
  private volatile boolean dumps; // whether its threads are written here, and no messages
  private final Queue<String> dump = new ConcurrentLinkedQueue<>();

  NodeOutput(
      String id, InputStream stdout, EventLoop loop, Cluster.Listener listener, Limits limits) {
    this.id = id;
    this.loop = loop;
    this.listener = listener;
    this.limits = limits;
    lines = new LineReader(new LineEnds(stdout), limits.lineBytes());
    malformed = new MalformedLines(id);
    arrivals = new Arrivals(loop, (packet, time) -> listener.sent(id, packet, time));
  }

  /** The last line, if it has been without a newline for a while. Called on any thread. */
  byte[] unfinished() {
    return System.nanoTime() - lastLine > UNFINISHED_NANOS ? lines.unfinished() : new byte[0];
  }

  /** Whether the node has written a line. Called on any thread. */
  boolean hasLine() {
    return lineCount.get() > 0;
  }

  /** From now on, the node writes where its threads wait. Called on any thread. */
  void expectThreads() {
    dumps = true;
  }

  /** The lines about its threads. Called on any thread. */
  Collection<String> threads() {
    return dump;
  }

  void readUntilEnd() throws InterruptedException {
    try {
      Optional<byte[]> line = lines.next();
      while (line.isPresent()) {
        lastLine = System.nanoTime();
        receive(lineCount.incrementAndGet(), line.get());
        if (!lines.ready()) {
          arrivals.handOver();
        }
        line = lines.next();
      }
    } catch (IOException e) {
      // The pipe broke. How the process ended says why.
    }
  }

  private void receive(long number, byte[] line) throws InterruptedException {
    if (dumps) {
      if (dump.size() < MOST_DUMP_LINES) {
        dump.add(new String(line, StandardCharsets.UTF_8));
      }
      return;
    }
    if (line.length > limits.lineBytes()) {
      fail(
          FindingKind.LINE_TOO_LONG,
          "line %d of %s's STDOUT is longer than %s, the limit for this number of nodes: %s"
              .formatted(number, id, Limits.text(limits.lineBytes()), MalformedLines.quoted(line)));
      return;
    }
    if (malformed.isEmpty(number, line)) {
      receiveEmpty();
      return;
    }
    Optional<String> afterEmpty = malformed.emptyLineBefore(line);
    if (afterEmpty.isPresent()) {
      fail(FindingKind.MALFORMED_LINE, afterEmpty.get());
      return;
    }
    try {
      Packet packet = Packet.parse(line);
      packet.oddLine().ifPresent(problem -> malformed.tooLong(line));
      packet.values(); // on this thread, because a reply to read may be long
      arrivals.add(packet, line.length);
    } catch (MalformedMessageException e) {
      fail(FindingKind.MALFORMED_LINE, malformed.text(number, line, e.getMessage()));
    }
  }

  /** The first failure ends the test, so this one counts only if no line follows soon. */
  private void receiveEmpty() throws InterruptedException {
    arrivals.handOver();
    String text = malformed.emptyLine().orElseThrow();
    loop.post(
        () -> loop.after(NEXT_NANOS, () -> listener.add(id, FindingKind.MALFORMED_LINE, text)));
  }

  /** Reports an empty line that no other followed. */
  void reportEmptyLine() throws InterruptedException {
    Optional<String> empty = malformed.emptyLine();
    if (empty.isPresent()) {
      fail(FindingKind.MALFORMED_LINE, empty.get());
    }
  }

  /** Reports a failure of the node. */
  void fail(FindingKind kind, String message) throws InterruptedException {
    arrivals.handOver(); // messages before the failure come first
    loop.post(() -> listener.add(id, kind, message));
  }
}
