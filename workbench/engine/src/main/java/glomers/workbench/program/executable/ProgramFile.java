package glomers.workbench.program.executable;

import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Interpreter;
import glomers.workbench.text.TextFile;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks whether a file can be started as a program, without starting it. Thread-safe. */
public final class ProgramFile {
  /** The bytes that some editors write at the beginning of a text in UTF-8. */
  private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

  /** Enough bytes for a licence in comments. */
  private static final int MOST_BEFORE_INTERPRETER = 4096;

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
    if (program.toString().endsWith(".jar") && TextFile.firstLine(program).startsWith("PK")) {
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
    return CompiledProgram.problem(
            CompiledProgram.header(program),
            System.getProperty("os.name"),
            System.getProperty("os.arch"))
        .or(() -> interpreterProblem(TextFile.firstLine(program)))
        .map(problem -> program + ": " + problem);
  }

  /**
   * Whether a file is text whose first line names no program to run it, neither with {@code #!} nor
   * with the {@code ///usr/bin/env} of a Java source. The system does not execute such a file, and
   * so a shell runs it: here, under Maelstrom, and on a command line.
   */
  public static boolean namesNoInterpreter(Path program) {
    String line = TextFile.firstLine(program);
    return Files.isReadable(program)
        && isText(line)
        && !line.startsWith("#!")
        && !line.startsWith("//");
  }

  /** Whether such a file has a {@code #!} after blanks, empty lines or comments. */
  public static boolean namesInterpreterTooLate(Path program) {
    return TextFile.beginning(program, MOST_BEFORE_INTERPRETER)
        .lines()
        .map(String::strip)
        .takeWhile(line -> line.isEmpty() || line.startsWith("#"))
        .anyMatch(line -> line.matches("#! */.*"));
  }

  /** Whether a file is a program that a compiler made, and no script. */
  public static boolean isCompiled(Path program) {
    return CompiledProgram.is(CompiledProgram.header(program));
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
    return Languages.ALL.stream()
        .filter(language -> language.isSource(program))
        .filter(language -> language.get(Interpreter.class).isEmpty())
        .filter(language -> !TextFile.firstLine(program).matches("#!.*|//+usr/.*"))
        .findFirst()
        .map(
            language ->
                "%s is %s source code: compile it, and pass the executable instead"
                    .formatted(program, language));
  }

  /** Describes why a command could not be started. */
  public static String whyNotStartable(List<String> command, IOException e) {
    return problem(Path.of(command.get(0)))
        .orElse(command.get(0) + " can't be started: " + e.getMessage());
  }

  private static Optional<String> interpreterProblem(String firstLine) {
    if (firstLine.startsWith(BYTE_ORDER_MARK + "#!")) {
      return Optional.of(
          "it begins with a byte order mark, which hides the #! on its first line. Save it without"
              + " the mark");
    }
    if (!firstLine.startsWith("#!")) {
      return Optional.empty();
    }
    if (firstLine.endsWith("\r")) {
      return Optional.of(
          "its first line has a Windows line ending (CRLF). Save it with Unix line endings (LF)");
    }
    // The line has one character per byte, but paths are in UTF-8.
    String line =
        new String(firstLine.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    List<String> words =
        Stream.of(line.substring(2).split("\\s+")).filter(w -> !w.isEmpty()).toList();
    if (words.isEmpty()) {
      return Optional.of("its first line names no interpreter after #!");
    }
    if (!isProgram(words.get(0))) {
      return Optional.of(
          "its first line names an interpreter that is missing or not executable: "
              + visible(words.get(0)));
    }
    boolean byPath = words.get(0).endsWith("/env") && words.size() > 1;
    if (byPath && words.get(1).matches("[^-=][^=]*") && !isOnPath(words.get(1))) {
      return Optional.of(
          "its first line names an interpreter that is not on the PATH: " + visible(words.get(1)));
    }
    return Optional.empty();
  }

  /** Marks characters such as a no-break space, which make a wrong name look right. */
  private static String visible(String name) {
    return name.replaceAll("[\\p{Z}\\p{Cf}]", "<invisible character>");
  }

  /** Whether a line is from a script, and not from a compiled program. */
  private static boolean isText(String line) {
    return line.chars()
        .allMatch(next -> (next >= ' ' && next != 0x7f) || next == '\t' || next == '\r');
  }

  private static boolean isOnPath(String name) {
    if (name.contains("/")) {
      return isProgram(name);
    }
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .anyMatch(directory -> isProgram(directory + "/" + name));
  }

  private static boolean isProgram(String name) {
    try {
      return Files.isRegularFile(Path.of(name)) && Files.isExecutable(Path.of(name));
    } catch (InvalidPathException e) {
      return false;
    }
  }
}
