package glomers.workbench.concurrent;

import glomers.common.node.NodeProgram;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** What a program needs from its simulation. Each constant includes the earlier ones. */
public enum ThreadUse {
  /** The program uses only its {@code Node}. */
  NONE,
  /** It reads the JDK's clocks, or draws the JDK's random numbers. */
  CLOCKS,
  /** It has calls that may have to wait, so the node's own threads are simulated. */
  WAITS,
  /** It starts threads, or lets time pass, as a sleep does. */
  THREADS;

  /** Makes the nodes of a program that {@link ConcurrentCode} has rewritten. */
  public interface Declared extends Supplier<NodeProgram> {
    ThreadUse threadUse();
  }

  private record Wrapper(ThreadUse threadUse, Supplier<NodeProgram> nodes) implements Declared {
    @Override
    public NodeProgram get() {
      return nodes.get();
    }
  }

  /** Returns what a program needs; {@link #NONE} if its classes are not rewritten. */
  public static ThreadUse of(Supplier<NodeProgram> program) {
    return program instanceof Declared declared ? declared.threadUse() : NONE;
  }

  /** Returns a program that passes each new node through a function. */
  public static Supplier<NodeProgram> wrap(
      Supplier<NodeProgram> program, UnaryOperator<NodeProgram> wrapper) {
    Supplier<NodeProgram> nodes = () -> wrapper.apply(program.get());
    return program instanceof Declared it ? it.threadUse().declaredFor(nodes) : nodes;
  }

  /** Returns a supplier of the same nodes that declares this use. */
  public Declared declaredFor(Supplier<NodeProgram> nodes) {
    return new Wrapper(this, nodes);
  }

  public boolean includes(ThreadUse other) {
    return compareTo(other) >= 0;
  }
}
