package glomers.workbench.page;

import glomers.workbench.scenario.Challenge;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which programs stand beside each other on the page of a comparison. Immutable.
 *
 * @param all the programs in the order in which they run
 * @param named those that the command line names, in its order
 * @param pair the first two that it names; empty if our parts have joined the named programs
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

  /**
   * The order of the page. If our parts have joined the user's programs, those come first, and then
   * ours for the first one's challenge.
   */
  List<ComparedProgram> columns() {
    if (!pair.isEmpty() || own().isEmpty()) {
      return all;
    }
    Challenge first = challengeBeside(own().get(0));
    return Stream.concat(
            own().stream(), ours().sorted(Comparator.comparing(it -> !solves(it, first))))
        .toList();
  }

  /** The two programs whose code the page shows first. */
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
   * What a program is compared with: ours for its challenge if that has joined it, or else the
   * program before it.
   */
  Optional<ComparedProgram> reference(ComparedProgram program) {
    return solution(challengeBeside(program))
        .filter(solution -> pair.isEmpty() && !solution.equals(program))
        .or(() -> previous(program, all.stream()));
  }

  /**
   * Whether the page has the differences from one program to another. Of the user's programs, only
   * neighbours have them, or the page would grow with the square of their number.
   */
  boolean hasDiff(ComparedProgram older, ComparedProgram newer) {
    Stream<ComparedProgram> own = named.stream().filter(program -> !program.isOurs());
    return older.isOurs() || (!newer.isOurs() && previous(newer, own).equals(Optional.of(older)));
  }

  private static Optional<ComparedProgram> previous(
      ComparedProgram program, Stream<ComparedProgram> programs) {
    return programs.takeWhile(it -> !it.equals(program)).reduce((earlier, later) -> later);
  }

  private Stream<ComparedProgram> ours() {
    return all.stream().filter(ComparedProgram::isOurs);
  }

  /** Our solution for crashes runs only if nodes crash, so a challenge may have none here. */
  private Challenge challengeBeside(ComparedProgram program) {
    return Stream.concat(program.challenge().stream(), compared.stream())
        .filter(challenge -> solution(challenge).isPresent())
        .findFirst()
        .orElseGet(Challenge::last);
  }

  private Optional<ComparedProgram> solution(Challenge challenge) {
    return ours().filter(program -> solves(program, challenge)).findFirst();
  }

  private static boolean solves(ComparedProgram program, Challenge challenge) {
    return program.challenge().equals(Optional.of(challenge.solved()));
  }
}
