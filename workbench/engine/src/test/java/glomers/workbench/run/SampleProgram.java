package glomers.workbench.run;

import glomers.common.node.NodeProgram;
import java.util.function.Supplier;

/** A program of the tests. Its class names it. */
@FunctionalInterface
public interface SampleProgram extends NodeProgram {
  /** For a program without a state, which all nodes may share. */
  static Supplier<NodeProgram> stateless(SampleProgram program) {
    return () -> program;
  }

  @Override
  default String name() {
    return getClass().getSimpleName();
  }
}
