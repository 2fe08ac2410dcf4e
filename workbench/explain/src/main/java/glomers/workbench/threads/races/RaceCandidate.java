package glomers.workbench.threads.races;

import glomers.workbench.finding.Phrases;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.instrumentation.Site;
import glomers.workbench.program.SourceLines;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantReadWriteLock.ReadLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Two accesses that race on the same state. At least one is a write, and neither happens before the
 * other. Immutable.
 *
 * @param write the access that writes the state; if both write, the one with the lower line number
 * @param sharings the kinds of callers that cause races on the field, such as timers
 * @param sites the locations of all racing accesses to the field
 * @param publishes whether the write stores an object whose own fields can change
 */
record RaceCandidate(
    NamedState state,
    RecordedAccess write,
    RecordedAccess other,
    Set<Sharing> sharings,
    SortedSet<SourceLocation> sites,
    boolean publishes) {
  private static final Comparator<SourceLocation> BY_LINE =
      Comparator.comparing(SourceLocation::file).thenComparing(SourceLocation::line);

  static RaceCandidate of(
      NamedState state, RecordedAccess first, RecordedAccess second, boolean publishes) {
    boolean isFirstTheWrite =
        first.writes() && (!second.writes() || first.location().line() <= second.location().line());
    Set<Sharing> later =
        Set.of(Collections.max(List.of(first.thread().sharing, second.thread().sharing)));
    SortedSet<SourceLocation> sites = new TreeSet<>(BY_LINE);
    sites.add(first.location());
    sites.add(second.location());
    return new RaceCandidate(
        state,
        isFirstTheWrite ? first : second,
        isFirstTheWrite ? second : first,
        later,
        sites,
        publishes);
  }

  /**
   * Merges two candidates for the same field, keeping the pair of accesses that is easier to
   * understand. The result has all their sites and {@link Sharing} values.
   */
  RaceCandidate merge(RaceCandidate later) {
    RaceCandidate clearer = later.clarity() > clarity() ? later : this;
    Set<Sharing> both = EnumSet.copyOf(sharings);
    both.addAll(later.sharings);
    SortedSet<SourceLocation> all = sites;
    if (!sites.containsAll(later.sites)) {
      all = new TreeSet<>(sites);
      all.addAll(later.sites);
    }
    return new RaceCandidate(
        clearer.state, clearer.write, clearer.other, both, all, clearer.publishes);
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
    boolean same = other.location().equals(write.location());
    return "%s is changed by %s (%s) while %s may %s it, and no lock prevents this%s"
        .formatted(
            state.description(),
            describeMethod(write.site()),
            shortLocation(write.location()),
            same
                ? "another thread"
                : "%s (%s)"
                    .formatted(describeMethod(other.site()), shortLocation(other.location())),
            verb,
            differentLocksNote() + publicationNote() + otherAccessesNote());
  }

  /** Returns where the two threads take their locks; empty unless these locks differ. */
  private List<SourceLocation> differentLocks() {
    return write.hasLocksDisjointFrom(other)
        ? Stream.of(write, other).map(it -> it.locks().get(0).site().location()).distinct().toList()
        : List.of();
  }

  private String differentLocksNote() {
    List<String> at = differentLocks().stream().map(this::shortLocation).toList();
    return switch (at.size()) {
      case 0 ->
          write.locks().stream().anyMatch(it -> it.lock() instanceof ReadLock)
              ? ". A read lock admits several threads at once, so a change needs the write lock"
              : "";
      case 1 -> ". Each thread takes a different lock at " + at.get(0);
      default -> ". The threads take different locks, at " + String.join(" and ", at);
    };
  }

  private String publicationNote() {
    return publishes
        ? ". Unless the field is `volatile`, a thread that reads it without a lock may see the new object before that object's own fields are set"
        : "";
  }

  private List<SourceLocation> accesses() {
    return List.of(write.location(), other.location());
  }

  /** Returns the field's other racing accesses, so that the user can fix them all at once. */
  private Stream<SourceLocation> otherAccesses() {
    return sites.stream().filter(site -> !state.isSynchronized() && !accesses().contains(site));
  }

  private String otherAccessesNote() {
    List<SourceLocation> all = otherAccesses().toList();
    String where =
        all.size() > 1 && all.stream().allMatch(this::isInFieldsFile)
            ? "lines " + Phrases.some(all.stream().map(SourceLocation::line).toList(), all.size())
            : all.stream().map(this::shortLocation).collect(Collectors.joining(", "));
    return all.isEmpty() ? "" : ". The same problem occurs at " + where;
  }

  /**
   * Describes the race. If both accesses hold a lock that was kept, the second could never happen.
   */
  Race toRace(SourceLines source, LogicalThreads threads) {
    List<SourceLocation> kept =
        Stream.concat(write.locks().stream(), other.locks().stream())
            .filter(it -> write.holds(it) && other.holds(it) && threads.wasKept(it))
            .map(it -> it.site().location())
            .limit(1)
            .toList();
    if (!kept.isEmpty()) {
      String text = "a thread finishes without releasing the lock taken at " + kept.get(0);
      return new Race(sharings, text, kept, kept, source.quote(kept), true);
    }
    Set<SourceLocation> named = new LinkedHashSet<>(List.of(state.field().location()));
    named.addAll(accesses());
    named.addAll(differentLocks());
    otherAccesses().forEach(named::add);
    named.removeIf(location -> !location.isKnown());
    return new Race(
        sharings, text(), List.copyOf(named), accesses(), source.quote(accesses()), false);
  }

  /**
   * Describes the method that contains a racing access. An access in {@code start} is attributed to
   * a lambda there, because {@code start} itself finishes before any other task runs.
   */
  private static String describeMethod(Site site) {
    return (site.method().equals("start") ? "a lambda in " : "") + "`" + site.method() + "`";
  }

  private String shortLocation(SourceLocation site) {
    return (isInFieldsFile(site) ? "line " : site.file() + ":") + site.line();
  }

  private boolean isInFieldsFile(SourceLocation site) {
    return state.field().location().file().equals(site.file());
  }
}
