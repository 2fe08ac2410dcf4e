package glomers.common.protocol;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The fields of a JSON object by name. Each getter returns a value of its type, or throws an
 * exception whose message names the field, what it must be, and what it is. {@code "7"} is not a
 * number, and {@code 7.0} is not a whole number.
 *
 * @param prefix what precedes the name of a field in an error, such as {@code body.}
 */
record Fields(String prefix, Map<String, Object> values) {
  static final String LONG = "a whole number from " + Long.MIN_VALUE + " to " + Long.MAX_VALUE;
  static final String INT = "a whole number from " + Integer.MIN_VALUE + " to " + Integer.MAX_VALUE;
  private static final int MAX_QUOTED = 160; // characters of a value in logs and errors

  String string(String name) throws MalformedMessageException {
    return get(name, String.class, "a string");
  }

  /** A string; empty if the field is missing. */
  String optionalString(String name) throws MalformedMessageException {
    return values.get(name) == null ? "" : string(name);
  }

  long number(String name) throws MalformedMessageException {
    return get(name, Long.class, LONG);
  }

  int smallNumber(String name) throws MalformedMessageException {
    long number = get(name, Long.class, INT);
    if (number != (int) number) {
      throw wrong(name, INT);
    }
    return (int) number;
  }

  /** A whole number; empty if the field is missing or null. */
  OptionalLong id(String name) throws MalformedMessageException {
    return values.get(name) == null
        ? OptionalLong.empty()
        : OptionalLong.of(get(name, Long.class, "a whole number"));
  }

  /** The object in a field. Its errors name the whole path, such as {@code body.code}. */
  @SuppressWarnings("unchecked") // ObjectReader creates no other maps
  Fields object(String name) throws MalformedMessageException {
    return new Fields(prefix + name + ".", get(name, Map.class, "an object"));
  }

  List<String> strings(String name) throws MalformedMessageException {
    return list(name, String.class, "a list of strings");
  }

  List<Long> numbers(String name) throws MalformedMessageException {
    return list(name, Long.class, "a list of whole numbers");
  }

  /** An object whose values are lists of strings. */
  @SuppressWarnings("unchecked") // each element is checked
  Map<String, List<String>> stringLists(String name) throws MalformedMessageException {
    String expected = "an object of lists";
    Map<?, ?> object = get(name, Map.class, expected);
    for (Object value : object.values()) {
      if (!(value instanceof List<?> list)) {
        throw wrong(name, expected);
      }
      for (Object element : list) {
        if (!(element instanceof String)) {
          throw wrong(name, expected);
        }
      }
    }
    return (Map<String, List<String>>) object;
  }

  /** A value as JSON, or its start. */
  static String text(Object value) {
    return start(JsonText.of(value));
  }

  static String start(String text) {
    return text.length() <= MAX_QUOTED ? text : text.substring(0, MAX_QUOTED) + "...";
  }

  private <T> T get(String name, Class<T> type, String expected) throws MalformedMessageException {
    Object value = values.get(name);
    if (!type.isInstance(value)) {
      throw wrong(name, expected);
    }
    return type.cast(value);
  }

  @SuppressWarnings("unchecked") // each element is checked
  private <T> List<T> list(String name, Class<T> type, String expected)
      throws MalformedMessageException {
    List<?> list = get(name, List.class, expected);
    for (Object element : list) {
      if (!type.isInstance(element)) {
        throw new MalformedMessageException(
            prefix + name + " must be " + expected + ", but holds " + text(element));
      }
    }
    return (List<T>) list;
  }

  private MalformedMessageException wrong(String name, String expected) {
    String found = values.containsKey(name) ? "but is " + text(values.get(name)) : "but is missing";
    return new MalformedMessageException(prefix + name + " must be " + expected + ", " + found);
  }
}
