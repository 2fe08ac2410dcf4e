package glomers.workbench.analyze.history;

import glomers.workbench.history.Operation;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.databind.json.JsonMapper;
import us.bpsm.edn.EdnException;
import us.bpsm.edn.EdnIOException;
import us.bpsm.edn.Keyword;
import us.bpsm.edn.TaggedValue;
import us.bpsm.edn.parser.Parseable;
import us.bpsm.edn.parser.Parser;
import us.bpsm.edn.parser.Parsers;

/**
 * Reads a history in EDN, Clojure's data notation: a sequence of maps, or a vector or list of them.
 * Any of them may be tagged. Not thread-safe.
 */
public final class EdnHistory {
  private final Parser edn = Parsers.newParser(Parsers.defaultConfiguration());
  private final CountedText text;
  private final OperationParser parser;

  EdnHistory(Reader reader, OperationParser parser) {
    this.text = new CountedText(Parsers.newParseable(new ClojureFilter(reader)));
    this.parser = parser;
  }

  void read(Consumer<Operation> each) throws IOException, MalformedHistoryException {
    int first = text.skipBlank();
    int end = first == '[' ? ']' : first == '(' ? ')' : Parseable.END_OF_INPUT;
    if (end != Parseable.END_OF_INPUT) {
      text.read();
    }
    long begin = text.line();
    int next = text.skipBlank();
    while (next != end) {
      if (next == Parseable.END_OF_INPUT) {
        throw parser.malformed(begin, "the '" + (char) first + "' on this line is never closed");
      }
      long line = text.line();
      each.accept(parser.parse(line, entry(line)));
      next = text.skipBlank();
    }
    if (end != Parseable.END_OF_INPUT) {
      text.read();
      if (text.skipBlank() != Parseable.END_OF_INPUT) {
        throw parser.malformed(text.line(), "unexpected text after the list of operations");
      }
    }
  }

  private Map<String, Object> entry(long line) throws IOException, MalformedHistoryException {
    try {
      Object value = untagged(edn.nextValue(text));
      if (value instanceof Map<?, ?> map) {
        return plain(map, 1);
      }
      String found =
          value == Parser.END_OF_INPUT ? "nothing" : OperationParser.abbreviated(plain(value, 1));
      throw parser.malformed(line, "expected an operation (a map), got " + found);
    } catch (EdnIOException e) {
      throw e.getCause();
    } catch (EdnException | NumberFormatException e) {
      throw parser.malformed(line, "not EDN: " + e.getMessage());
    } catch (StackOverflowError e) {
      throw parser.malformed(line, "the operation is nested too deeply");
    }
  }

  /** The first value in a text, as JSON; empty if it is not EDN. */
  public static Optional<byte[]> asJson(String text) {
    try {
      Parser parser = Parsers.newParser(Parsers.defaultConfiguration());
      Parseable filtered = Parsers.newParseable(new ClojureFilter(new StringReader(text)));
      Object value = plain(parser.nextValue(filtered), 1);
      return Optional.of(JsonMapper.shared().writeValueAsBytes(value));
    } catch (EdnException | JacksonException | NumberFormatException | StackOverflowError e) {
      return Optional.empty();
    }
  }

  private static Object untagged(Object value) {
    return value instanceof TaggedValue tagged ? untagged(tagged.getValue()) : value;
  }

  /** Converts a value to its form in JSON: a keyword becomes its name, and a tag is dropped. */
  private static Object plain(Object value, int depth) {
    if (depth > StreamReadConstraints.DEFAULT_MAX_DEPTH) {
      throw new EdnException("nested too deeply"); // it could not be written as JSON
    }
    Object untagged = untagged(value);
    if (untagged instanceof Map<?, ?> map) {
      return plain(map, depth);
    }
    if (untagged instanceof Collection<?> collection) {
      List<Object> list = new ArrayList<>(collection.size());
      collection.forEach(element -> list.add(plain(element, depth + 1)));
      return list;
    }
    boolean isPlain = untagged == null || untagged instanceof Number || untagged instanceof Boolean;
    return isPlain ? untagged : name(untagged);
  }

  private static Map<String, Object> plain(Map<?, ?> map, int depth) {
    Map<String, Object> plain = new TreeMap<>(); // the parser's order differs between JVMs
    map.forEach((key, value) -> plain.put(name(key), plain(value, depth + 1)));
    return plain;
  }

  private static String name(Object value) {
    String text = String.valueOf(value);
    return value instanceof Keyword ? text.substring(1) : text;
  }

  /** Text with a line counter. */
  private static final class CountedText implements Parseable {
    private final Parseable text;
    private long line = 1;

    CountedText(Parseable text) {
      this.text = text;
    }

    long line() {
      return line;
    }

    /**
     * Skips whitespace, comments and a byte order mark. Returns the next character without
     * consuming it.
     */
    int skipBlank() throws IOException {
      int c = read();
      while (c == ';' || c == ',' || c == '\uFEFF' || (c >= 0 && Character.isWhitespace(c))) {
        boolean comment = c == ';';
        while (comment && c != '\n' && c != END_OF_INPUT) {
          c = read();
        }
        c = comment && c == END_OF_INPUT ? c : read();
      }
      if (c != END_OF_INPUT) {
        unread(c);
      }
      return c;
    }

    @Override
    public int read() throws IOException {
      int c = text.read();
      line += c == '\n' ? 1 : 0;
      return c;
    }

    @Override
    public void unread(int c) throws IOException {
      text.unread(c);
      line -= c == '\n' ? 1 : 0;
    }

    @Override
    public void close() throws IOException {
      text.close();
    }
  }
}
