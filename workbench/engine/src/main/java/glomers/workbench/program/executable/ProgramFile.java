package glomers.workbench.program.executable;

import glomers.workbench.program.RepeatCommand;
import glomers.workbench.text.Printable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks whether a file can be started as a program, without starting it. Thread-safe. */
public final class ProgramFile {
  private static final int MAX_FIRST_LINE = 256;

  /** The bytes that some editors write at the beginning of a text in UTF-8. */
  private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

  private static final Pattern INTERPRETER = Pattern.compile("#!\\s*(/\\S+).*");

  private static final String SHELLS = "(a|ba|da|fi|m?k|pw|t?c|ya|z)?sh";

  /** The header of every executable format has a zero among this many bytes. */
  private static final int HEADER_BYTES = 64;

  private ProgramFile() {}

  /**
   * Why a file can't be started.
   *
   * @return a description with what to do about it; empty if no problem was found
   */
  public static Optional<String> problem(Path program) {
    if (!Files.exists(program)) {
      return Optional.of(program + " does not exist");
    }
    if (Files.isDirectory(program)) {
      return Optional.of(program + " is a directory, not a program");
    }
    if (program.toString().endsWith(".jar") && firstLine(program).startsWith("PK")) {
      return Optional.of(
          program
              + " is a jar, so it needs a launcher script. Save these two lines in a file, make it"
              + " executable with chmod +x, and pass that file instead:\n"
              + "  #!/bin/sh\n"
              + "  exec java -jar "
              + RepeatCommand.quoted(program.toAbsolutePath().toString())
              + " \"$@\"");
    }
    Optional<String> source = sourceProblem(program);
    if (source.isPresent()) {
      return source;
    }
    if (!Files.isExecutable(program)) {
      return Optional.of(program + " is not executable: run chmod +x on it");
    }
    return firstLineProblem(firstLine(program)).map(problem -> program + ": " + problem);
  }

  /**
   * Whether a file is text whose first line names no program to run it, neither with {@code #!} nor
   * with the {@code ///usr/bin/env} of a Java source. The system does not execute such a file, and
   * so a shell runs it: here, under Maelstrom, and on a command line.
   */
  public static boolean namesNoInterpreter(Path program) {
    String line = firstLine(program);
    return Files.isReadable(program)
        && !isCompiled(program)
        && !line.startsWith("#!")
        && !line.startsWith("//");
  }

  /** Whether a shell runs a file, because its first line names one, or names no interpreter. */
  public static boolean isShellScript(Path program) {
    return namesNoInterpreter(program) || names(firstLine(program), SHELLS);
  }

  /** Whether a script's first line names any version of an interpreter, given as a pattern. */
  static boolean names(String firstLine, String interpreter) {
    return firstLine.matches("(?s)(#!|//)(.*[\\s/])?" + interpreter + "[\\d.]*(\\s.*)?");
  }

  /** Whether a file is a program that a compiler made, and no script. */
  public static boolean isCompiled(Path program) {
    String header = beginning(program, HEADER_BYTES);
    return !header.startsWith("#!") && header.indexOf('\0') >= 0;
  }

  /** Whether a compiled program contains ThreadSanitizer, as those of {@code go build -race} do. */
  public static boolean reportsRaces(Path program) {
    return contains(program, "__tsan_");
  }

  /**
   * Whether a file has some bytes, written as ISO 8859-1. It is read in pieces, because an
   * interpreter can have 100 MB, and many runs may ask at once.
   */
  public static boolean contains(Path program, String bytes) {
    try (InputStream in = Files.newInputStream(program)) {
      byte[] piece = new byte[1 << 16];
      String text = "";
      for (int count; !text.contains(bytes) && (count = in.read(piece)) > 0; ) {
        String overlap = text.substring(Math.max(0, text.length() - bytes.length()));
        text = overlap + new String(piece, 0, count, StandardCharsets.ISO_8859_1);
      }
      return text.contains(bytes);
    } catch (IOException e) {
      return false;
    }
  }

  /** Source code that must be compiled, unless its first line says how to run it. */
  private static Optional<String> sourceProblem(Path program) {
    return Language.of(program)
        .filter(language -> !language.hasInterpreter())
        .filter(language -> !firstLine(program).matches("(?s)#!.*|//+usr/.*"))
        .map(language ->
            "%s is %s source code: compile it, and pass the executable instead"
                .formatted(program, language));
  }

  /** Describes why a command could not be started. */
  public static String whyNotStartable(List<String> command, IOException e) {
    return problem(Path.of(command.get(0)))
        .orElse(command.get(0) + " can't be started: " + e.getMessage());
  }

  private static Optional<String> firstLineProblem(String firstLine) {
    if (firstLine.startsWith(BYTE_ORDER_MARK + "#!")) {
      return Optional.of(
          "it begins with a byte order mark, which hides the #! on its first line. Save it without"
              + " the mark");
    }
    if (firstLine.startsWith("#!") && firstLine.endsWith("\r")) {
      return Optional.of(
          "its first line has a Windows line ending (CRLF). Save it with Unix line endings (LF)");
    }
    // The system would report a missing interpreter as if the script itself were missing.
    String line =
        new String(firstLine.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    Matcher interpreter = INTERPRETER.matcher(line);
    if (!interpreter.matches() || new File(interpreter.group(1)).canExecute()) {
      return Optional.empty();
    }
    return Optional.of(
        "its first line names an interpreter that is missing or not executable: "
            + Printable.text(interpreter.group(1), line.length()));
  }

  /** Returns a file's first line, as far as Linux reads a {@code #!} line. */
  static String firstLine(Path file) {
    return beginning(file, MAX_FIRST_LINE).split("\n", 2)[0];
  }

  /**
   * Returns a file's first bytes as ISO 8859-1, in which every byte is valid; empty if the file
   * can't be read.
   */
  private static String beginning(Path file, int bytes) {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(bytes), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }
}
