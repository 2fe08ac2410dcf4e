package glomers.workbench.program;

import static glomers.workbench.scenario.Challenge.C3A;
import static glomers.workbench.scenario.Challenge.C3B;
import static glomers.workbench.scenario.Challenge.C3C;
import static glomers.workbench.scenario.Challenge.C3E;
import static glomers.workbench.scenario.Challenge.CRASH;

import glomers.workbench.scenario.Challenge;
import java.util.List;
import java.util.Optional;

/**
 * A program that comes with the workbook and can be selected by name on the command line: a part, a
 * variant of a part, or an exercise's solution. Immutable.
 *
 * @param challenge the challenge that the program solves
 * @param source the program's directory, relative to the workbook
 * @param args the arguments that select the variant; empty if this is not a variant
 * @param idea a short description of the program's approach
 */
public record OurProgram(
    String name, Challenge challenge, String source, List<String> args, String idea) {
  /** The directory of the exercises' solutions, relative to the workbook. */
  public static final String EXERCISES = "docs/exercises/src/main/java/glomers/exercises";

  /**
   * All programs that can be selected by name. For each challenge, the main solution comes first.
   * The rows made by {@link #part} define the workbook's parts.
   *
   * <p>A name such as {@code 3c-batch} implies that the program solves challenge 3c. The {@code
   * peers} and {@code service} programs sometimes fail their challenge, so they are not listed.
   */
  public static final List<OurProgram> ALL =
      List.of(
          part(C3A, "one node: a list behind a lock"),
          part(C3B, "send to each peer only once"),
          part(C3C, "relay; retry until acknowledged"),
          variant(C3C, "--relay", "flood", "relay; retry until acknowledged"),
          variant(C3C, "--relay", "origin", "retry until acknowledged"),
          exercise(C3A, "queue", "one node: a queue without a lock"),
          exercise(C3B, "topology", "relay once to each neighbour"),
          exercise(C3B, "patient", "acknowledge when every peer has it"),
          exercise(C3C, "threads", "relay; retry in a thread that sleeps"),
          exercise(C3C, "backoff", "retry less and less often"),
          exercise(C3C, "antientropy", "compare values with a random peer"),
          exercise(C3C, "batch", "retry in batches"),
          exercise(C3E, "batchtree", "relay batches along a tree"),
          exercise(CRASH, "disk", "retry, and keep values on a disk"),
          exercise(CRASH, "group", "one sync for many writes"));

  /** The names of the programs in {@link #ALL}, in the same order. */
  public static final List<String> NAMES = ALL.stream().map(OurProgram::name).toList();

  /** The parts, without their variants. The directory {@code part-3a} holds the part {@code 3a}. */
  public static final List<OurProgram> PARTS =
      ALL.stream().filter(it -> !it.isExercise() && !it.isVariant()).toList();

  /** The program with this name, such as {@code 3c-batch}. */
  public static Optional<OurProgram> named(String name) {
    return ALL.stream().filter(program -> program.name.equals(name)).findFirst();
  }

  /** Returns the solution that is presented in a challenge's chapter. */
  public static OurProgram solving(Challenge challenge) {
    return switch (challenge) {
      case C3D -> named("3c-origin").orElseThrow();
      case C3E -> named("3c-batch").orElseThrow();
      default -> ALL.stream().filter(it -> it.challenge == challenge).findFirst().orElseThrow();
    };
  }

  /** Returns the workbook's parts, with each part expanded into its variants. */
  public static List<OurProgram> parts() {
    return PARTS.stream().flatMap(part -> part.variants().stream()).toList();
  }

  /** Returns this program's variants, or just this program if it has none. */
  public List<OurProgram> variants() {
    List<OurProgram> variants =
        ALL.stream().filter(it -> it.source.equals(source) && it.isVariant()).toList();
    return isVariant() || variants.isEmpty() ? List.of(this) : variants;
  }

  /** Whether this is an exercise's solution. Those are not included in the workbench's jars. */
  public boolean isExercise() {
    return source.startsWith(EXERCISES);
  }

  /** Returns the name without a variant suffix, such as {@code 3c} for {@code 3c-flood}. */
  public String baseName() {
    return isVariant() ? challenge.id() : name;
  }

  /** Returns the name to display in tables. */
  public String label() {
    return isVariant() ? name.replace('-', ' ') : name;
  }

  private boolean isVariant() {
    return !args.isEmpty();
  }

  private static OurProgram part(Challenge part, String idea) {
    return new OurProgram(part.id(), part, "part-" + part.id(), List.of(), idea);
  }

  private static OurProgram variant(Challenge part, String flag, String value, String idea) {
    String name = part.id() + "-" + value;
    return new OurProgram(name, part, "part-" + part.id(), List.of(flag, value), idea);
  }

  private static OurProgram exercise(Challenge challenge, String directory, String idea) {
    String name = challenge.id() + "-" + directory;
    return new OurProgram(name, challenge, EXERCISES + "/" + directory, List.of(), idea);
  }
}
