package glomers.workbench.history;

import glomers.workbench.text.DeepJson;
import glomers.workbench.text.NotJson;
import glomers.workbench.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads stored histories: {@code history.jsonl}, as {@link HistoryWriter} writes it, and {@code
 * history.edn}, as the real Maelstrom does. The format is recognised from the first characters.
 * Only one operation is held in memory at a time. Thread-safe.
 */
public final class HistoryReader {
  /** The file names of histories in the store: the workbench's, and the real Maelstrom's. */
  private static final List<String> NAMES = List.of("history.jsonl", "history.edn");

  /** How far from the start of a file its first two non-blank characters may be. */
  private static final int MAX_BLANK = 8000;

  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private static final JsonMapper JSON =
      JsonMapper.builder(DeepJson.ofRecords().build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .build();

  private HistoryReader() {}

  /**
   * Reads a history from its first operation to its last.
   *
   * @param path the file, or the directory of the store that contains it
   * @param each receives each operation
   * @return when the first read began that is marked as final; {@link Long#MAX_VALUE} if none is
   * @throws MalformedHistoryException if it is not a history of the broadcast workload
   */
  public static long read(Path path, Consumer<Operation> each)
      throws IOException, MalformedHistoryException {
    Path file = file(path);
    OperationParser parser = new OperationParser(file.toString());
    // Bytes that are not UTF-8 become replacement characters. The parser reports them with their
    // line.
    try (BufferedReader text = new BufferedReader(TextFile.open(file))) {
      if (isJson(text, file)) {
        readJson(text, parser, each);
      } else {
        new EdnHistory(text, parser).read(each);
      }
    }
    if (parser.count() == 0) {
      throw new MalformedHistoryException(file.toString(), "the history has no operations");
    }
    return parser.finalReads();
  }

  /** The file that {@link #read} reads for a path. */
  public static Path file(Path path) {
    return NAMES.stream()
        .map(path::resolve)
        .filter(file -> Files.isDirectory(path) && Files.exists(file))
        .findFirst()
        .orElse(path);
  }

  /** The history beside a file of the store that is none, such as {@code history.txt}. */
  public static Optional<Path> beside(Path file) {
    return NAMES.stream()
        .map(file::resolveSibling)
        .filter(history -> !history.equals(file) && Files.exists(history))
        .findFirst();
  }

  /** Whether a store has a history in which there is something. */
  public static boolean isBeside(Path log) throws IOException {
    for (String name : NAMES) {
      Path history = log.resolveSibling(name);
      if (Files.exists(history) && Files.size(history) > 0) {
        return true;
      }
    }
    return false;
  }

  private static void readJson(
      BufferedReader text, OperationParser parser, Consumer<Operation> each)
      throws IOException, MalformedHistoryException {
    long number = 0;
    for (String line = text.readLine(); line != null; line = text.readLine()) {
      number++;
      if (!line.isBlank()) {
        each.accept(parser.parse(number, json(number, line, parser)));
      }
    }
  }

  private static Map<String, Object> json(long number, String line, OperationParser parser)
      throws MalformedHistoryException {
    try {
      Map<String, Object> entry = JSON.readValue(line, new TypeReference<>() {});
      if (entry != null) {
        return entry;
      }
    } catch (JacksonException e) {
      // The exception's own message is about the JSON parser, not the file.
    }
    boolean isObject = line.stripLeading().startsWith("{");
    throw parser.malformed(
        number,
        isObject
            ? NotJson.in(line.getBytes(StandardCharsets.UTF_8))
                .map(NotJson::problem)
                .orElse("not readable as JSON")
            : "not a JSON object: " + OperationParser.abbreviated(line));
  }

  private static boolean hasName(Path file, String ending) {
    return file.toString().endsWith("." + ending);
  }

  /** Whether the text is JSON. Skips blanks, and leaves the reader at the first other character. */
  private static boolean isJson(BufferedReader text, Path file) throws IOException {
    text.mark(MAX_BLANK + 1);
    if (text.read() != BYTE_ORDER_MARK) {
      text.reset();
    }
    text.mark(MAX_BLANK);
    StringBuilder start = new StringBuilder();
    for (int i = 0; i < MAX_BLANK && start.length() < 2; i++) {
      int c = text.read();
      if (c < 0) {
        break;
      }
      if (!Character.isWhitespace(c)) {
        start.append((char) c);
      }
    }
    text.reset();
    boolean looksLikeEdn = start.length() > 0 && "#[(;".indexOf(start.charAt(0)) >= 0;
    return switch (start.toString()) {
      case "{\"" -> true;
      case "{:" -> false;
      default -> hasName(file, "jsonl") || !(looksLikeEdn || hasName(file, "edn"));
    };
  }
}
