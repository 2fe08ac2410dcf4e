package glomers.workbench.journal;

import glomers.common.protocol.MalformedMessageException;
import glomers.workbench.message.Packet;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * The messages between the nodes of a run, in the order in which they were delivered or lost, and
 * the values that they carried. They are read from the journal once, into columns. If a journal is
 * too long for that, the columns hold one part of it at a time, and each pass reads it again.
 *
 * <p>{@link #next} goes from message to message, and {@link #rewind} back to the start. The other
 * methods are about the message that was reached. Not thread-safe.
 */
public final class MessageColumns {
  /**
   * How many numbers the columns hold, besides those of the last message. They take about a tenth
   * of the heap.
   */
  private static final long ROOM = Runtime.getRuntime().maxMemory() / 100;

  /** How many numbers a message takes, besides those in its body. */
  private static final int NUMBERS_OF_A_MESSAGE = 8;

  private final Path journal;
  private final Set<String> nodes;
  private final long most;
  private final long room;

  // One row for each message.
  private final Column ids = new Column();
  private final List<String> srcs = new ArrayList<>();
  private final List<String> dests = new ArrayList<>();
  private final List<String> types = new ArrayList<>();
  private final Column sent = new Column();
  private final Column arrived = new Column();
  private final List<Optional<String>> lostBy = new ArrayList<>();
  private final Column bodyBegins = new Column(); // in the journal, in bytes
  private final Column bodyEnds = new Column();
  private final Column numberEnds = new Column();

  // One row for each integer in a body.
  private final Column numbers = new Column();
  private final List<NumberPath> numberPaths = new ArrayList<>();

  /** When each node or client sent its last message, to anybody. Complete after a pass. */
  public final Map<String, Long> lastSent = new TreeMap<>();

  private final NumberPaths paths = new NumberPaths();
  private final List<String> newPaths = new ArrayList<>(); // of the message that is being read
  private long before; // how many messages earlier parts have
  private long partEnd; // in the journal, in bytes
  private int row = -1;

  /**
   * Reads a journal.
   *
   * @param nodes the names of the nodes; messages from or to others are left out
   * @param most how many messages are read at most
   */
  public MessageColumns(Path journal, Set<String> nodes, long most) throws IOException {
    this(journal, nodes, most, ROOM);
  }

  MessageColumns(Path journal, Set<String> nodes, long most, long room) throws IOException {
    this.journal = journal;
    this.nodes = nodes;
    this.most = most;
    this.room = room;
    readPart();
  }

  private void readPart() throws IOException {
    Stream.of(ids, sent, arrived, bodyBegins, bodyEnds, numberEnds, numbers).forEach(Column::clear);
    Stream.of(srcs, dests, types, lostBy, numberPaths).forEach(List::clear);
    partEnd = JournalReader.read(journal, partEnd, nodes, this);
  }

  boolean isFull() {
    return isCut() || NUMBERS_OF_A_MESSAGE * (long) ids.size() + numbers.size() >= room;
  }

  private boolean isCut() {
    return before + ids.size() == most;
  }

  /** Adds an integer in the body of the next message that is added. */
  void add(String path, long number) {
    newPaths.add(path);
    numbers.add(number);
  }

  void add(Transmission message, long bodyBegin, long bodyEnd) {
    ids.add(message.id());
    srcs.add(message.src());
    dests.add(message.dest());
    types.add(message.type());
    sent.add(message.sent());
    arrived.add(message.arrived());
    lostBy.add(message.lostBy());
    bodyBegins.add(bodyBegin);
    bodyEnds.add(bodyEnd);
    for (String name : newPaths) {
      NumberPath path = paths.of(message.type(), name);
      path.add(numbers.at(numberPaths.size()));
      numberPaths.add(path);
    }
    newPaths.clear();
    numberEnds.add(numbers.size());
  }

  /** Goes back to the start, before the first message. */
  public void rewind() throws IOException {
    if (before > 0) {
      before = 0;
      partEnd = 0;
      readPart();
    }
    row = -1;
  }

  /** Goes to the next message. Returns false after the last one. */
  public boolean next() throws IOException {
    row++;
    if (row == ids.size() && isFull() && !isCut()) {
      before += row;
      row = 0;
      readPart();
    }
    return row < ids.size();
  }

  /** The message itself. */
  public Transmission message() {
    return new Transmission(
        ids.at(row),
        srcs.get(row),
        dests.get(row),
        types.get(row),
        sent.at(row),
        arrived.at(row),
        lostBy.get(row));
  }

  /** Whether it carries a value. */
  public boolean carries(long value) {
    for (int i = firstNumber(); i < numberEnds.at(row); i++) {
      if (numbers.at(i) == value && numberPaths.get(i).hasValues()) {
        return true;
      }
    }
    return false;
  }

  /** The values that it carries, in the order of its body; with repetitions. */
  public long[] values() {
    int first = firstNumber();
    long[] values = new long[(int) numberEnds.at(row) - first];
    int count = 0;
    for (int i = first; i < numberEnds.at(row); i++) {
      if (numberPaths.get(i).hasValues()) {
        values[count++] = numbers.at(i);
      }
    }
    return Arrays.copyOf(values, count);
  }

  /**
   * Decides that integers at some paths are no values: at each path where one can't be.
   *
   * @param canBe whether an integer can be a value here
   * @return whether that was not known of one of the paths
   */
  public boolean rejectUnless(LongPredicate canBe) {
    boolean isNew = false;
    for (int i = firstNumber(); i < numberEnds.at(row); i++) {
      NumberPath path = numberPaths.get(i);
      isNew |= path.hasValues() && !canBe.test(numbers.at(i)) && path.reject();
    }
    return isNew;
  }

  private int firstNumber() {
    return row == 0 ? 0 : (int) numberEnds.at(row - 1);
  }

  /** The paths of the integers in all messages, by type of message. */
  public Collection<Map<String, NumberPath>> paths() {
    return paths.all();
  }

  /**
   * The number of messages after which the journal was read no further; empty if it was read to its
   * end.
   */
  public OptionalLong limit() {
    return isCut() ? OptionalLong.of(most) : OptionalLong.empty();
  }

  /** The file from which they are read. */
  public Path journal() {
    return journal;
  }

  /** Opens the journal, to read the bodies of messages in their order. */
  public Bodies bodies() throws IOException {
    return new Bodies();
  }

  /** The bodies of messages, as their senders wrote them. Not thread-safe. */
  public final class Bodies implements AutoCloseable {
    private final InputStream in = new BufferedInputStream(Files.newInputStream(journal), 1 << 16);
    private long offset;

    private Bodies() throws IOException {}

    /** The body of the message, which comes after the one whose body was read before. */
    public String read() throws IOException {
      in.skipNBytes(bodyBegins.at(row) - offset);
      offset = bodyEnds.at(row);
      byte[] body = in.readNBytes((int) (offset - bodyBegins.at(row)));
      return new String(body, StandardCharsets.UTF_8);
    }

    /** Reads the body in the same way, and parses the message. */
    public Packet packet() throws IOException {
      String line =
          "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":%s}"
              .formatted(srcs.get(row), dests.get(row), read());
      try {
        return Packet.parse(line.getBytes(StandardCharsets.UTF_8));
      } catch (MalformedMessageException e) {
        throw new IllegalStateException("the journal has a malformed message", e);
      }
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
