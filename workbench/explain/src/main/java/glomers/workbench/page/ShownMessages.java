package glomers.workbench.page;

import glomers.workbench.journal.Column;
import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.Transmission;
import glomers.workbench.values.Requests;
import glomers.workbench.values.TracedRun;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The messages between nodes that a page has room for, as columns of numbers. When it is full, only
 * messages with one of the chosen values and their replies are added, and in the end no more. Not
 * thread-safe.
 */
public final class ShownMessages {
  /** How many numbers the columns may have, without and with messages of the chosen values. */
  private static final long ROOM = 1_200_000;

  private static final long ROOM_FOR_CHOSEN = 1_500_000;

  /** How many numbers a message takes besides those of its body and its values. */
  private static final int NUMBERS_OF_A_MESSAGE = 8;

  /** About how many characters a number takes in the page. */
  private static final int CHARACTERS_OF_A_NUMBER = 4;

  private final TracedRun run;
  private final List<String> nodes;
  private final Set<Long> chosen;
  private final BodyTemplates templates = new BodyTemplates();
  private final List<String> causes = new ArrayList<>();
  private final Map<String, Column> columns = new LinkedHashMap<>(); // with a row for each message
  private final Column numbers = new Column();
  private final Column values = new Column();

  /** When the first message that did not fit was sent: of each chosen value, and of all. */
  private final Map<Long, Long> fullAtOfValue = new LinkedHashMap<>();

  private long fullAt = Column.NONE;

  /**
   * Selects messages of a run.
   *
   * @param chosen values whose messages are kept first
   * @param others whether there are other messages, too
   */
  public ShownMessages(TracedRun run, Set<Long> chosen, boolean others) throws IOException {
    this.run = run;
    nodes = run.nodes();
    this.chosen = chosen;
    Stream.of("id", "src", "dest", "sent", "took", "lostBy", "template", "valueCount", "request")
        .forEach(name -> columns.put(name, new Column()));
    MessageColumns messages = run.messages();
    Requests ofChosen = new Requests(messages, this::carriesChosen);
    Requests first = others ? new Requests(messages, it -> true) : ofChosen;
    messages.rewind();
    try (MessageColumns.Bodies bodies = messages.bodies()) {
      while (messages.next()) {
        Optional<Long> request = ofChosen.answeredBy(messages);
        boolean isChosen = request.isPresent() || carriesChosen(messages);
        if (size() > (isChosen ? ROOM_FOR_CHOSEN : ROOM)) {
          long sent = Math.max(0, RunData.micros(messages.message().sent()));
          chosen.stream()
              .filter(messages::carries)
              .forEach(value -> fullAtOfValue.merge(value, sent, Math::min));
          fullAt = fullAt == Column.NONE ? sent : Math.min(fullAt, sent);
        } else if (isChosen || others) {
          add(
              messages.message(),
              messages.values(),
              bodies.read(),
              request.or(() -> first.answeredBy(messages)));
        }
      }
    }
  }

  private boolean carriesChosen(MessageColumns messages) {
    return chosen.stream().anyMatch(messages::carries);
  }

  private void add(Transmission message, long[] carried, String body, Optional<Long> request) {
    columns.get("id").add(message.id());
    columns.get("src").add(nodes.indexOf(message.src()));
    columns.get("dest").add(nodes.indexOf(message.dest()));
    columns.get("sent").add(RunData.micros(message.sent()));
    boolean ended = message.arrived() != Transmission.NOT_YET;
    // As a difference, which has fewer digits.
    long took = RunData.micros(message.arrived()) - RunData.micros(message.sent());
    columns.get("took").add(ended ? took : Column.NONE);
    columns.get("lostBy").add(message.lostBy().map(this::cause).orElse((int) Column.NONE));
    columns.get("template").add(templates.split(body, numbers));
    columns.get("valueCount").add(carried.length);
    columns.get("request").add(message.id() - request.orElse(message.id()));
    LongStream.of(carried).forEach(values::add);
  }

  /** How many numbers the columns take. */
  private long size() {
    return (long) NUMBERS_OF_A_MESSAGE * columns.get("id").size()
        + numbers.size()
        + values.size()
        + templates.length() / CHARACTERS_OF_A_NUMBER;
  }

  private int cause(String name) {
    int index = causes.indexOf(name);
    if (index < 0) {
      causes.add(name);
      index = causes.size() - 1;
    }
    return index;
  }

  /**
   * The columns by name.
   *
   * @param total the number of messages between nodes in the run
   * @param isWhole whether all of them were read. Otherwise, the unread ones may carry any value
   */
  public Map<String, Object> toMap(long total, boolean isWhole) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("total", total);
    map.put("fullAt", fullAt);
    map.put(
        "kept",
        chosen.stream()
            .map(it -> List.of(it, fullAtOfValue.getOrDefault(it, Column.NONE)))
            .toList());
    map.put("unseen", isWhole && run.possession().hasUnseenArrivals());
    map.put(
        "whole",
        chosen.stream().filter(value -> isWhole && !fullAtOfValue.containsKey(value)).toList());
    map.put("templates", templates.all());
    map.put("causes", causes);
    columns.forEach((name, column) -> map.put(name, column.toArray()));
    map.put("numbers", numbers.toArray());
    map.put("values", values.toArray());
    return map;
  }
}
