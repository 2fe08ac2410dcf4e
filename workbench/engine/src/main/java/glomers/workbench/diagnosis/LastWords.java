package glomers.workbench.diagnosis;

import glomers.workbench.finding.Phrases;
import glomers.workbench.program.executable.ProgramFile;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Quotes a node's STDERR, after any facts that the reader needs to understand it. */
public final class LastWords {
  private static final String NO_INTERPRETER =
      "Its file does not begin with #!, so it was run as a shell script. The very first line must"
          + " name the interpreter, as in #!/usr/bin/env python3.";

  private static final Predicate<String> LACKS_FILE =
      Pattern.compile(
              "(?im)^(?!.*env: ).*no such file|(FileNotFound|NoSuchFile)Exception|/\\S*: not found|can't cd"
                  + "|cannot find (main )?module|unable to access jarfile (?!/)|could not find `Cargo"
                  + "|go\\.mod file not found|no Go files in")
          .asPredicate();

  private static final String DIRECTORY =
      "Nodes start in the temporary directory, as in Maelstrom, so relative paths begin there.";

  private static final Predicate<String> REFUSES_REPLY =
      Pattern.compile("No handler for \\{.*\"type\": ?\"\\w+_ok\"").asPredicate();

  private static final String UNREQUESTED_REPLY =
      "Maelstrom's Go library treats a reply without a request as fatal, so reply only to messages"
          + " that have a msg_id.";

  private LastWords() {}

  /**
   * Describes a node's last output on STDERR. The result is safe to print, but may end in a quoted
   * log line, so callers must not append text to its last line.
   */
  public static String of(Path program, Stderr stderr) {
    return Phrases.sentences(
        ProgramFile.namesNoInterpreter(program) ? NO_INTERPRETER : "", of(stderr));
  }

  /** Like {@link #of(Path, Stderr)}, for callers that don't know the program's file. */
  public static String of(Stderr stderr) {
    if (stderr.lines().stream().allMatch(String::isBlank)) {
      return "It wrote nothing to STDERR.";
    }
    String quote = stderr.quote();
    return Phrases.sentences(
        LACKS_FILE.test(quote) ? DIRECTORY : "",
        REFUSES_REPLY.test(quote) ? UNREQUESTED_REPLY : "",
        quote.isEmpty() ? "" : "From its STDERR:" + quote);
  }
}
