package glomers.workbench.network;

import glomers.workbench.loop.EventLoop;
import glomers.workbench.network.Network.Transit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The thread with which Maelstrom hands messages to a node, as a state machine in the event loop.
 * It takes the message with the earliest deadline, and only then sleeps until that deadline. So a
 * cut loses a message if it is in force when the thread takes the message, and all other messages
 * wait for the sleeping thread, requests of clients included. Confined to the event-loop thread.
 */
final class ReceivingThread {
  private final EventLoop loop;
  private final Predicate<Transit> taken;
  private final Delivery delivery;
  private final Queue<Transit> immediate = new ArrayDeque<>(); // the loop takes them next
  // Messages come in order if the latency is constant, and a heap of thousands is slow.
  private final Deque<Transit> inOrder = new ArrayDeque<>();
  private final Queue<Transit> others = new PriorityQueue<>();
  private boolean asleep;
  private Transit awaited; // null unless the thread sleeps until its deadline
  private long lastDue;

  /** Gets the messages in the order in which the thread hands them to the node. */
  interface Delivery {
    /**
     * Delivers a message.
     *
     * @param due when it would be delivered on a machine that is never late, in nanoseconds
     */
    void deliver(Transit transit, long due);
  }

  /**
   * @param taken called when the thread takes a message; false if the message is lost then
   */
  ReceivingThread(EventLoop loop, Predicate<Transit> taken, Delivery delivery) {
    this.loop = loop;
    this.taken = taken;
    this.delivery = delivery;
  }

  /** Adds a message to the queue. */
  void add(Transit transit) {
    if (!asleep && transit.deadline() <= transit.sent()) {
      // The same in one step: nothing waits, and there is nothing to wait for.
      immediate.add(transit);
      loop.at(transit.deadline(), this::takeAndDeliver);
      return;
    }
    boolean last = inOrder.isEmpty() || inOrder.getLast().compareTo(transit) <= 0;
    (last ? inOrder : others).add(transit);
    if (!asleep) {
      next();
    }
  }

  /** The messages that are not delivered yet. */
  Stream<Transit> underWay() {
    return Stream.of(
            immediate.stream(), Stream.ofNullable(awaited), inOrder.stream(), others.stream())
        .flatMap(each -> each);
  }

  private void takeAndDeliver() {
    Transit transit = immediate.remove();
    if (taken.test(transit)) {
      delivery.deliver(transit, transit.deadline());
    }
  }

  private void next() {
    Transit next = poll();
    while (next != null && !taken.test(next)) {
      next = poll();
    }
    awaited = next;
    asleep = next != null;
    if (asleep) {
      lastDue = Math.max(lastDue, next.deadline());
      loop.at(lastDue, this::wakeUp);
    }
  }

  private Transit poll() {
    boolean ordered =
        others.isEmpty() || (!inOrder.isEmpty() && inOrder.peek().compareTo(others.peek()) < 0);
    return (ordered ? inOrder : others).poll();
  }

  private void wakeUp() {
    Transit transit = awaited;
    awaited = null;
    delivery.deliver(transit, lastDue);
    next();
  }
}
