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
import org.junit.jupiter.api.Test;

class LineWriterTest {
  private static final byte[] MEGABYTE = new byte[1 << 20];

  private final Pipe pipe = new Pipe();
  private final List<IOException> failures = new CopyOnWriteArrayList<>();
  private final LineWriter writer = new LineWriter(pipe, failures::add);
  private final AtomicInteger accepted = new AtomicInteger();

  @Test
  void lines_of_many_threads_stay_whole_and_in_order() throws Exception {
    pipe.reading.countDown();
    List<Thread> threads = new ArrayList<>();
    int[] next = new int[8];
    for (int i = 0; i < next.length; i++) {
      String prefix = i + ":";
      threads.add(Threads.start(() -> writeNumbered(prefix, 1000)));
    }
    for (Thread thread : threads) {
      Threads.join(thread);
    }
    writer.close();
    for (String line : pipe.lines()) {
      int thread = line.charAt(0) - '0';
      assertThat(line).isEqualTo(thread + ":" + next[thread]++);
    }
    assertThat(next).containsOnly(1000);
  }

  @Test
  void a_lone_line_is_written_immediately_and_queued_lines_are_written_together() throws Exception {
    writeNumbered("lone", 1);
    Threads.await(pipe.reached);
    writeNumbered("queued", 1000);
    pipe.reading.countDown();
    writer.close();
    assertThat(pipe.lines()).hasSize(1001).last().isEqualTo("queued999");
    assertThat(pipe.writes).hasValue(2);
  }

  @Test
  void a_thread_waits_while_16_mib_are_unwritten_and_an_interrupt_loses_no_line() throws Exception {
    AtomicBoolean interrupted = new AtomicBoolean();
    Thread sender =
        Threads.start(() -> {
          writeMegabytes();
          interrupted.set(Thread.currentThread().isInterrupted());
        });
    awaitFull(sender);
    assertThat(accepted).hasValue(15);
    sender.interrupt();
    pipe.reading.countDown();
    Threads.join(sender);
    assertThat(writer.isFull()).isFalse();
    writer.close();
    assertThat(interrupted).isTrue();
    assertThat(pipe.lines()).hasSize(20);
  }

  @Test
  void after_closing_lines_are_dropped() throws Exception {
    pipe.reading.countDown();
    writeNumbered("in time", 1);
    writer.close();
    writeNumbered("late", 1);
    assertThat(pipe.lines()).containsExactly("in time0");
  }

  @Test
  void a_failure_is_reported_once_and_a_waiting_thread_continues() throws Exception {
    Thread sender = Threads.start(this::writeMegabytes);
    awaitFull(sender);
    pipe.broken = true;
    pipe.reading.countDown();
    Threads.join(sender);
    writer.close();
    assertThat(failures).hasSize(1);
  }

  private void writeNumbered(String prefix, int count) {
    for (int i = 0; i < count; i++) {
      writer.write((prefix + i).getBytes(UTF_8));
    }
  }

  private void writeMegabytes() {
    for (int i = 0; i < 20; i++) {
      writer.write(MEGABYTE);
      accepted.incrementAndGet();
    }
  }

  private void awaitFull(Thread sender) {
    while (!writer.isFull() && sender.isAlive()) {
      Thread.yield();
    }
  }

  /** A stream that blocks until the test starts reading. */
  private static final class Pipe extends OutputStream {
    final CountDownLatch reached = new CountDownLatch(1);
    final CountDownLatch reading = new CountDownLatch(1);
    final AtomicInteger writes = new AtomicInteger(); // that were not empty
    volatile boolean broken;
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();

    List<String> lines() {
      return written.toString(UTF_8).lines().toList();
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      reached.countDown();
      Threads.await(reading);
      if (broken) {
        throw new IOException("broken pipe");
      }
      written.write(bytes, offset, length);
      writes.addAndGet(length > 0 ? 1 : 0);
    }
  }
}
