package glomers.common.protocol;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A custom message body, held as a map of fields. The receiving node converts it to the program's
 * matching record class, if there is one. For use by runtimes only.
 *
 * @param fields the JSON fields, except the type and the message ids. Values are maps, lists,
 *     strings, booleans, longs or null. Any other number is kept as text in a wrapper object
 */
public record Unbound(String type, Map<String, Object> fields) implements Body {
  public Unbound {
    fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
  }

  /** Returns a "not supported" error, for when the program doesn't know this message type. */
  public Unreadable unknown() {
    // Quote any type that is not a plain name, because it could be empty or span several lines.
    String text = "no handler for " + (type.matches("\\w{1,60}") ? type : Fields.text(type));
    return new Unreadable(type, new Body.Error(ErrorCode.NOT_SUPPORTED, text));
  }
}
