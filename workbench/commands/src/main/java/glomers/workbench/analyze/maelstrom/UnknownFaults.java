package glomers.workbench.analyze.maelstrom;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Phrases;
import glomers.workbench.history.Operation;
import glomers.workbench.scenario.Fault;
import java.util.List;
import java.util.Optional;

/** Finds the nemesis's operations in a history whose effects the workbench can't work out. */
public final class UnknownFaults {
  /** Matches the operations that end an outage, and those that the workbench's nemesis has. */
  private static final String KNOWN =
      "start|resume|(start|stop)-(" + Fault.Kind.names().replace(", ", "|") + ")";

  private static final String TEXT =
      "the workbench can't tell what these operations of the nemesis did: %s. They may explain missing values or replies";

  private UnknownFaults() {}

  /**
   * Returns a note that names these operations; empty if there are none.
   *
   * @param hasJournal whether the messages are known. Kills and pauses can be traced only with them
   */
  public static Optional<Finding> in(List<Operation> history, boolean hasJournal) {
    List<String> names =
        history.stream()
            .filter(it -> !it.byClient())
            .map(Operation::function)
            .distinct()
            .filter(name -> !name.matches(hasJournal ? KNOWN + "|kill|pause" : KNOWN))
            .toList();
    Finding note = new Finding(FindingKind.UNKNOWN_FAULT, TEXT.formatted(Phrases.some(names, 5)));
    return names.isEmpty() ? Optional.empty() : Optional.of(note);
  }
}
