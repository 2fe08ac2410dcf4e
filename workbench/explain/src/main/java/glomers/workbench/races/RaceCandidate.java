package glomers.workbench.races;

import glomers.workbench.finding.SourceLocation;
import glomers.workbench.instrumentation.Site;
import glomers.workbench.program.SourceLines;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Two accesses that race on the same state. At least one is a write, and neither happens before the
 * other. Immutable.
 *
 * @param write the access that writes the state; if both write, the one with the lower line number
 * @param sharing the kind of caller that causes the race, such as timers. If several kinds cause
 *     races on the same field, this is the kind declared first in {@link Sharing}
 * @param sites the sites of all racing accesses to the field, one per source line
 */
record RaceCandidate(
    NamedState state,
    RecordedAccess write,
    RecordedAccess other,
    Sharing sharing,
    SortedSet<Site> sites) {
  private static final Comparator<Site> BY_LINE =
      Comparator.comparing(Site::file).thenComparing(Site::line);

  static RaceCandidate of(NamedState state, RecordedAccess first, RecordedAccess second) {
    boolean isFirstTheWrite =
        first.writes() && (!second.writes() || first.site().line() <= second.site().line());
    Sharing sharing =
        first.thread().sharing.compareTo(second.thread().sharing) > 0
            ? first.thread().sharing
            : second.thread().sharing;
    SortedSet<Site> sites = new TreeSet<>(BY_LINE);
    sites.add(first.site());
    sites.add(second.site());
    return new RaceCandidate(
        state, isFirstTheWrite ? first : second, isFirstTheWrite ? second : first, sharing, sites);
  }

  /**
   * Merges two candidates for the same field, keeping the pair of accesses that is easier to
   * understand. The result has all their sites, and the lesser of their {@link Sharing} values.
   */
  RaceCandidate merge(RaceCandidate later) {
    RaceCandidate clearer = later.clarity() > clarity() ? later : this;
    Sharing earliest = sharing.compareTo(later.sharing) <= 0 ? sharing : later.sharing;
    SortedSet<Site> all = sites;
    if (!sites.containsAll(later.sites)) {
      all = new TreeSet<>(sites);
      all.addAll(later.sites);
    }
    return new RaceCandidate(clearer.state, clearer.write, clearer.other, earliest, all);
  }

  /** Scores how clearly this pair of accesses shows the race to the user. Higher is clearer. */
  private int clarity() {
    return (write.site().field() != null ? 8 : state.isNested() ? 0 : 4)
        + (other.site().call().iterates() ? 2 : 0)
        + (other.site().method().equals(write.site().method()) ? 0 : 1);
  }

  /** Describes the race for the user, without a final full stop. */
  String text() {
    String verb =
        other.writes() ? "change" : other.site().call().iterates() ? "iterate over" : "read";
    boolean same = other.site().location().equals(write.site().location());
    return "%s is changed by %s (%s) while %s may %s it, and no lock prevents this%s"
        .formatted(
            state.description(),
            describeMethod(write.site()),
            shortLocation(write.site()),
            same
                ? "another thread"
                : "%s (%s)".formatted(describeMethod(other.site()), shortLocation(other.site())),
            verb,
            differentLocksNote() + otherAccessesNote());
  }

  /** Returns a sentence saying that the threads hold different locks; empty if they don't. */
  private String differentLocksNote() {
    if (!write.hasLocksDisjointFrom(other)) {
      return "";
    }
    String first = shortLocation(write.locks().get(0).site());
    String second = shortLocation(other.locks().get(0).site());
    return first.equals(second)
        ? ". Each thread takes a different lock at " + first
        : ". The threads take different locks, at %s and %s".formatted(first, second);
  }

  /** Lists the field's other racing accesses, so that the user can fix them all at once. */
  private String otherAccessesNote() {
    if (state.isSynchronized()) {
      return "";
    }
    String locations =
        sites.stream()
            .filter(site -> BY_LINE.compare(site, write.site()) != 0)
            .filter(site -> BY_LINE.compare(site, other.site()) != 0)
            .map(this::shortLocation)
            .collect(Collectors.joining(", "));
    boolean isLineList = locations.matches("line \\d+(, line \\d+)+");
    String where = isLineList ? "lines " + locations.replace("line ", "") : locations;
    return where.isEmpty() ? "" : ". The same problem occurs at " + where;
  }

  Race toRace(SourceLines source) {
    List<SourceLocation> accesses = List.of(write.site().location(), other.site().location());
    Set<SourceLocation> named = new LinkedHashSet<>(List.of(state.field().location()));
    named.addAll(accesses);
    if (write.hasLocksDisjointFrom(other)) {
      List.of(write, other).forEach(access -> named.add(access.locks().get(0).site().location()));
    }
    if (!state.isSynchronized()) {
      sites.forEach(site -> named.add(site.location()));
    }
    named.removeIf(location -> !location.isKnown());
    return new Race(sharing, text(), List.copyOf(named), accesses, source.quote(accesses));
  }

  /**
   * Describes the method that contains a racing access. An access in {@code start} is attributed to
   * a lambda there, because {@code start} itself finishes before any other task runs.
   */
  private static String describeMethod(Site site) {
    return (site.method().equals("start") ? "a lambda in " : "") + "`" + site.method() + "`";
  }

  private String shortLocation(Site site) {
    boolean isInFieldsFile = state.field().location().file().equals(site.file());
    return (isInFieldsFile ? "line " : site.file() + ":") + site.line();
  }
}
