package glomers.workbench.threads.interleaving;

import glomers.workbench.finding.SourceLocation;
import java.util.List;

/**
 * An interleaving of a few concurrent calls that makes a program fail. Immutable.
 *
 * @param table the executed source lines, formatted as a text table with a column for each call
 * @param locations the locations of those source lines
 */
public record Interleaving(
    InterleavingFailure failure, List<String> table, List<SourceLocation> locations) {
  public Interleaving {
    table = List.copyOf(table);
    locations = List.copyOf(locations);
  }
}
