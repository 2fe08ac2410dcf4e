package glomers.common.protocol;

/**
 * A custom message body, held as JSON. The receiving node binds it to the program's matching record
 * class, if there is one. For use by runtimes only.
 *
 * @param fields a JSON object with the body's fields, except the type and the message ids
 */
public record Unbound(String type, String fields) implements Body {
  /** Returns a "not supported" error, for when the program doesn't know this message type. */
  public Unreadable unknown() {
    // Quote any type that is not a plain name, because it could be empty or span several lines.
    String text = "no handler for " + (type.matches("\\w{1,60}") ? type : Fields.text(type));
    return new Unreadable(type, new Body.Error(ErrorCode.NOT_SUPPORTED, text));
  }
}
