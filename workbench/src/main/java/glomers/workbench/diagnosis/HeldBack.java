package glomers.workbench.diagnosis;

import glomers.workbench.diagnosis.Observation.Sign;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Phrases;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Buffer;
import java.util.Optional;
import java.util.stream.Collectors;

/** The finding about a node that replied only when its STDIN was closed. */
final class HeldBack {
  private static final String FLUSH = "Flush STDOUT after each message";

  private static final String WAITED =
      "had read the requests, and waited: for time to pass, or for more input, as select() and"
          + " poll() do even if lines lie in the program's own buffer.";

  private HeldBack() {}

  /**
   * @param advises whether it says what to do, which is the same for all nodes
   */
  static Finding of(Observation seen, Cause cause, boolean advises) {
    boolean isBuffer = seen.has(Sign.NEVER_FLUSHES);
    String replies = Phrases.count(seen.replies().size(), "reply");
    String text =
        Phrases.sentences(
            "%s wrote %s only when its STDIN was closed, and the first was %s."
                .formatted(seen.node(), replies, seen.replies().get(0).text()),
            isBuffer ? "Until then its output sat in a buffer." : "",
            advises ? advice(seen.language(), isBuffer) : "");
    FindingKind kind = isBuffer ? FindingKind.NOT_FLUSHED : FindingKind.HELD_BACK;
    return new Finding(kind, Optional.of(seen.node()), text, Excuse.anyTime(cause.delayNanos()));
  }

  private static String advice(Optional<Language> language, boolean isBuffer) {
    String all = Languages.ALL.stream().map(HeldBack::row).collect(Collectors.joining());
    Optional<String> how =
        language.isPresent()
            ? language.get().get(Buffer.class).map(one -> FLUSH + ": " + one.flush() + ".")
            : Optional.of(FLUSH + "." + all);
    String either =
        "If it flushes STDOUT after each message, it %s Otherwise its replies were in a buffer. In that case: %s";
    return how.map(text -> isBuffer ? text : either.formatted(WAITED, text)).orElse("It " + WAITED);
  }

  private static String row(Language language) {
    String row = "\n  %-10s  %s";
    return language.get(Buffer.class).map(one -> row.formatted(language, one.flush())).orElse("");
  }
}
