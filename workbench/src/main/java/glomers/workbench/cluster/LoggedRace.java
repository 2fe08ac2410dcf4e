package glomers.workbench.cluster;

import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Language.Trait;
import glomers.workbench.program.language.Languages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A race that a program's own detector reported on STDERR, such as that of {@code go build -race}.
 * Immutable.
 *
 * @param accesses what each thread did, and where in the program's source
 */
public record LoggedRace(String node, List<String> accesses) {
  /** The line above the stack trace of an access. */
  private static final Pattern ACCESS =
      Pattern.compile(
          "\\s*(?:previous )?(?:atomic )?(?<what>read|write) .*", Pattern.CASE_INSENSITIVE);

  private static final int MOST_LINES = 100;

  public LoggedRace {
    accesses = List.copyOf(accesses);
  }

  /** A description for people, without a full stop. */
  public String words() {
    String where = accesses.isEmpty() ? "" : ": " + String.join(", and ", accesses);
    return "%s's own race detector reports a race%s. Nothing orders the two accesses"
        .formatted(node, where);
  }

  /** The first race in the lines of a node's log; empty if none was reported. */
  public static Optional<LoggedRace> in(List<String> log, String node) {
    for (int i = 0; i < log.size(); i++) {
      for (Language language : Languages.ALL) {
        if (language.matches(Trait.RACE, log.get(i))) {
          List<String> report = log.subList(i + 1, Math.min(log.size(), i + 1 + MOST_LINES));
          return Optional.of(new LoggedRace(node, accesses(language, report)));
        }
      }
    }
    return Optional.empty();
  }

  private static List<String> accesses(Language language, List<String> report) {
    List<String> accesses = new ArrayList<>();
    for (int i = 0; i < report.size() && !report.get(i).startsWith("==="); i++) {
      Matcher access = ACCESS.matcher(report.get(i));
      if (access.matches()) {
        List<String> trace =
            report.subList(i + 1, report.size()).stream()
                .takeWhile(line -> !line.isBlank())
                .toList();
        String what = access.group("what").toLowerCase(java.util.Locale.ROOT);
        language.frames(trace).stream()
            .filter(Language.Frame::isOwn)
            .findFirst()
            .ifPresent(frame -> accesses.add("a " + what + " in " + frame.place()));
      }
    }
    return accesses;
  }
}
