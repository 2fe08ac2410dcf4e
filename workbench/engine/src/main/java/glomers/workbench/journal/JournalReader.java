package glomers.workbench.journal;

import glomers.workbench.message.BodyNumbers;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.text.DeepJson;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Reads the messages between nodes from a journal into columns. Not thread-safe. */
final class JournalReader {
  private static final JsonFactory JSON = DeepJson.ofRecords().build();

  private final JsonParser parser;
  private final long begin;
  private final Set<String> nodes;
  private final MessageColumns columns;
  private final BodyNumbers numbers;
  private final Map<String, String> texts = new LinkedHashMap<>(); // each is in memory once
  private String type = "";
  private long msgId;
  private long inReplyTo;
  private long value;
  private long bodyBegin;
  private long bodyEnd;

  private JournalReader(JsonParser parser, long begin, Set<String> nodes, MessageColumns columns) {
    this.parser = parser;
    this.begin = begin;
    this.nodes = nodes;
    this.columns = columns;
    numbers = new BodyNumbers(parser, nodes, columns::add);
  }

  /**
   * Reads messages until the columns are full.
   *
   * @param begin where in the journal to begin, in bytes
   * @param nodes the names of the nodes; other messages are skipped
   * @return where in the journal it stopped
   */
  static long read(Path journal, long begin, Set<String> nodes, MessageColumns columns)
      throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(journal), 1 << 16)) {
      in.skipNBytes(begin);
      try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), in)) {
        JournalReader reader = new JournalReader(parser, begin, nodes, columns);
        while (!columns.isFull() && parser.nextToken() == JsonToken.START_OBJECT) {
          reader.entry();
        }
        return begin + parser.currentLocation().getByteOffset();
      }
    }
  }

  private void entry() {
    String src = "";
    String dest = "";
    long id = 0;
    long sent = 0;
    long arrived = Transmission.NOT_YET;
    Optional<String> lostBy = Optional.empty();
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String field = parser.currentName();
      parser.nextToken();
      switch (field) {
        case "id" -> id = parser.getLongValue();
        case "src" -> src = text();
        case "dest" -> dest = text();
        case "sent" -> sent = parser.getLongValue();
        case "received", "lost" -> arrived = parser.getLongValue();
        case "by" -> lostBy = Optional.of(text());
        case "body" -> {
          if (isBetweenNodes(src, dest) || NodeNames.isClient(src)) {
            body(isBetweenNodes(src, dest));
          } else {
            parser.skipChildren();
          }
        }
        default -> parser.skipChildren();
      }
    }
    columns.lastSent.merge(src, sent, Math::max);
    if (isBetweenNodes(src, dest)) {
      columns.add(
          new Transmission(id, src, dest, type, sent, arrived, lostBy),
          msgId,
          inReplyTo,
          bodyBegin,
          bodyEnd);
    } else if (NodeNames.isClient(src)
        && type.equals("broadcast")
        && lostBy.isEmpty()
        && arrived != Transmission.NOT_YET) {
      columns.broadcasts.arrived(dest, value, arrived);
    }
  }

  private String text() {
    return texts.computeIfAbsent(parser.getString(), text -> text);
  }

  private boolean isBetweenNodes(String src, String dest) {
    return nodes.contains(src) && nodes.contains(dest) && !src.equals(dest);
  }

  private long integer(JsonToken token) {
    return token == JsonToken.VALUE_NUMBER_INT
            && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER
        ? parser.getLongValue()
        : MessageColumns.ABSENT;
  }

  private void body(boolean keepsNumbers) {
    type = "";
    msgId = MessageColumns.ABSENT;
    inReplyTo = MessageColumns.ABSENT;
    bodyBegin = begin + parser.currentTokenLocation().getByteOffset();
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String field = parser.currentName();
      JsonToken token = parser.nextToken();
      switch (field) {
        case "type" -> type = token == JsonToken.VALUE_STRING ? text() : "";
        case "msg_id" -> msgId = integer(token);
        case "in_reply_to" -> inReplyTo = integer(token);
        case "message" -> value = integer(token);
        default -> {}
      }
      if (keepsNumbers && !field.equals("type")) {
        numbers.read(field, token);
      } else {
        parser.skipChildren();
      }
    }
    bodyEnd = begin + parser.currentLocation().getByteOffset();
  }
}
