package glomers.workbench.diagnosis;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the report of a program's own race detector: Go's, or ThreadSanitizer. */
public final class RaceReport {
  private static final String GO_HEADING = "WARNING: DATA RACE";
  private static final String SANITIZER_HEADING = "WARNING: ThreadSanitizer: data race ";

  private static final Pattern ACCESS =
      Pattern.compile("(?im)^\\s*(?:previous )?(?:atomic )?(read|write) (?:at 0x|of size )");

  private RaceReport() {}

  /** Returns the first race in a node's log. */
  public static Optional<Finding> in(Stderr log, String node) {
    Stderr report = log.from(line -> line.equals(GO_HEADING) || line.startsWith(SANITIZER_HEADING));
    if (report.lines().isEmpty()) {
      return Optional.empty();
    }
    boolean isGo = report.lines().get(0).equals(GO_HEADING);
    Located accesses =
        report.paragraphs().stream()
            .limit(2)
            .flatMap(stack -> describeAccess(stack, isGo ? StackFormat.GO : StackFormat.SANITIZER))
            .reduce((first, second) -> Located.of(first, ", and ", second))
            .map(both -> Located.of(": ", both))
            .orElse(Located.EMPTY);
    Located text =
        Located.of(
            node + "'s own race detector reports a race",
            accesses,
            ". The two accesses are not synchronised");
    return Optional.of(new Finding(FindingKind.DATA_RACE, Optional.of(node), text));
  }

  private static Stream<Located> describeAccess(String stack, StackFormat format) {
    Matcher access = ACCESS.matcher(stack);
    if (!access.find()) {
      return Stream.empty();
    }
    String what = access.group(1).toLowerCase(Locale.ROOT);
    return StackFormat.ownLocations(format.frames(stack)).stream()
        .limit(1)
        .map(location -> Located.of("a " + what + " at ", location));
  }
}
