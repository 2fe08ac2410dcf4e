package glomers.common.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LineWriterTest {
  private static final byte[] MEGABYTE = "x".repeat(1 << 20).getBytes(UTF_8);

  private final Sink sink = new Sink();
  private final List<IOException> failures = new CopyOnWriteArrayList<>();

  /**
   * One thread closes the writer while the others still write. The lock is fair, and at the start
   * all wait for it, so a thread that gives it back too early lets another one in. Now and then,
   * that thread is preempted until all others have finished, so the test runs several rounds.
   */
  @Test
  void lines_of_many_threads_stay_whole_and_in_order_and_none_from_before_the_end_is_lost()
      throws Exception {
    for (int round = 0; round < 4; round++) {
      writeFromManyThreadsAndClose(new Sink());
    }
  }

  private static void writeFromManyThreadsAndClose(Sink sink) throws Exception {
    ReentrantLock lock = new ReentrantLock(true);
    lock.lock();
    LineWriter writer = new LineWriter(sink, e -> {}, lock);
    int lines = 100;
    AtomicBoolean closing = new AtomicBoolean();
    int[] promised = new int[8]; // how many lines of each thread came before the end
    List<Thread> writers = new ArrayList<>();
    for (int i = 0; i < promised.length; i++) {
      int thread = i;
      writers.add(
          Threads.start(() -> {
            for (int line = 0; line < lines; line++) {
              writer.write(bytes(thread + ":" + line));
              promised[thread] = closing.get() ? promised[thread] : line + 1;
            }
            if (closing.compareAndSet(false, true)) {
              close(writer);
            }
          }));
    }
    while (lock.getQueueLength() <= promised.length) { // with the thread of the writer itself
      Thread.yield();
    }
    lock.unlock();
    for (Thread thread : writers) {
      Threads.join(thread);
    }
    int[] next = new int[promised.length];
    for (String line : sink.lines()) {
      int thread = line.charAt(0) - '0';
      assertThat(line).isEqualTo(thread + ":" + next[thread]);
      next[thread]++;
    }
    for (int thread = 0; thread < next.length; thread++) {
      assertThat(next[thread]).isGreaterThanOrEqualTo(promised[thread]);
    }
  }

  @Test
  void an_idle_writer_writes_a_line_immediately() throws Exception {
    LineWriter writer = new LineWriter(sink, e -> {});
    for (int i = 1; i <= 3; i++) {
      CountDownLatch flushed = sink.nextFlush();
      writer.write(bytes("line " + i));
      Threads.await(flushed);
      assertThat(sink.lines()).hasSize(i).last().isEqualTo("line " + i);
    }
    writer.close();
  }

  @Test
  void lines_that_arrive_during_a_write_are_written_together() throws Exception {
    sink.block();
    LineWriter writer = new LineWriter(sink, e -> {});
    writer.write(bytes("first"));
    Threads.await(sink.reached);
    IntStream.range(0, 10_000).forEach(n -> writer.write(bytes("line " + n)));
    sink.unblock();
    writer.close();
    assertThat(sink.lines()).hasSize(10_001).last().isEqualTo("line 9999");
    assertThat(sink.flushes()).isEqualTo(2);
  }

  @Test
  void a_thread_waits_while_the_buffer_is_full() throws Exception {
    sink.block();
    LineWriter writer = new LineWriter(sink, e -> {});
    Thread busy = Threads.start(() -> IntStream.range(0, 40).forEach(n -> writer.write(MEGABYTE)));
    Threads.awaitWaiting(busy);
    sink.unblock();
    Threads.join(busy);
    writer.close();
    assertThat(sink.lines()).hasSize(40);
  }

  @Test
  void a_buffer_fills_while_another_is_being_written() throws Exception {
    sink.block();
    LineWriter writer = new LineWriter(sink, e -> {});
    writer.write(MEGABYTE);
    Threads.await(sink.reached); // the writer has taken it
    AtomicInteger written = new AtomicInteger(1);
    Thread busy =
        Threads.start(() ->
            IntStream.range(0, 40)
                .forEach(n -> {
                  writer.write(MEGABYTE);
                  written.incrementAndGet();
                }));
    Threads.awaitWaiting(busy);
    assertThat(written).hasValue(9); // one is being written, and eight are more than 8 MiB
    sink.unblock();
    Threads.join(busy);
    writer.close();
  }

  @Test
  void an_interrupt_of_a_thread_that_waits_loses_no_line_and_is_kept() throws Exception {
    sink.block();
    LineWriter writer = new LineWriter(sink, e -> {});
    List<Boolean> interrupted = new ArrayList<>();
    Thread busy =
        Threads.start(() -> {
          IntStream.range(0, 40).forEach(n -> writer.write(MEGABYTE));
          interrupted.add(Thread.currentThread().isInterrupted());
        });
    Threads.awaitWaiting(busy);
    busy.interrupt();
    sink.unblock();
    Threads.join(busy);
    writer.write(bytes("still here"));
    writer.close();
    assertThat(interrupted).containsExactly(true);
    assertThat(sink.lines()).hasSize(41).last().isEqualTo("still here");
  }

  @Test
  void only_a_blocked_thread_is_waiting_for_room() throws Exception {
    sink.block();
    LineWriter writer = new LineWriter(sink, failures::add);
    writer.write(bytes("stuck"));
    Threads.await(sink.reached);
    Thread busy = Threads.start(() -> IntStream.range(0, 10).forEach(n -> writer.write(MEGABYTE)));
    Threads.awaitWaiting(busy);
    assertThat(writer.isWaitingForRoom(busy)).isTrue();
    assertThat(writer.isWaitingForRoom(Thread.currentThread())).isFalse();
    sink.unblock();
    Threads.join(busy);
    assertThat(writer.isWaitingForRoom(busy)).isFalse();
    writer.close();
  }

  @Test
  void after_closing_lines_are_dropped() throws Exception {
    LineWriter writer = new LineWriter(sink, e -> {});
    writer.write(bytes("in time"));
    writer.close();
    writer.write(bytes("late"));
    assertThat(sink.lines()).containsExactly("in time");
  }

  @Test
  void a_thread_that_waits_continues_when_the_stream_fails() throws Exception {
    sink.block();
    LineWriter writer = new LineWriter(sink, failures::add);
    Thread busy = Threads.start(() -> IntStream.range(0, 40).forEach(n -> writer.write(MEGABYTE)));
    Threads.awaitWaiting(busy);
    sink.breakDown();
    sink.unblock();
    Threads.join(busy);
    writer.close();
    assertThat(failures).hasSize(1);
  }

  private static void close(LineWriter writer) {
    try {
      writer.close();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  /** A stream that a test can block, and that signals each flush. */
  private static final class Sink extends OutputStream {
    private final CountDownLatch reached = new CountDownLatch(1);
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    private final ByteArrayOutputStream flushed = new ByteArrayOutputStream();
    private volatile CountDownLatch gate = new CountDownLatch(0);
    private CountDownLatch nextFlush = new CountDownLatch(1);
    private boolean broken;
    private int flushes;

    void block() {
      gate = new CountDownLatch(1);
    }

    void unblock() {
      gate.countDown();
    }

    synchronized void breakDown() {
      broken = true;
    }

    synchronized CountDownLatch nextFlush() {
      nextFlush = new CountDownLatch(1);
      return nextFlush;
    }

    synchronized List<String> lines() {
      return flushed.toString(UTF_8).lines().toList();
    }

    synchronized int flushes() {
      return flushes;
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      reached.countDown();
      Threads.await(gate);
      synchronized (this) {
        if (broken) {
          throw new IOException("broken pipe");
        }
        pending.write(bytes, offset, length);
      }
    }

    @Override
    public synchronized void flush() throws IOException {
      pending.writeTo(flushed);
      pending.reset();
      flushes++;
      nextFlush.countDown();
    }
  }
}
