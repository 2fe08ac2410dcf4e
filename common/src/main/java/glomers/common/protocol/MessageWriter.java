package glomers.common.protocol;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.ByteArrayBuilder;

/**
 * Writes messages as JSON with one generator, because creating a generator costs about as much as
 * writing a message. Not thread-safe.
 */
final class MessageWriter {
  private final JsonFactory factory;
  private final ByteArrayBuilder bytes = new ByteArrayBuilder();
  private JsonGenerator json;

  MessageWriter(JsonFactory factory) {
    this.factory = factory;
    this.json = newGenerator();
  }

  /** Writes a message in UTF-8, without a newline. */
  byte[] write(Message message) {
    json.writeStartObject();
    json.writeStringProperty("src", message.src());
    json.writeStringProperty("dest", message.dest());
    json.writeName("body");
    body(message);
    json.writeEndObject();
    return written();
  }

  /** Writes only the body of a message, including its ids. */
  byte[] writeBody(Message message) {
    body(message);
    return written();
  }

  private void body(Message message) {
    try {
      json.writeStartObject();
      json.writeStringProperty("type", BodyFormat.type(message.body()));
      if (message.inReplyTo().isPresent()) {
        json.writeNumberProperty("in_reply_to", message.inReplyTo().getAsLong());
      }
      if (message.body() instanceof Body.Predefined predefined) {
        BodyFormat.write(predefined, json);
      } else {
        appendFields(RecordMapper.write(message.body()));
      }
      if (message.msgId().isPresent()) { // last, as in Maelstrom's requests
        json.writeNumberProperty("msg_id", message.msgId().getAsLong());
      }
      json.writeEndObject();
    } catch (RuntimeException | Error e) {
      json = newGenerator(); // the old one holds half a message
      bytes.reset();
      throw e;
    }
  }

  /** Appends the fields of a JSON object to the body being written. Other JSON has no fields. */
  private void appendFields(byte[] object) {
    if (object[0] == '{' && object[1] != '}') {
      json.writeRaw(',').flush();
      bytes.write(object, 1, object.length - 2);
    }
  }

  private byte[] written() {
    json.flush();
    byte[] written = bytes.toByteArray();
    bytes.reset();
    return written;
  }

  private JsonGenerator newGenerator() {
    return factory.createGenerator(ObjectWriteContext.empty(), bytes);
  }
}
