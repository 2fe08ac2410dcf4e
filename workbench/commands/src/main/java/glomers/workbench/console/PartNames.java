package glomers.workbench.console;

import glomers.workbench.program.OurProgram;
import glomers.workbench.scenario.Challenge;
import java.util.List;

/** The names of this workbook's parts, for checks, messages and shells that complete words. */
public final class PartNames {
  public static final List<String> NAMES = OurProgram.PARTS.stream().map(OurProgram::name).toList();

  /** All of them in words, such as {@code 3a, 3b or 3c}. */
  public static final String ANY =
      Challenge.anyOf(OurProgram.PARTS.stream().map(OurProgram::challenge));

  /** The names of the challenges that one can begin a program for. */
  public static final List<String> TASKS =
      Challenge.withTask().stream().map(Challenge::id).toList();

  /** All of these in words. */
  public static final String ANY_TASK = Challenge.anyOf(Challenge.withTask().stream());

  private PartNames() {}

  /** How to run a challenge that has no part, for the end of an error. */
  static String challengeHint(String challenge) {
    return ". To run our %s program in challenge %s, use `%1$s --challenge %2$s`"
        .formatted(OurProgram.solving(Challenge.of(challenge).orElseThrow()).name(), challenge);
  }

  /** The error about a word that is not among some names. */
  public static String unknown(String word, List<String> names) {
    return "no template for '" + word + "': choose one of " + String.join(", ", names);
  }
}
