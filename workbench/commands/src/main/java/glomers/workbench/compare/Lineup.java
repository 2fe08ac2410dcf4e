package glomers.workbench.compare;

import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Orders and pairs the programs on a comparison page. The user either lists all the programs, or
 * lets the workbench add the workbook's solutions automatically. Immutable.
 *
 * @param all every program, in the order in which they run
 * @param named the programs listed on the command line, in the order given
 * @param pair the two programs to show side by side; empty if solutions were added automatically
 * @param compared the challenge that the user chose for the comparison
 */
public record Lineup(
    List<ComparedProgram> all,
    List<ComparedProgram> named,
    List<ComparedProgram> pair,
    Optional<Challenge> compared) {

  /** The user's programs. */
  public List<ComparedProgram> own() {
    return all.stream().filter(program -> !program.isOurs()).toList();
  }

  /** Whether any program that the user named is written for a challenge with targets. */
  boolean aimsAtTargets() {
    return named.stream().anyMatch(it -> it.aim().isPresent());
  }

  /**
   * Returns the challenge whose targets judge a program's default run with 25 nodes: its own, or
   * else that of the user's programs.
   */
  Challenge aimOf(ComparedProgram program) {
    List<Challenge> aims = named.stream().flatMap(it -> it.aim().stream()).toList();
    return program
        .aim()
        .or(() -> aims.stream().filter(program::solves).findFirst())
        .or(() -> aims.stream().findFirst())
        .orElse(Challenge.C3D);
  }

  /**
   * Whether a program must meet a scenario's targets: the user named it and asked for them, or it
   * is written for them. A part that was not named counts only if no program was.
   */
  boolean mustMeetTargets(ComparedProgram program, Scenario scenario, boolean isChosen) {
    boolean isWrittenForThem =
        program.aim().filter(aim -> aim.targets().equals(scenario.targets())).isPresent();
    return named.contains(program)
        ? isChosen || isWrittenForThem
        : named.isEmpty() && isWrittenForThem;
  }

  /** Returns the programs that the user wants judged: their own, or else those that they named. */
  public List<ComparedProgram> judged() {
    return own().isEmpty() ? named : own();
  }

  /**
   * Returns the programs in the order of the page's columns. The user's programs come before any
   * automatically added solutions.
   */
  List<ComparedProgram> columns() {
    if (!pair.isEmpty() || own().isEmpty()) {
      return all;
    }
    Challenge first = referenceChallenge(own().get(0));
    return Stream.concat(
            own().stream(), ours().sorted(Comparator.comparing(other -> !solves(other, first))))
        .toList();
  }

  /** Returns the two programs whose source the page initially shows side by side. */
  List<ComparedProgram> panes() {
    if (!pair.isEmpty()) {
      return pair;
    }
    if (!own().isEmpty()) {
      return List.of(own().get(0), reference(own().get(0)).orElseThrow());
    }
    return named.stream()
        .flatMap(program -> reference(program).map(older -> List.of(older, program)).stream())
        .findFirst()
        .orElse(all.subList(0, 2));
  }

  /**
   * Returns the baseline against which a program is compared. If the workbook's solutions were
   * added automatically, the baseline is the solution to the program's challenge. If they were not,
   * or if the program is itself that solution, the baseline is the preceding program.
   */
  Optional<ComparedProgram> reference(ComparedProgram program) {
    return solution(referenceChallenge(program))
        .filter(solution -> pair.isEmpty() && !solution.equals(program))
        .or(() -> previous(program, all.stream()));
  }

  /**
   * Whether the page includes a diff from {@code older} to {@code newer}. Among the user's
   * programs, only consecutive ones are diffed, because the page would otherwise grow
   * quadratically.
   */
  boolean hasDiff(ComparedProgram older, ComparedProgram newer) {
    Stream<ComparedProgram> own = named.stream().filter(program -> !program.isOurs());
    return older.isOurs() || (!newer.isOurs() && previous(newer, own).equals(Optional.of(older)));
  }

  private static Optional<ComparedProgram> previous(
      ComparedProgram program, Stream<ComparedProgram> programs) {
    return programs.takeWhile(other -> !other.equals(program)).reduce((earlier, later) -> later);
  }

  private Stream<ComparedProgram> ours() {
    return all.stream().filter(ComparedProgram::isOurs);
  }

  /**
   * Chooses a challenge for the program's baseline. Prefers the program's own challenge, then the
   * user's choice. If neither has a solution on the page, returns {@link Challenge#DEFAULT}.
   */
  private Challenge referenceChallenge(ComparedProgram program) {
    return Stream.concat(program.challenge().stream(), compared.stream())
        .filter(challenge -> solution(challenge).isPresent())
        .findFirst()
        .orElse(Challenge.DEFAULT);
  }

  private Optional<ComparedProgram> solution(Challenge challenge) {
    return ours().filter(program -> solves(program, challenge)).findFirst();
  }

  private static boolean solves(ComparedProgram program, Challenge challenge) {
    return program.solves(challenge) || program.challenge().equals(Optional.of(challenge));
  }
}
