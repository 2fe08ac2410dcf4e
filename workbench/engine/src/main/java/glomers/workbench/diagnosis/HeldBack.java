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

/** Builds the finding for a node that replied only after its STDIN was closed. */
final class HeldBack {
  private static final String FLUSH = "Flush STDOUT after each message";

  private static final String WAITED =
      "read the requests but then slept or waited for more input before replying. Note that"
          + " select() and poll() do not see lines that are already in the program's input buffer.";

  private HeldBack() {}

  /**
   * Creates the finding for the observed node.
   *
   * @param includeAdvice whether to append advice on the fix, which is the same for all nodes
   */
  static Finding of(Observation observation, Cause cause, boolean includeAdvice) {
    boolean neverFlushes = observation.has(Sign.NEVER_FLUSHES);
    String replies = Phrases.count(observation.replies().size(), "reply");
    String text =
        Phrases.sentences(
            "%s held back %s until its STDIN was closed. Its first reply after that was %s."
                .formatted(observation.node(), replies, observation.replies().get(0).text()),
            neverFlushes ? "Its output was stuck in a buffer." : "",
            includeAdvice ? advice(observation.language(), neverFlushes) : "");
    FindingKind kind = neverFlushes ? FindingKind.NOT_FLUSHED : FindingKind.HELD_BACK;
    return new Finding(
        kind, Optional.of(observation.node()), text, Excuse.anyTime(cause.delayNanos()));
  }

  private static String advice(Optional<Language> language, boolean neverFlushes) {
    String allLanguages = Languages.ALL.stream().map(HeldBack::row).collect(Collectors.joining());
    Optional<String> flushAdvice =
        language.isPresent()
            ? language.get().get(Buffer.class).map(buffer -> FLUSH + ": " + buffer.flush() + ".")
            : Optional.of(FLUSH + "." + allLanguages);
    String either =
        "If the program already flushes STDOUT, it may have %s Without a flush, replies stay in an"
            + " output buffer. %s";
    return flushAdvice
        .map(text -> neverFlushes ? text : either.formatted(WAITED, text))
        .orElse("The program may have " + WAITED);
  }

  private static String row(Language language) {
    String row = "\n  %-10s  %s";
    return language
        .get(Buffer.class)
        .map(buffer -> row.formatted(language, buffer.flush()))
        .orElse("");
  }
}
