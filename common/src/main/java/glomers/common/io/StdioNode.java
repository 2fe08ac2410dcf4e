package glomers.common.io;

import glomers.common.node.LogEntry;
import glomers.common.node.NodeProgram;
import glomers.common.node.NodeRuntime;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.common.protocol.ErrorCode;
import glomers.common.protocol.MalformedMessageException;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs a node program as a process that speaks Maelstrom's protocol: one JSON message per line on
 * STDIN and STDOUT, and everything else on STDERR.
 *
 * <p>A line that is not a message is logged and skipped. At the end of the input, the node handles
 * the messages that it has read, and ends.
 */
public final class StdioNode {
  private static final long SLOW_MILLIS = 600; // the workbench waits a second for this log entry
  private static final long STUCK_MILLIS = 10_000;
  private static final int SHOWN_BYTES = 120; // of a line that is not a message, in the log
  private static final int THREADS = Math.max(2, Runtime.getRuntime().availableProcessors());

  private final MessageCodec codec = new MessageCodec();
  private final HandlerThreads handlers = new HandlerThreads(THREADS);
  private final PrintStream log;
  private final LineWriter out;
  private final NodeRuntime node;

  /**
   * @param onBrokenOutput ends the process if a write fails. {@link #run} can't do that, because it
   *     may be waiting for input
   */
  StdioNode(OutputStream out, PrintStream log, Runnable onBrokenOutput) {
    this.log = log;
    this.out =
        new LineWriter(
            out,
            e -> {
              log.println(
                  "STDOUT can't be written, so no more messages are sent: " + e.getMessage());
              onBrokenOutput.run();
            });
    this.node = new NodeRuntime(new ProcessEnvironment(codec, this.out, log));
  }

  /**
   * Runs the program on this process's STDIN and STDOUT, and ends the process: with status 0 at the
   * end of the input, 1 if STDIN or STDOUT fails, 2 if the program refuses its arguments.
   *
   * @param program creates the program. Before that, {@code System.out} is redirected to STDERR,
   *     because STDOUT carries the messages
   */
  public static void main(Supplier<NodeProgram> program, String[] args) {
    OutputStream wire = new FileOutputStream(FileDescriptor.out);
    System.setOut(System.err);
    if (isInputClosed()) {
      System.err.println("STDIN is closed, so the node can't get any messages");
      System.exit(1);
    }
    InputStream in = new FileInputStream(FileDescriptor.in);
    StdioNode process = new StdioNode(wire, System.err, () -> System.exit(1));
    System.exit(process.run(program, args, in, SLOW_MILLIS, STUCK_MILLIS));
  }

  /** If STDIN is closed, the first file that the JVM keeps open takes its place. */
  private static boolean isInputClosed() {
    try {
      Path modules = Path.of(System.getProperty("java.home"), "lib", "modules");
      return Files.isSameFile(Path.of("/dev/stdin"), modules);
    } catch (IOException e) {
      return false; // then it is no such file
    }
  }

  /**
   * Runs the program until its input ends, and returns the exit status. The two limits apply after
   * that end, to the time since a handler last finished. Time in which the output is full does not
   * count, because its reader may have paused.
   *
   * @param slowMillis when to log where a handler is
   * @param stuckMillis when to give up
   */
  int run(
      Supplier<NodeProgram> program,
      String[] args,
      InputStream in,
      long slowMillis,
      long stuckMillis) {
    try {
      program.get().start(node.node(), List.of(args));
    } catch (IllegalArgumentException e) {
      if (args.length == 0) {
        e.printStackTrace(log); // there was nothing to refuse, so this is probably a bug
      } else {
        log.println(e.getMessage());
      }
      return 2;
    }
    try {
      readAll(in);
      finish(slowMillis, stuckMillis);
    } catch (IOException e) {
      log.println("STDIN can't be read: " + e.getMessage());
      return 1;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 1;
    }
    return 0;
  }

  private void readAll(InputStream in) throws IOException {
    LineReader lines = new LineReader(in, MessageCodec.MAX_LINE_BYTES);
    long number = 0;
    for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
      receive(++number, line.get());
    }
  }

  /** Waits for the handlers and then for their replies, and logs what it gives up on. */
  private void finish(long slowMillis, long stuckMillis) throws InterruptedException {
    if (!handlers.finish(slowMillis, out::isFull)) {
      log.println("STDIN ended while the node was still handling a message" + location());
      handlers.finish(stuckMillis, out::isFull);
    }
    int unfinished = handlers.unfinished();
    out.close(); // before the log entry, which may block while handlers continue to reply
    if (unfinished > 0) {
      log.printf(
          "the node gave up after %s s without progress%s. Unanswered or unfinished messages: %s%n",
          stuckMillis / 1000, location(), unfinished);
    }
  }

  private String location() {
    return ProgramLocation.ofAny(handlers.busy()).map(", at "::concat).orElse("");
  }

  private void receive(long number, byte[] line) {
    try {
      Message message = codec.decode(line);
      if (node.initialized()) {
        handlers.execute(message.src(), line.length, () -> handle(message));
      } else {
        node.receive(message); // on this thread, so that no message overtakes init
      }
    } catch (MalformedMessageException e) {
      int shown = Math.min(line.length, SHOWN_BYTES);
      String start = new String(line, 0, shown, StandardCharsets.UTF_8).replaceAll("\\p{C}", "?");
      log.println(
          "line " + number + " of STDIN is not a message (" + e.getMessage() + "): " + start);
    }
  }

  /**
   * Handles a message, and treats any {@link Error} like a handler's exception. The runtime lets
   * most errors through, because a simulation throws its own to end a handler.
   */
  private void handle(Message message) {
    try {
      node.receive(message);
    } catch (Error e) {
      log.println(new LogEntry.HandlerFailed(message.body(), message.src(), e).text());
      if (message.inReplyTo().isEmpty()) {
        Request<Body> request =
            new Request<>(message.src(), message.dest(), message.msgId(), message.body());
        node.node().reply(request, new Body.Error(ErrorCode.CRASH, e.toString()));
      }
    }
  }
}
