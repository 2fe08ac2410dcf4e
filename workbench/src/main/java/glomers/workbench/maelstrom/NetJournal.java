package glomers.workbench.maelstrom;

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
 * One file of Maelstrom's directory {@code net-journal}, where each thread writes the messages that
 * it sent and received. Not thread-safe.
 */
final class NetJournal {
  private final String name;
  private final InputStream in;
  private final FressianReader reader;
  private final long bytes;
  private Event event;
  private long room;

  /**
   * A message was sent or received.
   *
   * @param number its place among the events of all files, from 0
   * @param time in nanoseconds, on another clock than the history's
   */
  record Event(long number, long time, boolean isSend, Message message) {}

  /** A message, whose body consists of what JSON has. */
  record Message(long id, String src, String dest, Map<?, ?> body) {}

  private NetJournal(Path file) throws IOException {
    name = "net-journal/" + file.getFileName();
    bytes = Files.size(file);
    in = new BufferedInputStream(Files.newInputStream(file));
    // The library's own maps and sets would compute hashes before we have checked any size.
    ReadHandler ours = NetJournal::tagged;
    List<String> numbers = List.of("bigint", "bigdec");
    reader = new FressianReader(in, tag -> numbers.contains(tag) ? null : ours, false);
  }

  /**
   * Reads the events of all files in their order, and holds one for each file in memory.
   *
   * @throws IOException if an event is missing or wrong; the message is fit for the user
   */
  static void read(Path directory, Consumer<Event> each) throws IOException {
    List<NetJournal> opened = new ArrayList<>();
    Queue<NetJournal> next = new PriorityQueue<>(Comparator.comparingLong(it -> it.event.number));
    try (Stream<Path> files = Files.list(directory).filter(Files::isRegularFile).sorted()) {
      for (Path file : files.filter(it -> it.toString().endsWith(".fressian")).toList()) {
        opened.add(new NetJournal(file));
        opened.get(opened.size() - 1).advance(next);
      }
      for (long number = 0; !next.isEmpty(); number++) {
        NetJournal first = next.remove();
        if (first.event.number != number) {
          throw new IOException("net-journal lacks event " + number + ", or repeats another");
        }
        each.accept(first.event);
        first.advance(next);
      }
    } finally {
      for (NetJournal journal : opened) {
        journal.in.close();
      }
    }
  }

  /** Reads the next event, if there is one, and then joins the queue. */
  private void advance(Queue<NetJournal> next) throws IOException {
    in.mark(1);
    if (in.read() < 0) {
      return;
    }
    in.reset();
    try {
      event = (Event) reader.readObject();
      room = 4 * bytes;
      checkSize(event.message.body, 1);
    } catch (EOFException e) {
      throw new IOException(name + " ends in the middle of an event", e);
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      // The library allocates whatever a file claims, and follows any nesting.
      throw new IOException(name + " is not a journal of Maelstrom", e);
    }
    next.add(this);
  }

  /** A file can refer to its earlier values, so a few bytes can stand for a huge body. */
  private void checkSize(Object value, int depth) {
    room -= value instanceof String text ? 1 + text.length() / 16 : 1;
    if (room < 0 || depth > DeepJson.MAX_DEPTH) {
      throw new IllegalArgumentException("too large");
    }
    if (value instanceof Map<?, ?> map) {
      map.keySet().forEach(key -> checkSize(key, depth));
      map.values().forEach(inner -> checkSize(inner, depth + 1));
    } else if (value instanceof List<?> list) {
      list.forEach(inner -> checkSize(inner, depth + 1));
    }
  }

  private static Object tagged(Reader in, Object tag, int fields) throws IOException {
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
