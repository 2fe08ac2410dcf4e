package glomers.workbench.concurrent;

import glomers.workbench.guard.ProgramHooks;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;

/** Stands in for {@link DelayQueue}, whose {@code take} would wait for the machine's clock. */
public class ProgramDelayQueue<E extends Delayed> extends DelayQueue<E> {
  private CountDownLatch added = new CountDownLatch(1);

  @Override
  public boolean offer(E element) {
    added.countDown();
    added = new CountDownLatch(1);
    return super.offer(element);
  }

  @Override
  public E take() throws InterruptedException {
    E due = poll();
    while (due == null) {
      if (isEmpty()) {
        ProgramHooks.endIfWaiting(this);
        added.await();
      } else {
        WaitCalls.within(peek().getDelay(TimeUnit.NANOSECONDS), this, added::await);
      }
      due = poll();
    }
    return due;
  }
}
