package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Phrases;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.scenario.NodeNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * An excerpt of a run's messages, as lines for people. It can stop the run at a message of some
 * type. Confined to the event-loop thread.
 */
final class Transcript implements Journal {
  private static final int MOST_FIRST = 7;
  private static final int MOST_LAST = 5;
  private static final int MOST_CHARS = 160;

  /** How many messages with a value are shown from clients, and how many from nodes. */
  private static final int MAX_CARRIERS = 3;

  /** How much of a run is searched for a value. Each message counts as at least 100 bytes. */
  private static final long MAX_SEARCHED_BYTES = 2 << 20;

  /** A shorter line of a log may be part of an error's text by chance. */
  private static final int MIN_ERROR_CHARS = 12;

  private final Map<Integer, Entry> ends = new TreeMap<>(); // the first and the last, by position
  private final Map<List<Object>, Exchange> exchanges = new LinkedHashMap<>(); // by client and id
  private final List<Entry> searched = new ArrayList<>(); // the first messages, by position
  private final List<LogLine> log = new ArrayList<>();
  private final Optional<String> last;
  private final EventLoop loop;
  private long began = -1; // when the operations began
  private int count;
  private long bytes;

  /**
   * Creates a transcript of the operations, or of a conversation from its first message on.
   *
   * @param last the type of the message that ends such a conversation, and with it the run
   */
  Transcript(EventLoop loop, Optional<String> last) {
    this.loop = loop;
    this.last = last;
  }

  /**
   * A message as it is shown.
   *
   * @param position how many messages came before it
   * @param body the beginning of its body
   */
  record Item(int position, long id, String body, String line) {}

  private record LogLine(String node, long time, String text) {}

  @Override
  public void logged(String node, long time, String line) {
    if (line.strip().length() >= MIN_ERROR_CHARS) {
      log.add(new LogLine(node, time, line.strip()));
    }
  }

  @Override
  public void begin(long now) {
    began = now;
  }

  @Override
  public void add(Entry entry) {
    Packet packet = entry.packet();
    // The operations begin while the last topology_ok is being delivered.
    boolean isOperation = began >= 0 && !(count == 0 && packet.type().equals("topology_ok"));
    if (last.isPresent() && packet.type().equals(last.get())) {
      loop.stop();
    } else if (last.isPresent() || isOperation) {
      ends.put(count, entry);
      if (count - MOST_LAST >= MOST_FIRST) {
        ends.remove(count - MOST_LAST);
      }
      bytes += Math.max(100, packet.heldBytes());
      if (bytes < MAX_SEARCHED_BYTES) {
        searched.add(entry);
      }
      boolean isRequest = NodeNames.isClient(packet.src());
      if (isRequest || NodeNames.isClient(packet.dest())) {
        String client = isRequest ? packet.src() : packet.dest();
        List<Object> key = List.of(client, isRequest ? packet.msgId() : packet.inReplyTo());
        exchanges
            .computeIfAbsent(key, any -> new Exchange(entry, isRequest))
            .add(entry, item(count, entry));
      }
      count++;
    }
  }

  /** Returns the first and the last messages, and those that a finding is about. */
  List<String> lines(Finding finding) {
    Map<Integer, Item> shown = new TreeMap<>();
    ends.forEach((position, entry) -> shown.put(position, item(position, entry)));
    Exchange.of(finding, exchanges.values(), began)
        .flatMap(it -> it.items.stream().limit(MOST_LAST))
        .forEach(item -> shown.put(item.position, item));
    if (finding.subject() instanceof Finding.Reads reads && reads.repeated().isPresent()) {
      addCarriers(reads.repeated().getAsLong(), finding.node().orElse(""), shown);
    }
    if (finding.is(FindingKind.EXCEPTION)) {
      finding.node().ifPresent(node -> showBeforeError(node, finding, shown));
    }
    Set<Long> ids = new HashSet<>();
    List<String> lines = new ArrayList<>();
    int next = 0;
    for (Item item : shown.values()) {
      if (item.position > next) {
        lines.add("… " + Phrases.count(item.position - next, "message") + " omitted …");
      }
      lines.add(item.line + (ids.add(item.id) ? "" : "  (duplicated by the network)"));
      next = item.position + 1;
    }
    return lines;
  }

  /**
   * Replaces the end of the run with the last messages that a node got before it logged an error.
   */
  private void showBeforeError(String node, Finding error, Map<Integer, Item> shown) {
    log.stream()
        .filter(it -> it.node.equals(node) && error.message().contains(it.text))
        .findFirst()
        .ifPresent(line -> {
          shown.keySet().removeIf(position -> position >= MOST_FIRST);
          List<Integer> got =
              IntStream.range(0, searched.size())
                  .filter(i ->
                      searched.get(i).packet().dest().equals(node)
                          && searched.get(i).lostBy().isEmpty()
                          && searched.get(i).arrived() <= line.time)
                  .boxed()
                  .toList();
          got.reversed().stream()
              .limit(MOST_LAST)
              .forEach(i -> shown.put(i, item(i, searched.get(i))));
        });
  }

  /** Adds the first messages that brought a value to a node, both from clients and from nodes. */
  private void addCarriers(long value, String node, Map<Integer, Item> shown) {
    Pattern number = Pattern.compile("(?<![\\w.-])" + value + "(?![\\w.])");
    Map<Boolean, Integer> counts = new TreeMap<>();
    for (int i = 0; i < searched.size(); i++) {
      Packet packet = searched.get(i).packet();
      if (packet.dest().equals(node)
          && searched.get(i).lostBy().isEmpty()
          && number.matcher(packet.payload().toString()).find()
          && counts.merge(NodeNames.isClient(packet.src()), 1, Integer::sum) <= MAX_CARRIERS) {
        shown.put(i, item(i, searched.get(i)));
      }
    }
  }

  private static Item item(int position, Entry entry) {
    Packet packet = entry.packet();
    String whole = packet.bodyText();
    String body = whole.substring(0, Math.min(whole.length(), MOST_CHARS));
    String shown = body.equals(whole) ? body : body + "…";
    String lost = entry.lostBy().map(fault -> "  (" + fault + ")").orElse("");
    String line = packet.src() + " -> " + packet.dest() + "  " + shown + lost;
    return new Item(position, entry.id(), body, line);
  }
}
