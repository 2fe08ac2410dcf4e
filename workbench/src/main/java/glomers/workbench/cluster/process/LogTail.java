package glomers.workbench.cluster.process;

import glomers.workbench.program.language.Language.Trait;
import glomers.workbench.program.language.Languages;
import glomers.workbench.text.Printable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the last lines of a node's STDERR, from the end of its log file. In some languages, the
 * error stands above a stack trace, so of a trace only the first line in the program's own code is
 * kept, and an error that stands a little higher is quoted with what follows it. Thread-safe.
 */
public final class LogTail {
  /** How many bytes at the end of a log are read: Go writes the stacks of all its goroutines. */
  private static final int READ_BYTES = 1 << 20;

  /** A place in a file. */
  private static final Pattern PLACE = Pattern.compile(".*[^:]:\\d+.*");

  /** What the usual libraries log for each message. */
  private static final Pattern MESSAGE =
      Pattern.compile("[-\\d/:.TZ ]*(Received|Sent) \\W.*", Pattern.CASE_INSENSITIVE);

  private static final int LINES = 5;
  private static final int LINE_CHARS = 300;

  /** An error that more lines follow was not the last thing that happened. */
  private static final int MOST_AFTER_ERROR = 20;

  private LogTail() {}

  /**
   * The last lines of a log, printable on a terminal, as a sentence that begins with a space.
   * Nothing may follow it on the same line.
   */
  public static String describe(Path log) {
    try {
      List<String> lines = withoutFrames(withoutLibraries(read(log)));
      return lines.isEmpty()
          ? " It wrote nothing on STDERR."
          : " The last it wrote on STDERR:\n  " + String.join("\n  ", last(lines));
    } catch (IOException e) {
      return " Its STDERR can't be read: " + e.getMessage();
    }
  }

  private static boolean isLibrary(String frame) {
    return Languages.anyMatches(Trait.LIBRARY, frame);
  }

  /** The lines at the end of a log; none if it can't be read. */
  static List<String> lines(Path log) {
    try {
      return text(log).lines().toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  private static List<String> last(List<String> lines) {
    int from = Math.max(0, lines.size() - LINES);
    for (int i = lines.size() - 1; i >= Math.max(0, lines.size() - MOST_AFTER_ERROR); i--) {
      if (Languages.anyMatches(Trait.ERROR, lines.get(i))) {
        from = Math.min(from, i);
        break;
      }
    }
    List<String> some = new ArrayList<>(lines.subList(from, Math.min(from + LINES, lines.size())));
    if (from + LINES < lines.size()) {
      some.add("...");
    }
    return some;
  }

  /**
   * Leaves out frames of libraries where each frame has several lines: its place, and below that
   * the code, further indented.
   */
  private static List<String> withoutLibraries(List<String> lines) {
    List<String> kept = new ArrayList<>();
    boolean isLibrary = false;
    for (String line : lines) {
      if (Languages.anyMatches(Trait.CODE_BELOW, line)) {
        isLibrary = isLibrary(line);
      } else if (!line.startsWith("    ")) {
        isLibrary = false;
      }
      if (!isLibrary) {
        kept.add(line);
      }
    }
    return kept;
  }

  private static List<String> withoutFrames(List<String> lines) {
    List<String> kept = new ArrayList<>();
    boolean hasPlace = false; // whether a frame of the current trace was kept
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      boolean isPlace = Languages.anyMatches(Trait.PLACE_BELOW, line);
      boolean hasPlaceBelow =
          i + 1 < lines.size() && Languages.anyMatches(Trait.PLACE_BELOW, lines.get(i + 1));
      if (!isPlace && !hasPlaceBelow && !Languages.anyMatches(Trait.TRACE, line)) {
        kept.add(line);
        hasPlace = false;
      } else if (!hasPlace
          && !hasPlaceBelow
          && PLACE.matcher(line).matches()
          && !isLibrary(isPlace && i > 0 ? lines.get(i - 1) + "\n" + line : line)) {
        kept.add(line.strip());
        hasPlace = true;
      }
    }
    return kept;
  }

  /** The lines at the end of a log, without blank ones and those for each message. */
  private static List<String> read(Path log) throws IOException {
    return text(log)
        .lines()
        .filter(line -> !line.isBlank() && !MESSAGE.matcher(line).matches())
        .map(line -> Printable.text(line, LINE_CHARS))
        .toList();
  }

  private static String text(Path log) throws IOException {
    try (FileChannel channel = FileChannel.open(log)) {
      long begin = Math.max(0, channel.size() - READ_BYTES);
      ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(READ_BYTES, channel.size()));
      int read;
      do {
        read = channel.read(buffer, begin + buffer.position());
      } while (read > 0);
      return new String(buffer.array(), 0, buffer.position(), StandardCharsets.UTF_8);
    }
  }
}
