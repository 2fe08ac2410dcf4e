package glomers.workbench.program;

import static glomers.workbench.scenario.Challenge.C3A;
import static glomers.workbench.scenario.Challenge.C3B;
import static glomers.workbench.scenario.Challenge.C3C;
import static glomers.workbench.scenario.Challenge.CRASH;

import glomers.workbench.scenario.Challenge;
import java.util.List;
import java.util.Optional;

/**
 * One of this workbook's programs that has a name on the command line: a part, a variant of a part,
 * or an exercise's solution. Immutable.
 *
 * @param challenge what it is written for
 * @param source its directory, relative to the workbook
 * @param args the arguments that make it a variant
 * @param idea its idea in a few words
 */
public record OurProgram(
    String name, Challenge challenge, String source, List<String> args, String idea) {
  /** The directory of the exercises' solutions, relative to the workbook. */
  public static final String EXERCISES = "docs/exercises/src/main/java/glomers/exercises";

  /**
   * All of them. The first for each challenge is its chapter's. The solutions {@code peers} and
   * {@code service} have no name, because they fail runs that a name would promise.
   */
  public static final List<OurProgram> ALL =
      List.of(
          part(C3A, "one node: a list behind a lock"),
          part(C3B, "send to each peer, only once"),
          part(C3C, "retry until acknowledged, relay"),
          variant(C3C, "--relay", "flood", "retry until acknowledged, relay"),
          variant(C3C, "--relay", "origin", "retry until acknowledged"),
          exercise(C3A, "queue", "one node: a queue without a lock"),
          exercise(C3B, "topology", "relay to each neighbour, once"),
          exercise(C3C, "backoff", "retry less and less often"),
          exercise(C3C, "antientropy", "compare with a random peer"),
          exercise(C3C, "batch", "retry in batches"),
          exercise(CRASH, "disk", "retry, and keep values on a disk"),
          exercise(CRASH, "group", "one sync for many values"));

  /** The names of all of them. */
  public static final List<String> NAMES = ALL.stream().map(OurProgram::name).toList();

  /** The program with this name, such as {@code 3c-batch}. */
  public static Optional<OurProgram> named(String name) {
    return ALL.stream().filter(program -> program.name.equals(name)).findFirst();
  }

  /** The program that a challenge's chapter shows. */
  public static OurProgram solving(Challenge challenge) {
    return ALL.stream().filter(it -> it.challenge == challenge.solved()).findFirst().orElseThrow();
  }

  /** The parts, each in all its variants. */
  public static List<OurProgram> parts() {
    return Challenge.parts().stream().flatMap(part -> solving(part).variants().stream()).toList();
  }

  /** Its variants, of which the last meets targets; or itself, if it has none. */
  public List<OurProgram> variants() {
    List<OurProgram> variants =
        ALL.stream().filter(it -> it.source.equals(source) && it.isVariant()).toList();
    return isVariant() || variants.isEmpty() ? List.of(this) : variants;
  }

  /** Whether it is an exercise's solution, which no jar of the workbench contains. */
  public boolean isExercise() {
    return source.startsWith(EXERCISES);
  }

  /** Its name without the variant, which its arguments choose. */
  public String baseName() {
    return isVariant() ? challenge.id() : name;
  }

  /** Its name in tables. */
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
