package glomers.workbench.analyze.maelstrom;

import glomers.workbench.text.DeepJson;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.fressian.FressianReader;
import org.fressian.Reader;
import org.fressian.handlers.ReadHandler;

/**
 * A reader for one file in Maelstrom's {@code net-journal} directory, where each Maelstrom thread
 * logs the messages that it sent and received. Not thread-safe.
 */
final class NetJournal {
  private final String name;
  private final InputStream in;
  private final FressianReader reader;
  private final long fileSize;
  private Event event;
  private long sizeBudget;

  /**
   * The sending or receipt of a message.
   *
   * @param number the event's zero-based sequence number across all files
   * @param time the time in nanoseconds, measured from a different origin than the history's times
   */
  record Event(long number, long time, boolean isSend, Message message) {}

  /** A message whose body is a JSON object, represented as maps, lists and scalars. */
  record Message(long id, String src, String dest, Map<?, ?> body) {}

  private NetJournal(Path file) throws IOException {
    name = "net-journal/" + file.getFileName();
    fileSize = Files.size(file);
    in = new BufferedInputStream(Files.newInputStream(file));
    // Decode maps and sets with our own handler. The default handler hashes their contents, so it
    // would process a huge value before checkSize could reject it.
    ReadHandler handler = NetJournal::readTagged;
    List<String> numberTags = List.of("bigint", "bigdec");
    reader = new FressianReader(in, tag -> numberTags.contains(tag) ? null : handler, false);
  }

  /**
   * Merges the events of all files, and passes them to {@code action} in sequence. Only one event
   * per file is held in memory.
   *
   * @throws IOException if an event is missing or malformed; the exception's message can be shown
   *     to the user
   */
  static void read(Path directory, Consumer<Event> action) throws IOException {
    List<NetJournal> opened = new ArrayList<>();
    Queue<NetJournal> queue = new PriorityQueue<>(Comparator.comparingLong(it -> it.event.number));
    try (Stream<Path> files = Files.list(directory).filter(Files::isRegularFile).sorted()) {
      for (Path file : files.filter(it -> it.toString().endsWith(".fressian")).toList()) {
        opened.add(new NetJournal(file));
        opened.getLast().advance(queue);
      }
      for (long number = 0; !queue.isEmpty(); number++) {
        NetJournal first = queue.remove();
        if (first.event.number != number) {
          throw new IOException(
              "Maelstrom's message log (net-journal) is incomplete or damaged near entry "
                  + number);
        }
        action.accept(first.event);
        first.advance(queue);
      }
    } finally {
      for (NetJournal journal : opened) {
        journal.in.close();
      }
    }
  }

  /** Reads the next event and adds this reader to {@code queue}, unless the file has ended. */
  private void advance(Queue<NetJournal> queue) throws IOException {
    in.mark(1);
    if (in.read() < 0) {
      return;
    }
    in.reset();
    try {
      event = (Event) reader.readObject();
      sizeBudget = 4 * fileSize;
      checkSize(event.message.body, 1);
    } catch (EOFException e) {
      throw new IOException(name + " ends in the middle of an event", e);
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      // A corrupt file can exhaust the heap or stack: the decoder limits neither size nor depth.
      throw new IOException(name + " is not a valid Maelstrom journal", e);
    }
    queue.add(this);
  }

  /**
   * Throws if a message body is too large or too deeply nested. A Fressian file can refer back to
   * earlier values, so a few bytes can expand to a huge body.
   */
  private void checkSize(Object value, int depth) {
    sizeBudget -= value instanceof String text ? 1 + text.length() / 16 : 1;
    if (sizeBudget < 0 || depth > DeepJson.MAX_DEPTH) {
      throw new IllegalArgumentException("too large");
    }
    if (value instanceof Number) {
      return; // a test for a class is much cheaper than the failing tests for interfaces below
    }
    if (value instanceof Map<?, ?> map) {
      map.keySet().forEach(key -> checkSize(key, depth));
      map.values().forEach(inner -> checkSize(inner, depth + 1));
    } else if (value instanceof List<?> list) {
      list.forEach(inner -> checkSize(inner, depth + 1));
    }
  }

  private static Object readTagged(Reader in, Object tag, int fields) throws IOException {
    return switch ((String) tag) {
      case "ev" ->
          new Event(
              in.readInt(),
              in.readInt(),
              "send".equals(in.readObject()),
              (Message) in.readObject());
      case "msg" ->
          new Message(in.readInt(), address(in), address(in), (Map<?, ?>) in.readObject());
      case "key" ->
          (in.readObject() instanceof String ns ? ns + "/" : "") + (String) in.readObject();
      case "set", "vec" -> (List<?>) in.readObject();
      case "map" -> map((List<?>) in.readObject());
      default -> throw new IllegalArgumentException("unknown tag");
    };
  }

  private static String address(Reader in) throws IOException {
    return Optional.of((String) in.readObject()).filter(it -> it.matches("[\\w.-]+")).orElseThrow();
  }

  private static Map<String, Object> map(List<?> keysAndValues) {
    Map<String, Object> map = new LinkedHashMap<>();
    for (int i = 0; i < keysAndValues.size(); i += 2) {
      map.put((String) keysAndValues.get(i), keysAndValues.get(i + 1));
    }
    return map;
  }
}
