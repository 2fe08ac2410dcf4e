package glomers.common.protocol;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.ByteArrayBuilder;

/** Writes the values that {@link ObjectReader} reads. */
final class JsonText {
  private static final JsonFactory JSON = new JsonFactory();

  private JsonText() {}

  /** A value that is kept as it was written, such as a number that is not a {@code long}. */
  record Raw(String text) {}

  /** A value as JSON. */
  static String of(Object value) {
    ByteArrayBuilder text = new ByteArrayBuilder();
    try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
      write(value, json);
    }
    return new String(text.toByteArray(), StandardCharsets.UTF_8);
  }

  private static void write(Object value, JsonGenerator json) {
    if (value instanceof Map<?, ?> object) {
      json.writeStartObject();
      object.forEach((name, field) -> write(field, json.writeName((String) name)));
      json.writeEndObject();
    } else if (value instanceof List<?> array) {
      json.writeStartArray();
      array.forEach(element -> write(element, json));
      json.writeEndArray();
    } else if (value instanceof String string) {
      json.writeString(string);
    } else { // Java prints a long, a boolean and null as JSON does
      json.writeRawValue(value instanceof Raw raw ? raw.text : String.valueOf(value));
    }
  }
}
