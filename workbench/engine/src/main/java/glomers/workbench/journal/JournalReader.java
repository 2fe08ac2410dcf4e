package glomers.workbench.journal;

import glomers.workbench.journal.MessageColumns.Run;
import glomers.workbench.message.BodyNumbers;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.text.DeepJson;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
  private final Set<String> nodes;
  private final MessageColumns columns;
  private final BodyNumbers numbers;
  private final List<Run<String>> runs = new ArrayList<>(); // of the current body
  private final Column run = new Column(); // the numbers since the path last changed
  private String path = "";
  private String type = "";
  private long msgId;
  private long inReplyTo;
  private long value;
  private long bodyBegin;
  private long bodyEnd;

  private JournalReader(JsonParser parser, Set<String> nodes, MessageColumns columns) {
    this.parser = parser;
    this.nodes = nodes;
    this.columns = columns;
    numbers = new BodyNumbers(parser, nodes, this::number);
  }

  /**
   * Reads messages up to the columns' limit.
   *
   * @param nodes the names of the nodes; other messages are skipped
   */
  static void read(Path journal, Set<String> nodes, MessageColumns columns) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(journal), 1 << 16);
        JsonParser parser = JSON.createParser(ObjectReadContext.empty(), in)) {
      JournalReader reader = new JournalReader(parser, nodes, columns);
      while (!columns.isAtLimit() && parser.nextToken() == JsonToken.START_OBJECT) {
        reader.entry();
      }
    }
  }

  private void entry() throws IOException {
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
        case "src" -> src = parser.getString();
        case "dest" -> dest = parser.getString();
        case "sent" -> sent = parser.getLongValue();
        case "received", "lost" -> arrived = parser.getLongValue();
        case "by" -> lostBy = Optional.of(parser.getString());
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
      Transmission message = new Transmission(id, src, dest, type, sent, arrived, lostBy);
      columns.add(message, runs, msgId, inReplyTo, bodyBegin, bodyEnd);
    } else if (NodeNames.isClient(src)
        && type.equals("broadcast")
        && lostBy.isEmpty()
        && arrived != Transmission.NOT_YET) {
      columns.broadcasts.arrived(dest, value, arrived);
    }
  }

  private void number(String at, long number) {
    if (!at.equals(path)) {
      endRun();
    }
    path = at;
    run.add(number);
  }

  private void endRun() {
    if (run.size() > 0) {
      runs.add(new Run<>(path, run.toArray()));
      run.clear();
    }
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
    runs.clear();
    bodyBegin = parser.currentTokenLocation().getByteOffset();
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String field = parser.currentName();
      JsonToken token = parser.nextToken();
      switch (field) {
        case "type" -> type = token == JsonToken.VALUE_STRING ? parser.getString() : "";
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
    endRun();
    bodyEnd = parser.currentLocation().getByteOffset();
  }
}
