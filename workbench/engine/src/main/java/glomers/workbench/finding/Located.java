package glomers.workbench.finding;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A text for people, with the lines of the program's source that it names. Immutable.
 *
 * @param locations those lines, in the order of the text
 */
public record Located(String text, List<SourceLocation> locations) {
  public static final Located EMPTY = of();

  /** Joins parts. A part that is a location, or is itself located, adds its locations. */
  public static Located of(Object... parts) {
    return new Located(
        Arrays.stream(parts).map(String::valueOf).collect(Collectors.joining()),
        locationsOf(parts));
  }

  /** Like {@link #of}, with a blank between two parts; empty ones are left out. */
  public static Located sentences(Object... parts) {
    return new Located(
        Phrases.sentences(Arrays.stream(parts).map(String::valueOf).toArray(String[]::new)),
        locationsOf(parts));
  }

  /** A text that quotes what a program wrote, which may name lines, as a stack trace does. */
  public static Located quoting(String output) {
    return new Located(output, SourceLocation.findIn(output));
  }

  private static List<SourceLocation> locationsOf(Object[] parts) {
    return Arrays.stream(parts)
        .<SourceLocation>mapMulti((part, all) -> {
          if (part instanceof Located located) {
            located.locations.forEach(all);
          } else if (part instanceof SourceLocation location && location.isKnown()) {
            all.accept(location);
          }
        })
        .toList();
  }

  @Override
  public String toString() {
    return text;
  }
}
