package glomers.workbench.diagnosis;

import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Phrases;
import glomers.workbench.program.executable.Language;
import glomers.workbench.program.executable.ProgramCode;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the finding for a node that replied only after its STDIN was closed. */
final class HeldBack {
  private static final String FLUSH = "Flush STDOUT after each message";

  private static final String DO_NOT_WAIT =
      "Handle each line as soon as it arrives, without waiting for more input.";

  private static final String IF_FLUSHED =
      "If your program does that already, check whether it waits for more input before it replies:"
          + " select() and poll() do not see lines that are already in its input buffer.";

  private HeldBack() {}

  /** Creates the finding for the observed node. */
  static Finding of(Observation observation, Cause cause, String advice) {
    String replies = Phrases.count(observation.replies().size(), "reply");
    String text =
        "%s held back %s until its STDIN was closed. Its first reply after that was %s."
            .formatted(observation.node(), replies, observation.replies().get(0).text());
    return new Finding(
        FindingKind.HELD_BACK,
        Optional.of(observation.node()),
        Phrases.sentences(text, advice),
        Excuse.anyTime(cause.delayNanos()));
  }

  /** Says how to avoid both causes, an output buffer and a wait for more input. */
  static String advice(Path program) {
    Optional<Language> language = ProgramCode.of(program).language();
    if (language.isEmpty()) {
      String rows = Stream.of(Language.values()).map(HeldBack::row).collect(Collectors.joining());
      return FLUSH + ":" + rows + "\n" + IF_FLUSHED;
    }
    return language
        .get()
        .flush()
        .map(call -> FLUSH + ": " + call + ". " + IF_FLUSHED)
        .orElse(DO_NOT_WAIT);
  }

  private static String row(Language language) {
    return language.flush().map(call -> "\n  %-6s  %s".formatted(language, call)).orElse("");
  }
}
