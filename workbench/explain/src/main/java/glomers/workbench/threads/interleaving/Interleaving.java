package glomers.workbench.threads.interleaving;

import glomers.workbench.finding.SourceLocation;
import glomers.workbench.threads.races.Sharing;
import java.util.List;

/**
 * An interleaving of a few concurrent calls that makes a program fail. Immutable.
 *
 * @param sharing the kind of callers involved: clients, peers or timers
 * @param table the executed source lines, formatted as a text table with a column for each call
 * @param locations the locations of those source lines
 */
public record Interleaving(
    Sharing sharing,
    InterleavingFailure failure,
    List<String> table,
    List<SourceLocation> locations) {
  public Interleaving {
    table = List.copyOf(table);
    locations = List.copyOf(locations);
  }
}
