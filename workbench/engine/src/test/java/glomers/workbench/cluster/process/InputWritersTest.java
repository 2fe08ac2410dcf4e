package glomers.workbench.cluster.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.loop.EventLoop;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class InputWritersTest {
  private static final int CAPACITY = 100;
  private static final byte[] LINE = "line".getBytes(UTF_8);

  private final EventLoop loop = EventLoop.realTime();
  private final InputWriters writers = new InputWriters(loop);
  private final Pipe first = new Pipe();
  private final Pipe second = new Pipe();
  private final Pipe third = new Pipe();

  @AfterEach
  void unblock() {
    first.emptied.countDown();
    second.emptied.countDown();
    writers.close();
  }

  @Test
  void lines_are_written_in_their_order_and_together_at_the_end_of_a_turn() throws Exception {
    NodeInput input = new NodeInput(first.open(), CAPACITY);
    loop.after(
        0,
        () -> {
          for (int i = 0; i < 3; i++) {
            assertThat(writers.offer(input, ("line " + i).getBytes(UTF_8))).isTrue();
          }
          stopWhen(() -> first.flushes() == 1);
        });
    loop.run();
    assertThat(first.text()).isEqualTo("line 0\nline 1\nline 2\n");
  }

  @Test
  void nodes_that_do_not_read_delay_no_other_node() throws Exception {
    NodeInput one = new NodeInput(first, CAPACITY);
    NodeInput another = new NodeInput(second, CAPACITY);
    NodeInput reads = new NodeInput(third.open(), CAPACITY);
    loop.after(
        0,
        () -> {
          writers.offer(one, LINE);
          writers.offer(another, LINE);
          writers.offer(reads, LINE);
          stopWhen(() -> third.flushes() == 1);
        });
    loop.run();
    assertThat(first.flushes() + second.flushes()).isZero();
    assertThat(third.text()).isEqualTo("line\n");
  }

  @Test
  void lines_offered_during_a_write_are_written_after_it() throws Exception {
    NodeInput input = new NodeInput(first, CAPACITY);
    loop.after(0, () -> writers.offer(input, LINE));
    loop.after(
        0,
        () ->
            when(
                () -> first.reached.getCount() == 0,
                () -> {
                  writers.offer(input, "later".getBytes(UTF_8));
                  first.emptied.countDown();
                  stopWhen(() -> first.flushes() == 2);
                }));
    loop.run();
    assertThat(first.text()).isEqualTo("line\nlater\n");
  }

  @Test
  void lines_that_are_being_written_count_towards_the_capacity() throws Exception {
    NodeInput input = new NodeInput(first, CAPACITY);
    loop.after(0, () -> writers.offer(input, new byte[CAPACITY]));
    loop.after(
        0,
        () ->
            when(
                () -> first.reached.getCount() == 0,
                () -> {
                  assertThat(writers.offer(input, LINE)).isFalse();
                  loop.stop();
                }));
    loop.run();
  }

  @Test
  void a_node_that_goes_on_reading_gets_all_lines_in_their_order_although_many_wait()
      throws Exception {
    NodeInput input = new NodeInput(first.open(), CAPACITY);
    String lines = "a line of thirty characters ...\n".repeat(40) + "the last\n";
    loop.after(0, () -> writers.offer(input, LINE));
    loop.after(
        0,
        () ->
            when(
                () -> first.flushes() == 1,
                () -> {
                  lines
                      .lines()
                      .forEach(
                          line -> assertThat(writers.offer(input, line.getBytes(UTF_8))).isTrue());
                  stopWhen(() -> first.text().endsWith("the last\n"));
                }));
    loop.run();
    assertThat(first.text()).isEqualTo("line\n" + lines);
    input.awaitWritten(Long.MAX_VALUE >> 20); // returns, as there is nothing to wait for
  }

  @Test
  void after_a_failed_write_lines_are_dropped() throws Exception {
    NodeInput input =
        new NodeInput(
            new OutputStream() {
              @Override
              public void write(int b) throws IOException {
                throw new IOException("closed");
              }
            },
            CAPACITY);
    loop.after(
        0,
        () -> {
          writers.offer(input, LINE);
          stopWhen(input::failed);
        });
    loop.run();
    assertThat(writers.offer(input, LINE)).isFalse();
    input.awaitWritten(Long.MAX_VALUE >> 20); // returns, as there is nothing to wait for
  }

  private void stopWhen(BooleanSupplier done) {
    when(done, loop::stop);
  }

  private void when(BooleanSupplier done, Runnable action) {
    if (done.getAsBoolean()) {
      action.run();
    } else {
      loop.after(TimeUnit.MILLISECONDS.toNanos(1), () -> when(done, action));
    }
  }

  /** A pipe that is full until {@link #emptied}. */
  private static final class Pipe extends OutputStream {
    private final CountDownLatch reached = new CountDownLatch(1);
    private final CountDownLatch emptied = new CountDownLatch(1);
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private int flushes;

    private Pipe open() {
      emptied.countDown();
      return this;
    }

    private synchronized int flushes() {
      return flushes;
    }

    private synchronized String text() {
      return written.toString(UTF_8);
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      reached.countDown();
      try {
        emptied.await();
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
      synchronized (this) {
        written.write(bytes, offset, length);
      }
    }

    @Override
    public synchronized void flush() {
      flushes++;
    }
  }
}
