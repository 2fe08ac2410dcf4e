package glomers.common.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import example.WaitingHandlers;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Init;
import glomers.common.protocol.Body.InitOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.ErrorCode;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StdioNodeTest {
  private static final long END_MILLIS = Threads.PATIENCE_SECONDS * 1000;
  private static final MessageCodec CODEC = new MessageCodec();
  private static final String INIT =
      text(Message.request("c0", "n0", 1, new Init("n0", List.of("n0", "n1"))));

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  @Test
  void requests_are_answered_and_the_node_ends_with_its_input() throws Exception {
    int status = run(StdioNodeTest::collector, INIT + broadcast(1, 7) + read(2));
    assertThat(status).isZero();
    assertThat(answers())
        .containsExactly(
            Message.reply("n0", "c0", 1, new InitOk()),
            Message.reply("n0", "c1", 1, new BroadcastOk()),
            Message.reply("n0", "c1", 2, new ReadOk(List.of(7L))));
    assertThat(log.toString(UTF_8)).isEmpty();
  }

  @Test
  void a_node_without_input_ends() {
    assertThat(run(StdioNodeTest::collector, "")).isZero();
    assertThat(out.size()).isZero();
  }

  /** Handlers reply only while the node waits for them, and the stream writes only then, too. */
  @Test
  void what_was_read_before_the_end_of_the_input_is_handled_and_the_replies_are_written()
      throws Exception {
    Thread reader = Thread.currentThread();
    AtomicBoolean ended = new AtomicBoolean();
    BiConsumer<Node, List<String>> program =
        (node, args) ->
            node.on(
                Read.class,
                request -> {
                  awaitCallOf(HandlerThreads.class, reader, ended);
                  node.reply(request, new ReadOk(List.of()));
                });
    OutputStream late =
        new FilterOutputStream(out) {
          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            awaitCallOf(LineWriter.class, reader, ended);
            out.write(bytes, offset, length);
          }
        };
    String input = INIT + read(1) + read(2) + text(Message.request("c2", "n0", 1, new Read()));
    run(program, in(input), late, END_MILLIS, END_MILLIS);
    List<Message> answers = answers();
    ended.set(true);
    assertThat(answers).hasSize(4);
  }

  @Test
  void a_line_that_is_not_a_message_is_logged_with_its_number_and_skipped() throws Exception {
    int status = run(StdioNodeTest::collector, INIT + "oo\u0007ps\n" + read(2));
    assertThat(status).isZero();
    assertThat(answers()).hasSize(2);
    assertThat(log.toString(UTF_8))
        .startsWith("line 2 of STDIN is not a message (not a JSON object at column ")
        .endsWith(": oo?ps\n")
        .hasLineCount(1);
  }

  @Test
  void of_a_long_line_only_the_start_is_logged() {
    run(StdioNodeTest::collector, "y".repeat(MessageCodec.MAX_LINE_BYTES + 10) + "\n");
    assertThat(log.toString(UTF_8))
        .isEqualTo(
            "line 1 of STDIN is not a message (longer than 8388608 bytes): "
                + "y".repeat(120)
                + "\n");
  }

  @Test
  void requests_of_one_sender_are_handled_in_order_and_those_of_others_concurrently()
      throws Exception {
    CountDownLatch readSeen = new CountDownLatch(1);
    BiConsumer<Node, List<String>> program =
        (node, args) -> {
          node.on(
              Broadcast.class,
              request -> {
                Threads.await(readSeen);
                node.reply(request, new BroadcastOk());
              });
          node.on(
              Read.class,
              request -> {
                readSeen.countDown();
                node.reply(request, new ReadOk(List.of()));
              });
        };
    // The hashes of these two names differ by one, so the senders get different threads.
    String input =
        INIT
            + text(Message.request("c1", "n0", 1, new Broadcast(7)))
            + text(Message.request("c2", "n0", 1, new Read()))
            + text(Message.request("c1", "n0", 2, new Read()));
    assertThat(run(program, input)).isZero();
    assertThat(answers())
        .filteredOn(answer -> answer.dest().equals("c1"))
        .extracting(Message::body)
        .containsExactly(new BroadcastOk(), new ReadOk(List.of()));
  }

  @Test
  void a_node_gives_up_on_a_handler_that_never_ends_and_counts_the_messages_left() {
    BiConsumer<Node, List<String>> program =
        (node, args) -> {
          node.every(Duration.ofMillis(1), () -> {}); // timers are no progress
          node.on(Broadcast.class, request -> Threads.waitForEver());
          node.on(Read.class, request -> node.reply(request, new ReadOk(List.of())));
        };
    String input =
        INIT
            + read(1)
            + broadcast(2, 7)
            + read(3).repeat(250)
            + text(Message.request("c2", "n0", 1, new Read()));
    assertThat(run(program, in(input), out, 600, 1000)).isZero();
    assertThat(out.toString(UTF_8)).contains("\"dest\":\"c2\"").hasLineCount(3);
    assertThat(log.toString(UTF_8).lines())
        .last()
        .asString()
        .startsWith("the node gave up after 1 s without progress")
        .endsWith(". Unanswered or unfinished messages: 251");
  }

  /** The handler replies only if the node still waits for it after the log entry. */
  @Test
  void a_slow_handler_is_logged_once_and_no_reply_is_dropped() throws Exception {
    Thread reader = Thread.currentThread();
    AtomicBoolean ended = new AtomicBoolean();
    BiConsumer<Node, List<String>> program =
        (node, args) ->
            node.on(
                Read.class,
                request -> {
                  while (log.size() == 0) {
                    Thread.yield();
                  }
                  awaitCallOf(HandlerThreads.class, reader, ended);
                  node.reply(request, new ReadOk(List.of()));
                });
    assertThat(run(program, in(INIT + read(1) + read(2)), out, 1, END_MILLIS)).isZero();
    ended.set(true);
    assertThat(answers()).hasSize(3);
    assertThat(log.toString(UTF_8))
        .startsWith("STDIN ended while the node was still handling a message")
        .hasLineCount(1);
  }

  @Test
  void a_node_that_gives_up_on_a_handler_logs_where_it_is() throws IOException {
    WaitingHandlers handlers = new WaitingHandlers();
    CompletableFuture<Thread> handler = new CompletableFuture<>();
    BiConsumer<Node, List<String>> program =
        (node, args) ->
            node.on(
                Read.class,
                request -> {
                  handler.complete(Thread.currentThread());
                  handlers.waitWithLock();
                });
    InputStream end =
        new InputStream() {
          @Override
          public int read() {
            Threads.awaitWaiting(handler.join());
            return -1;
          }
        };
    try (end;
        InputStream input = new SequenceInputStream(in(INIT + read(1)), end)) {
      run(program, input, out, 1, 1);
    }
    handlers.reply.complete(null);
    assertThat(log.toString(UTF_8).lines())
        .containsExactly(
            "STDIN ended while the node was still handling a message, at "
                + WaitingHandlers.WAITS_AT,
            "the node gave up after 0 s without progress, at "
                + WaitingHandlers.WAITS_AT
                + ". Unanswered or unfinished messages: 1");
  }

  @Test
  void an_error_of_a_handler_is_answered_and_so_is_the_next_request() throws Exception {
    BiConsumer<Node, List<String>> program =
        (node, args) -> {
          node.on(
              Broadcast.class,
              request -> {
                throw new Error("unresolved");
              });
          node.on(Read.class, request -> node.reply(request, new ReadOk(List.of())));
        };
    assertThat(run(program, INIT + broadcast(1, 7) + read(2))).isZero();
    assertThat(answers())
        .extracting(Message::body)
        .containsExactly(
            new InitOk(),
            new Body.Error(ErrorCode.CRASH, "java.lang.Error: unresolved"),
            new ReadOk(List.of()));
    assertThat(log.toString(UTF_8))
        .startsWith("a handler failed on ")
        .contains("(StdioNodeTest.java:");
  }

  /** One reply fits into the queue, but 200 make a handler wait for room. */
  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {1, 200})
  void a_reader_that_pauses_gets_every_reply(int reads) throws Exception {
    CountDownLatch reading = new CountDownLatch(1);
    OutputStream slow = pausedUntil(reading);
    Body large = new Body.Error(ErrorCode.CRASH, "x".repeat(100_000));
    BiConsumer<Node, List<String>> program =
        (node, args) -> node.on(Read.class, request -> node.reply(request, large));
    InputStream input = in(INIT + read(1).repeat(reads));
    Thread node = Threads.start(() -> run(program, input, slow, 1000, 1000));
    node.join(2500); // long enough for an impatient node to give up
    reading.countDown();
    Threads.join(node);
    assertThat(log.toString(UTF_8)).isEmpty();
    assertThat(out.toString(UTF_8).lines().count()).isEqualTo(1 + reads);
  }

  /** The output blocks until the node has read all its input, like a pipe that nobody reads. */
  @Tag("slow")
  @Test
  void a_script_that_writes_100000_broadcasts_before_it_reads_gets_every_reply() throws Exception {
    StringBuilder requests = new StringBuilder(INIT);
    for (int i = 0; i < 100_000; i++) {
      requests.append(broadcast(i, i));
    }
    CountDownLatch written = new CountDownLatch(1);
    InputStream input =
        new FilterInputStream(in(requests.toString())) {
          @Override
          public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = super.read(bytes, offset, length);
            if (count < 0) {
              written.countDown();
            }
            return count;
          }
        };
    run(StdioNodeTest::collector, input, pausedUntil(written), END_MILLIS, END_MILLIS);
    assertThat(
            answers().stream().skip(1).mapToLong(reply -> reply.inReplyTo().getAsLong()).toArray())
        .isEqualTo(LongStream.range(0, 100_000).toArray());
  }

  @Test
  void a_handler_that_sends_endlessly_is_reported_and_given_up() throws InterruptedException {
    AtomicBoolean ended = new AtomicBoolean();
    BiConsumer<Node, List<String>> program =
        (node, args) ->
            node.on(
                Read.class,
                request -> {
                  while (!ended.get()) {
                    node.send("n1", new Broadcast(7));
                  }
                });
    OutputStream reader = OutputStream.nullOutputStream();
    try {
      Threads.join(Threads.start(() -> run(program, in(INIT + read(1)), reader, 100, 200)));
    } finally {
      ended.set(true);
    }
    assertThat(log.toString(UTF_8))
        .startsWith("STDIN ended while the node was still handling a message")
        .endsWith(". Unanswered or unfinished messages: 1\n");
  }

  @Test
  void an_exception_of_a_callback_is_logged_with_its_stack_trace() {
    CountDownLatch sent = new CountDownLatch(1);
    BiConsumer<Node, List<String>> program =
        (node, args) ->
            node.on(
                Broadcast.class,
                request -> {
                  node.rpc("n1", request.body(), BroadcastOk.class, Duration.ofMinutes(5))
                      .thenAccept(ok -> {
                        throw new IllegalStateException("boom");
                      });
                  sent.countDown();
                });
    InputStream request = in(INIT + text(Message.send("n1", "n0", new Broadcast(7))));
    InputStream reply =
        new FilterInputStream(in(text(Message.reply("n1", "n0", 1, new BroadcastOk())))) {
          @Override
          public int read(byte[] bytes, int offset, int length) throws IOException {
            Threads.await(sent);
            return super.read(bytes, offset, length);
          }
        };
    InputStream input = new SequenceInputStream(request, reply);
    assertThat(run(program, input, out, END_MILLIS, END_MILLIS)).isZero();
    assertThat(log.toString(UTF_8))
        .startsWith(
            "a callback of an RPC threw an exception\njava.lang.IllegalStateException: boom")
        .contains("\tat glomers.common.io.StdioNodeTest");
  }

  @Test
  void a_program_that_refuses_its_arguments_ends_with_status_2_and_says_why() {
    BiConsumer<Node, List<String>> program =
        (node, args) -> {
          throw new IllegalArgumentException("no " + args + ", please");
        };
    assertThat(run(program, INIT, "--odd", "one")).isEqualTo(2);
    assertThat(log).hasToString("no [--odd, one], please" + System.lineSeparator());
    assertThat(out.size()).isZero();
  }

  @Test
  void a_program_without_arguments_has_none_to_refuse_so_its_exception_has_a_stack_trace() {
    assertThat(run((node, args) -> node.random().nextInt(0), INIT)).isEqualTo(2);
    assertThat(log.toString())
        .startsWith("java.lang.IllegalArgumentException: bound must be positive")
        .contains("(StdioNodeTest.java:");
  }

  @Test
  void an_input_that_fails_ends_the_node_with_status_1() {
    InputStream broken =
        new InputStream() {
          @Override
          public int read() throws IOException {
            throw new IOException("gone");
          }
        };
    int status = run(StdioNodeTest::collector, broken, out, END_MILLIS, END_MILLIS);
    assertThat(status).isEqualTo(1);
    assertThat(log).hasToString("STDIN can't be read: gone" + System.lineSeparator());
  }

  @Test
  void broken_output_is_logged_and_ends_the_node() throws Exception {
    OutputStream closed = OutputStream.nullOutputStream();
    closed.close();
    AtomicBoolean ended = new AtomicBoolean();
    new StdioNode(closed, logStream(), () -> ended.set(true))
        .run(
            () -> program(StdioNodeTest::collector),
            new String[0],
            in(INIT),
            END_MILLIS,
            END_MILLIS);
    assertThat(log.toString(UTF_8)).startsWith("STDOUT can't be written");
    assertThat(ended).isTrue();
  }

  private OutputStream pausedUntil(CountDownLatch reading) {
    return new FilterOutputStream(out) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        Threads.await(reading);
        out.write(bytes, offset, length);
      }
    };
  }

  /** Returns while the thread is in the class's {@code finish} or {@code close}, or has ended. */
  private static void awaitCallOf(Class<?> type, Thread thread, AtomicBoolean ended) {
    while (!ended.get()
        && Stream.of(thread.getStackTrace())
            .noneMatch(frame ->
                frame.getClassName().equals(type.getName())
                    && frame.getMethodName().matches("finish|close"))) {
      Thread.yield();
    }
  }

  private int run(BiConsumer<Node, List<String>> start, String input, String... args) {
    return run(start, in(input), out, END_MILLIS, END_MILLIS, args);
  }

  private int run(
      BiConsumer<Node, List<String>> start,
      InputStream input,
      OutputStream output,
      long slowMillis,
      long stuckMillis,
      String... args) {
    return new StdioNode(output, logStream(), () -> {})
        .run(() -> program(start), args, input, slowMillis, stuckMillis);
  }

  private static InputStream in(String text) {
    return new ByteArrayInputStream(text.getBytes(UTF_8));
  }

  private PrintStream logStream() {
    return new PrintStream(log, true, UTF_8);
  }

  private List<Message> answers() throws Exception {
    List<Message> answers = new ArrayList<>();
    for (String line : out.toString(UTF_8).lines().toList()) {
      answers.add(CODEC.decode(line.getBytes(UTF_8)));
    }
    return answers;
  }

  private static String broadcast(long id, long value) {
    return text(Message.request("c1", "n0", id, new Broadcast(value)));
  }

  private static String read(long id) {
    return text(Message.request("c1", "n0", id, new Read()));
  }

  private static String text(Message message) {
    return new String(CODEC.encode(message), UTF_8) + "\n";
  }

  private static void collector(Node node, List<String> args) {
    ConcurrentLinkedQueue<Long> values = new ConcurrentLinkedQueue<>();
    node.on(
        Broadcast.class,
        request -> {
          values.add(request.body().message());
          node.reply(request, new BroadcastOk());
        });
    node.on(Read.class, request -> node.reply(request, new ReadOk(new ArrayList<>(values))));
  }

  private static NodeProgram program(BiConsumer<Node, List<String>> start) {
    return new NodeProgram() {
      @Override
      public String name() {
        return "test";
      }

      @Override
      public void start(Node node, List<String> args) {
        start.accept(node, args);
      }
    };
  }
}
