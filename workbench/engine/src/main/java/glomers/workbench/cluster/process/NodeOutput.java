package glomers.workbench.cluster.process;

import glomers.common.io.LineReader;
import glomers.common.protocol.MalformedMessageException;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads a node's STDOUT and posts the messages to the event loop. Confined to the reader thread,
 * except where a method says otherwise.
 */
final class NodeOutput {
  /** How long to delay reporting an empty line, so that the report can quote the next line too. */
  private static final long NEXT_LINE_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /**
   * The grace period that starts whenever a complete line is read. During this period, a partial
   * line is not reported as unfinished, because the node may still be writing it.
   */
  private static final long UNFINISHED_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private static final int MAX_DUMP_LINES = 100_000;

  private final Cluster.Listener listener;
  private final EventLoop loop;
  private final Limits limits;
  private final String id;
  private final ChildProcess process;
  private final LineEnds stdout;
  private final LineReader lines;
  private final MalformedLines malformed;
  private final Arrivals arrivals;
  private volatile long lastLineNanos = System.nanoTime() - UNFINISHED_NANOS;
  private final AtomicLong lineCount = new AtomicLong();
  private volatile boolean expectsDump;
  private final Queue<String> dump = new ConcurrentLinkedQueue<>();

  NodeOutput(
      String id, ChildProcess process, EventLoop loop, Cluster.Listener listener, Limits limits) {
    this.id = id;
    this.loop = loop;
    this.listener = listener;
    this.limits = limits;
    this.process = process;
    stdout = new LineEnds(process.stdout());
    lines = new LineReader(stdout, limits.lineBytes());
    malformed = new MalformedLines(id);
    arrivals = new Arrivals(loop, (packet, time) -> listener.sent(id, packet, time));
  }

  /**
   * Returns the bytes after the last newline. Returns an empty array if that newline is so recent
   * that the node may still be writing. May be called from any thread.
   */
  byte[] unfinished() {
    return System.nanoTime() - lastLineNanos > UNFINISHED_NANOS ? lines.unfinished() : new byte[0];
  }

  /** Whether the node has written a line. May be called from any thread. */
  boolean hasLine() {
    return lineCount.get() > 0;
  }

  /** Treats further lines as a thread dump, except messages. May be called from any thread. */
  void expectThreads() {
    expectsDump = true;
  }

  /** Returns the lines of the thread dump read so far. May be called from any thread. */
  Collection<String> threads() {
    return dump;
  }

  void readUntilEnd() throws InterruptedException {
    try {
      Optional<byte[]> line = lines.next();
      // Helpers usually start before the first message, and the node may die soon after it.
      process.rememberDescendants();
      // A line that the end of the stream completes has no newline: our kill may have cut it short.
      while (line.isPresent() && !(stdout.hasEnded() && process.wasKilled())) {
        lastLineNanos = System.nanoTime();
        receive(lineCount.incrementAndGet(), line.get());
        if (lineCount.get() >= stdout.count()) {
          arrivals.handOver(); // no whole line is buffered, so the next read may block
        }
        line = lines.next();
      }
    } catch (IOException e) {
      // The pipe broke. The cause is reported when the process exits, so just stop reading.
    }
  }

  private void receive(long number, byte[] line) throws InterruptedException {
    if (expectsDump && (line.length == 0 || line[0] != '{')) {
      if (dump.size() < MAX_DUMP_LINES) {
        dump.add(new String(line, StandardCharsets.UTF_8));
      }
      return;
    }
    if (line.length > limits.lineBytes()) {
      fail(
          FindingKind.LINE_TOO_LONG,
          "line %s of %s's STDOUT is longer than %s, the limit for this many nodes. It begins: %s"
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
      packet.values(); // a reply may hold many values, so parse them here, not on the event loop
      arrivals.add(packet, line.length);
    } catch (MalformedMessageException e) {
      fail(FindingKind.MALFORMED_LINE, malformed.text(number, line, e.getMessage()));
    }
  }

  /**
   * Reports an empty line as a failure, after a short delay. If another line arrives meanwhile, the
   * test ends with a more helpful report that quotes the new line.
   */
  private void receiveEmpty() throws InterruptedException {
    arrivals.handOver();
    String text = malformed.emptyLine().orElseThrow();
    loop.post(() ->
        loop.after(NEXT_LINE_WAIT_NANOS, () -> listener.add(id, FindingKind.MALFORMED_LINE, text)));
  }

  /**
   * Reports a failure if the output ended with an empty line. Call it after the reader thread has
   * ended.
   */
  void reportEmptyLine() throws InterruptedException {
    Optional<String> empty = malformed.emptyLine();
    if (empty.isPresent()) {
      fail(FindingKind.MALFORMED_LINE, empty.get());
    }
  }

  /** Posts a finding about this node to the event loop. */
  private void fail(FindingKind kind, String message) throws InterruptedException {
    arrivals.handOver(); // post pending messages first, so that they arrive before the finding
    loop.post(() -> listener.add(id, kind, Located.quoting(message)));
  }
}
