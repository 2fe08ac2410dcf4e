package glomers.workbench.page;

import glomers.workbench.scenario.Challenge;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which programs stand beside each other on the page of a comparison. Immutable.
 *
 * @param ours our solutions, in the order of the chapters
 * @param own the user's programs
 * @param compared the challenge that the user chose for the comparison
 */
public record Lineup(
    List<ComparedProgram> ours, List<ComparedProgram> own, Optional<Challenge> compared) {

  /** All programs in the order in which they run: ours, then the user's. */
  public List<ComparedProgram> all() {
    return Stream.concat(ours.stream(), own.stream()).toList();
  }

  /** The order of the page: the user's programs, then ours for the first one's challenge. */
  List<ComparedProgram> columns() {
    if (own.isEmpty()) {
      return ours;
    }
    Challenge first = challengeBeside(own.get(0));
    return Stream.concat(
            own.stream(), ours.stream().sorted(Comparator.comparing(it -> !solves(it, first))))
        .toList();
  }

  /** What a program is compared with: for ours the one before it, else ours for its challenge. */
  Optional<ComparedProgram> reference(ComparedProgram program) {
    return program.isOurs()
        ? ours.stream().limit(ours.indexOf(program)).reduce((earlier, later) -> later)
        : solution(challengeBeside(program));
  }

  /** Our solution for crashes runs only if nodes crash, so a challenge may have none here. */
  private Challenge challengeBeside(ComparedProgram program) {
    return Stream.concat(program.challenge().stream(), compared.stream())
        .filter(challenge -> solution(challenge).isPresent())
        .findFirst()
        .orElseGet(Challenge::last);
  }

  private Optional<ComparedProgram> solution(Challenge challenge) {
    return ours.stream().filter(program -> solves(program, challenge)).findFirst();
  }

  private static boolean solves(ComparedProgram program, Challenge challenge) {
    return program.challenge().equals(Optional.of(challenge.solved()));
  }
}
