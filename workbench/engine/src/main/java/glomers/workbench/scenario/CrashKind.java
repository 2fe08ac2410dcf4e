package glomers.workbench.scenario;

import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * The kinds of crash. Unlike a {@link FaultKind}, a crash erases a node's memory: the node restarts
 * later with only the contents of its disk. To add a kind, just declare a constant.
 */
public enum CrashKind implements Fault.Kind {
  /** Up to half of the nodes crash. */
  CRASH("red", false),
  /** All nodes crash at the same time, as in a power failure. */
  BLACKOUT("ink", true);

  /**
   * The latest output (a message or a disk sync) at which a random crash can interrupt a handler,
   * counting from 1. The limit is low because most handlers produce few outputs.
   */
  private static final int MAX_OUTPUTS = 4;

  private final String colour;
  private final boolean hitsAll;

  CrashKind(String colour, boolean hitsAll) {
    this.colour = colour;
    this.hitsAll = hitsAll;
  }

  @Override
  public Fault draw(List<String> all, RandomGenerator random) {
    List<String> nodes = hitsAll ? all : FaultKind.some(all, random);
    return Fault.stop(this, nodes, random.nextInt(MAX_OUTPUTS + 1));
  }

  @Override
  public FaultKind.Target target() {
    return FaultKind.Target.NODES;
  }

  @Override
  public String colour() {
    return colour;
  }

  @Override
  public boolean crashes() {
    return true;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
