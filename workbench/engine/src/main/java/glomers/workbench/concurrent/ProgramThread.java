package glomers.workbench.concurrent;

/**
 * Stands in for {@link Thread}, also as a superclass. It is never started itself: a {@link
 * SimulatedThread} runs its code.
 */
public class ProgramThread extends Thread {
  /** The group of the threads that name no other. Simulations share it, but can't look into it. */
  static final ThreadGroup MAIN = new ThreadGroup("main");

  final SimulatedThread simulated;
  final int id;
  boolean isOfVirtual;

  public ProgramThread() {
    this((Runnable) null);
  }

  public ProgramThread(Runnable task) {
    this(null, task);
  }

  public ProgramThread(String name) {
    this(null, null, name);
  }

  public ProgramThread(Runnable task, String name) {
    this(null, task, name);
  }

  public ProgramThread(ThreadGroup group, Runnable task) {
    this(group, task, "Thread-" + NodeThreads.current().count("Thread"));
  }

  public ProgramThread(ThreadGroup group, String name) {
    this(group, null, name);
  }

  public ProgramThread(ThreadGroup group, Runnable task, String name) {
    this(group, task, name, 0);
  }

  // The simulated thread uses this object only after its start.
  @SuppressWarnings({"this-escape", "ThreadPriorityCheck"})
  public ProgramThread(ThreadGroup group, Runnable task, String name, long stackSize) {
    NodeThreads node = NodeThreads.current();
    Thread parent = node.running() == null ? null : node.running().face;
    super(group != null ? group : parent == null ? MAIN : parent.getThreadGroup(), task, name);
    id = node.count("id") + 1;
    setDaemon(parent == null || parent.isDaemon());
    setPriority(parent == null ? NORM_PRIORITY : parent.getPriority());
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
    return simulated.state();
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
