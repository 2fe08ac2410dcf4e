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
 * A cursor over the messages between nodes and the values that they carried, in the order in which
 * the messages were delivered or lost. The journal is parsed once and stored in columns. If it is
 * too large for that, the columns hold one chunk at a time, and each pass rereads the file.
 *
 * <p>{@link #next} advances the cursor, and {@link #rewind} resets it. Methods such as {@link
 * #message} and {@link #values} refer to the current message. Not thread-safe.
 */
public final class MessageColumns {
  /** Stands for a field that a body lacks, or that is not an integer. */
  public static final long ABSENT = Long.MIN_VALUE;

  /** A soft limit on the columns' total size, in {@code long}s: about a tenth of the heap. */
  private static final long DEFAULT_CAPACITY = Runtime.getRuntime().maxMemory() / 100;

  /** The approximate size of a message in {@code long}s, excluding the integers in its body. */
  private static final int LONGS_PER_MESSAGE = 10;

  private final Path journal;
  private final Set<String> nodes;
  private final long maxMessages;
  private final long capacity;
  final BroadcastListener broadcasts;

  // One row for each message.
  private final Column ids = new Column();
  private final List<String> srcs = new ArrayList<>();
  private final List<String> dests = new ArrayList<>();
  private final List<String> types = new ArrayList<>();
  private final Column sent = new Column();
  private final Column arrived = new Column();
  private final List<Optional<String>> lostBy = new ArrayList<>();
  private final Column msgIds = new Column();
  private final Column inReplyTos = new Column();
  private final Column bodyBegins = new Column(); // byte offsets in the journal
  private final Column bodyEnds = new Column();
  private final Column numberEnds = new Column();

  // One row for each integer in a body.
  private final Column numbers = new Column();
  private final List<NumberPath> numberPaths = new ArrayList<>();

  /**
   * The time at which each node or client last sent a message to any destination. The map is
   * complete only after a full pass over the messages.
   */
  public final Map<String, Long> lastSent = new TreeMap<>();

  private final NumberPaths paths = new NumberPaths();
  // The JSON path of each integer in the message being parsed.
  private final List<String> pendingPaths = new ArrayList<>();
  private long chunkFirstIndex; // the number of messages in earlier chunks
  private long chunkEnd; // the byte offset in the journal at which the next chunk starts
  private int row = -1;

  /** Receives each client's broadcast that was delivered, possibly once in each pass. */
  public interface BroadcastListener {
    void arrived(String node, long value, long time);
  }

  /**
   * Reads the first chunk of a journal, and positions the cursor before the first message.
   *
   * @param nodes the names of the nodes; only messages between two different nodes are read
   * @param maxMessages the maximum number of messages to read
   */
  public MessageColumns(
      Path journal, Set<String> nodes, long maxMessages, BroadcastListener broadcasts)
      throws IOException {
    this(journal, nodes, maxMessages, broadcasts, DEFAULT_CAPACITY);
  }

  MessageColumns(
      Path journal,
      Set<String> nodes,
      long maxMessages,
      BroadcastListener broadcasts,
      long capacity)
      throws IOException {
    this.journal = journal;
    this.nodes = nodes;
    this.maxMessages = maxMessages;
    this.broadcasts = broadcasts;
    this.capacity = capacity;
    readChunk();
  }

  private void readChunk() throws IOException {
    Stream.of(ids, sent, arrived, msgIds, inReplyTos, bodyBegins, bodyEnds, numberEnds, numbers)
        .forEach(Column::clear);
    Stream.of(srcs, dests, types, lostBy, numberPaths).forEach(List::clear);
    chunkEnd = JournalReader.read(journal, chunkEnd, nodes, this);
  }

  boolean isFull() {
    return isAtLimit() || LONGS_PER_MESSAGE * (long) ids.size() + numbers.size() >= capacity;
  }

  private boolean isAtLimit() {
    return chunkFirstIndex + ids.size() == maxMessages;
  }

  /** Adds an integer from a message's body. Call this before adding the message itself. */
  void add(String path, long number) {
    pendingPaths.add(path);
    numbers.add(number);
  }

  void add(Transmission message, long msgId, long inReplyTo, long bodyBegin, long bodyEnd) {
    ids.add(message.id());
    srcs.add(message.src());
    dests.add(message.dest());
    types.add(message.type());
    sent.add(message.sent());
    arrived.add(message.arrived());
    lostBy.add(message.lostBy());
    msgIds.add(msgId);
    inReplyTos.add(inReplyTo);
    bodyBegins.add(bodyBegin);
    bodyEnds.add(bodyEnd);
    for (String name : pendingPaths) {
      NumberPath path = paths.of(message.type(), name);
      path.add(numbers.at(numberPaths.size()));
      numberPaths.add(path);
    }
    pendingPaths.clear();
    numberEnds.add(numbers.size());
  }

  /** Moves the cursor back to before the first message. */
  public void rewind() throws IOException {
    if (chunkFirstIndex > 0) {
      chunkFirstIndex = 0;
      chunkEnd = 0;
      readChunk();
    }
    row = -1;
  }

  /** Advances to the next message, and returns false if there is none. */
  public boolean next() throws IOException {
    row++;
    if (row == ids.size() && isFull() && !isAtLimit()) {
      chunkFirstIndex += row;
      row = 0;
      readChunk();
    }
    return row < ids.size();
  }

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

  /** Returns the current message's {@code msg_id}, or {@link #ABSENT}. */
  public long msgId() {
    return msgIds.at(row);
  }

  /** Returns the current message's {@code in_reply_to}, or {@link #ABSENT}. */
  public long inReplyTo() {
    return inReplyTos.at(row);
  }

  /** Whether the current message carries the given broadcast value. */
  public boolean carries(long value) {
    for (int i = firstNumber(); i < numberEnds.at(row); i++) {
      if (numbers.at(i) == value && numberPaths.get(i).hasValues()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the values in the current message's body, in order and including duplicates. */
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
   * {@linkplain NumberPath#reject Marks} a JSON path as not holding broadcast values if, in the
   * current message, an integer at that path fails the {@code canBeValue} test.
   *
   * @return whether any path was newly marked
   */
  public boolean rejectUnless(LongPredicate canBeValue) {
    boolean isNew = false;
    for (int i = firstNumber(); i < numberEnds.at(row); i++) {
      NumberPath path = numberPaths.get(i);
      isNew |= path.hasValues() && !canBeValue.test(numbers.at(i)) && path.reject();
    }
    return isNew;
  }

  private int firstNumber() {
    return row == 0 ? 0 : (int) numberEnds.at(row - 1);
  }

  /** Returns the JSON paths at which bodies contain integers, as one map per message type. */
  public Collection<Map<String, NumberPath>> paths() {
    return paths.all();
  }

  /** Returns the limit on the number of messages if reading reached it; otherwise empty. */
  public OptionalLong limit() {
    return isAtLimit() ? OptionalLong.of(maxMessages) : OptionalLong.empty();
  }

  public Path journal() {
    return journal;
  }

  /** Opens a reader for message bodies, which the caller must close. */
  public Bodies bodies() throws IOException {
    return new Bodies();
  }

  /** A forward-only reader for the message bodies in the journal file. Not thread-safe. */
  public final class Bodies implements AutoCloseable {
    private final InputStream in = new BufferedInputStream(Files.newInputStream(journal), 1 << 16);
    private long offset;

    private Bodies() throws IOException {}

    /** Reads the current message's body. The cursor must have advanced since the previous read. */
    public String read() throws IOException {
      in.skipNBytes(bodyBegins.at(row) - offset);
      offset = bodyEnds.at(row);
      byte[] body = in.readNBytes((int) (offset - bodyBegins.at(row)));
      return new String(body, StandardCharsets.UTF_8);
    }

    /** Reads the current message's body as {@link #read} does, and returns the parsed message. */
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
