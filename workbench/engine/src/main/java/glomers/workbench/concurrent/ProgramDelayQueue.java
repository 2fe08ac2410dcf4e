package glomers.workbench.concurrent;

import glomers.common.node.Environment;
import java.util.Collection;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;

/** Stands in for {@link DelayQueue}, whose {@code take} would wait for the machine's clock. */
public class ProgramDelayQueue<E extends Delayed> extends DelayQueue<E> {
  private CountDownLatch changed = new CountDownLatch(1);

  public ProgramDelayQueue() {}

  @SuppressWarnings("this-escape") // as the superclass does
  public ProgramDelayQueue(Collection<? extends E> elements) {
    addAll(elements);
  }

  @Override
  public boolean offer(E element) {
    wakeTakers();
    return super.offer(element);
  }

  private void wakeTakers() {
    changed.countDown();
    changed = new CountDownLatch(1);
  }

  @Override
  public E take() throws InterruptedException {
    Timeouts.throwIfInterrupted(null);
    E due;
    while ((due = poll()) == null) {
      long nanos = isEmpty() ? Long.MAX_VALUE : peek().getDelay(TimeUnit.NANOSECONDS);
      Environment.Timer alarm =
          NodeThreads.current()
              .after(Math.max(nanos, Timeouts.MIN_NANOS), Alarm.Kind.SLEEP, this::wakeTakers);
      try {
        changed.await();
      } finally {
        alarm.cancel();
      }
    }
    return due;
  }
}
