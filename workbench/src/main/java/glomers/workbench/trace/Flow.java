package glomers.workbench.trace;

import org.objectweb.asm.Opcodes;

/**
 * What a program with {@link FlowProbes} calls. Outside the events of a {@link Replay}, the calls
 * have no effect. Thread-safe.
 */
public final class Flow {
  private Flow() {}

  public static void enters(Class<?> owner, int point) {
    Replay.current().ifPresent(run -> run.follower().enters(owner, run.reaches(point).method()));
  }

  public static void parameter(Object value, int slot, int point) {
    Replay.current()
        .ifPresent(run -> run.follower().parameter(value, slot, run.reaches(point).method()));
  }

  public static void returns(int point) {
    Replay.current().ifPresent(run -> run.follower().returns(run.reaches(point)));
  }

  public static void runs(int point) {
    Replay.current().ifPresent(run -> run.follower().runs(run.point(point)));
  }

  public static void meets(Throwable thrown) {
    Replay.current().ifPresent(run -> run.follower().meets(thrown));
  }

  public static int compare(long left, long right) {
    Replay.current().ifPresent(run -> run.follower().compares(left, right));
    return Long.compare(left, right);
  }

  public static void comparesFractions() {
    Replay.current().ifPresent(run -> run.follower().compares(null, null));
  }

  public static boolean jumps(int left, int right, int opcode, int point) {
    boolean hasTwo = opcode >= Opcodes.IF_ICMPEQ;
    boolean wouldJump =
        switch (hasTwo ? opcode - Opcodes.IF_ICMPEQ + Opcodes.IFEQ : opcode) {
          case Opcodes.IFEQ -> left == right;
          case Opcodes.IFNE -> left != right;
          case Opcodes.IFLT -> left < right;
          case Opcodes.IFGE -> left >= right;
          case Opcodes.IFGT -> left > right;
          default -> left <= right;
        };
    return follow(point, wouldJump, Integer.compare(left, right), left, right);
  }

  public static boolean jumps(Object left, Object right, int opcode, int point) {
    boolean ifSame = opcode == Opcodes.IF_ACMPEQ || opcode == Opcodes.IFNULL;
    return follow(point, (left == right) == ifSame, left == right ? 0 : 1, left, right);
  }

  private static boolean follow(
      int point, boolean wouldJump, int order, Object left, Object right) {
    return Replay.current()
        .map(run -> run.follower().jumps(run.reaches(point), wouldJump, order, left, right))
        .orElse(wouldJump);
  }
}
