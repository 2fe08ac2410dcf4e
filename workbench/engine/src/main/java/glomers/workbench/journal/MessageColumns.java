package glomers.workbench.journal;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * A cursor over the messages between nodes and the values that they carried, in the order in which
 * the messages were delivered or lost. The journal is parsed once, and stored as {@link
 * PackedNumbers}.
 *
 * <p>{@link #next} advances the cursor, and {@link #rewind} resets it. Methods such as {@link
 * #message} and {@link #values} refer to the current message. Not thread-safe.
 */
public final class MessageColumns {
  /** Stands for a field that a body lacks, or that is not an integer. */
  public static final long ABSENT = Long.MIN_VALUE;

  private final Path journal;
  private final long maxMessages;
  final BroadcastListener broadcasts;
  private final PackedNumbers rows;
  private final NumberPaths paths = new NumberPaths();
  private long size;
  private long unread;

  // The names, types, causes of loss and paths. A row refers to them by index.
  private final List<Object> shared = new ArrayList<>();
  private final Map<Object, Integer> indexes = new LinkedHashMap<>();

  // The current message.
  private Transmission message;
  private long msgId;
  private long inReplyTo;
  private long bodyBegin; // byte offsets in the journal
  private long bodyEnd;
  private final List<Run<NumberPath>> runs = new ArrayList<>();

  /**
   * Consecutive integers of a body that have the same path, such as the elements of a list.
   *
   * @param <P> the path's text while the body is parsed, and its {@link NumberPath} afterwards
   */
  @SuppressWarnings("ArrayRecordComponent") // runs are never compared
  record Run<P>(P path, long[] numbers) {}

  /** The time at which each node or client last sent a message to any destination. */
  public final Map<String, Long> lastSent = new TreeMap<>();

  /** Receives each client's broadcast that was delivered. */
  public interface BroadcastListener {
    void arrived(String node, long value, long time);
  }

  /**
   * Reads a journal, and positions the cursor before the first message.
   *
   * @param nodes the names of the nodes; only messages between two different nodes are read
   * @param maxMessages the maximum number of messages to read
   * @param room how many bytes of memory the rows may take. If they need more, they go to a
   *     temporary file beside the journal
   */
  public MessageColumns(
      Path journal, Set<String> nodes, long maxMessages, BroadcastListener broadcasts, int room)
      throws IOException {
    this.journal = journal;
    this.maxMessages = maxMessages;
    this.broadcasts = broadcasts;
    int bytes = (int) Math.min(room, Files.size(journal)); // the JSON is longer than the rows
    rows = new PackedNumbers(bytes, journal.toAbsolutePath().getParent());
    JournalReader.read(journal, nodes, this);
    rows.flush();
    rewind();
  }

  boolean isAtLimit() {
    return size == maxMessages;
  }

  /**
   * Appends a row, in the order in which {@link #next} reads it.
   *
   * @param body its {@code msg_id} and {@code in_reply_to}, and where it begins and ends
   */
  void add(Transmission it, List<Run<String>> runs, long... body) throws IOException {
    size++;
    rows.write(it.id(), indexOf(it.src()), indexOf(it.dest()), indexOf(it.type()));
    rows.write(it.sent(), it.arrived(), indexOf(it.lostBy().orElse(null)));
    rows.write(body);
    rows.write(runs.size());
    for (Run<String> run : runs) {
      NumberPath path = paths.of(it.type(), run.path);
      path.add(run.numbers);
      rows.write(indexOf(path));
      rows.writeList(run.numbers);
    }
  }

  private int indexOf(Object value) {
    if (indexes.putIfAbsent(value, shared.size()) == null) {
      shared.add(value);
    }
    return indexes.get(value);
  }

  /** Moves the cursor back to before the first message. */
  public void rewind() throws IOException {
    rows.rewind();
    unread = size;
  }

  /** Advances to the next message, and returns false if there is none. */
  public boolean next() throws IOException {
    if (unread == 0) {
      return false;
    }
    unread--;
    message =
        new Transmission(
            rows.read(),
            (String) nextShared(),
            (String) nextShared(),
            (String) nextShared(),
            rows.read(),
            rows.read(),
            Optional.ofNullable((String) nextShared()));
    msgId = rows.read();
    inReplyTo = rows.read();
    bodyBegin = rows.read();
    bodyEnd = rows.read();
    runs.clear();
    for (long left = rows.read(); left > 0; left--) {
      runs.add(new Run<>((NumberPath) nextShared(), rows.readList()));
    }
    return true;
  }

  private Object nextShared() throws IOException {
    return shared.get((int) rows.read());
  }

  public Transmission message() {
    return message;
  }

  /** Returns the current message's {@code msg_id}, or {@link #ABSENT}. */
  public long msgId() {
    return msgId;
  }

  /** Returns the current message's {@code in_reply_to}, or {@link #ABSENT}. */
  public long inReplyTo() {
    return inReplyTo;
  }

  /** Whether the current message carries the given broadcast value. */
  public boolean carries(long value) {
    for (Run<NumberPath> run : runs) {
      for (long number : run.numbers) {
        if (number == value && run.path.hasValues()) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the values in the current message's body, in order and including duplicates. */
  public long[] values() {
    int count = 0;
    for (Run<NumberPath> run : runs) {
      count += run.path.hasValues() ? run.numbers.length : 0;
    }
    LongBuffer values = LongBuffer.allocate(count);
    for (Run<NumberPath> run : runs) {
      values.put(run.numbers, 0, run.path.hasValues() ? run.numbers.length : 0);
    }
    return values.array();
  }

  /**
   * {@linkplain NumberPath#reject Marks} a JSON path as not holding broadcast values if, in the
   * current message, an integer at that path fails the {@code canBeValue} test.
   *
   * @return whether any path was newly marked
   */
  public boolean rejectUnless(LongPredicate canBeValue) {
    boolean isNew = false;
    for (Run<NumberPath> run : runs) {
      for (long number : run.numbers) {
        isNew |= run.path.hasValues() && !canBeValue.test(number) && run.path.reject();
      }
    }
    return isNew;
  }

  /** Returns the JSON paths at which bodies contain integers, as one map per message type. */
  public Collection<Map<String, NumberPath>> paths() {
    return paths.all();
  }

  /** Returns the limit on the number of messages if reading reached it; otherwise empty. */
  public OptionalLong limit() {
    return isAtLimit() ? OptionalLong.of(maxMessages) : OptionalLong.empty();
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
      in.skipNBytes(bodyBegin - offset);
      offset = bodyEnd;
      byte[] body = in.readNBytes((int) (bodyEnd - bodyBegin));
      return new String(body, StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
