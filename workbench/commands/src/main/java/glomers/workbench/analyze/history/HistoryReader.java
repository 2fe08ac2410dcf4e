package glomers.workbench.analyze.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import glomers.common.protocol.JsonSyntax;
import glomers.workbench.history.HistoryWriter;
import glomers.workbench.history.Operation;
import glomers.workbench.text.DeepJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads stored histories: {@code history.jsonl}, as {@link HistoryWriter} writes it, and {@code
 * history.edn}, as the real Maelstrom does. A file's extension decides its format. Only one
 * operation is held in memory at a time. Thread-safe.
 */
public final class HistoryReader {
  /** The file names of histories in the store: the workbench's, and the real Maelstrom's. */
  private static final List<String> NAMES = List.of("history.jsonl", "history.edn");

  private static final JsonMapper JSON =
      JsonMapper.builder(DeepJson.ofRecords().build())
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .build();

  private static final TypeReference<Map<String, Object>> OBJECT = new TypeReference<>() {};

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
    try (InputStream in = Files.newInputStream(file)) {
      if (file.toString().endsWith(".edn")) {
        new EdnHistory(new BufferedReader(new InputStreamReader(in, UTF_8)), parser).read(each);
      } else {
        readJson(in, parser, each);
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

  private static void readJson(InputStream in, OperationParser parser, Consumer<Operation> each)
      throws IOException, MalformedHistoryException {
    int line = 0; // where the object begins that is being read; 0 between objects
    try (JsonParser json = JSON.createParser(in)) {
      while (json.nextToken() != null) {
        line = json.currentTokenLocation().getLineNr();
        if (!json.isExpectedStartObjectToken()) {
          throw parser.malformed(line, "not a JSON object");
        }
        each.accept(parser.parse(line, JSON.readValue(json, OBJECT)));
        line = 0;
      }
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (JacksonException e) {
      int at = e.getLocation() == null ? line : e.getLocation().getLineNr();
      if (line > 0 && at > line) {
        throw parser.malformed(line, "not JSON: the object does not end on this line");
      }
      String hint = parser.count() == 0 ? ". A history in EDN needs a name that ends in .edn" : "";
      throw parser.malformed(Math.max(1, at), "not JSON" + JsonSyntax.describe(e) + hint);
    }
  }
}
