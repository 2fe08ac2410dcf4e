package glomers.workbench.concurrent;

/**
 * Stands in for {@link Thread}, also as a superclass. It is never started itself: a {@link
 * SimulatedThread} runs its code.
 */
public class ProgramThread extends Thread {
  final SimulatedThread simulated;
  private final int id;
  boolean isOfVirtual;

  public ProgramThread() {
    this((Runnable) null);
  }

  public ProgramThread(Runnable task) {
    this(task, "Thread-" + NodeThreads.current().created);
  }

  public ProgramThread(String name) {
    this(null, name);
  }

  @SuppressWarnings("this-escape") // the simulated thread uses this object only after its start
  public ProgramThread(Runnable task, String name) {
    super(task, name);
    NodeThreads node = NodeThreads.current();
    id = ++node.created;
    simulated = new SimulatedThread(node, this);
  }

  /** Returns the thread that runs the code of one that the program sees. */
  static Thread behind(Thread thread) {
    return thread instanceof ProgramThread face ? face.simulated.thread : thread;
  }

  @Override
  public void start() {
    simulated.thread.start();
  }

  @Override
  public void interrupt() {

    simulated.hasTimedOut = false;
    simulated.thread.interrupt();
  }

  @Override
  public boolean isInterrupted() {
    return simulated.thread.isInterrupted();
  }

  @Override
  public State getState() {

    return simulated.thread.getState();
  }

  @Override
  @SuppressWarnings("deprecation") // a program may still call it
  public long getId() {
    return id;
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return id;
  }

  @Override
  public String toString() {
    return "Thread[#" + id + "," + getName() + "]";
  }
}
