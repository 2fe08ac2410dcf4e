package glomers.workbench.scenario.file;

import glomers.workbench.scenario.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The fields of one JSON object, read by name and format. Not thread-safe. */
final class ScenarioFields {
  /** How many characters of a wrong value an error quotes. */
  private static final int MAX_QUOTED = 60;

  private static final Pattern SPACES = Pattern.compile("\\h+");

  private final String file;
  private final String where; // the path in the file: "", or for example "operations[2]."
  private final JsonNode object;
  private final Set<String> known = new TreeSet<>();

  private ScenarioFields(String file, String where, JsonNode object) {
    this.file = file;
    this.where = where;
    this.object = object;
  }

  /** The fields of a whole file. */
  static ScenarioFields of(String file, JsonNode root) throws MalformedScenarioException {
    if (!root.isObject()) {
      throw new MalformedScenarioException(file + ": a scenario must be a JSON object");
    }
    return new ScenarioFields(file, "", root);
  }

  /** Whether a field is there. */
  boolean has(String name) {
    known.add(name);
    return object.has(name);
  }

  /** The value of a field; empty if it is not there. Stray and no-break spaces do no harm. */
  <T> Optional<T> value(String name, Format<T> format) throws MalformedScenarioException {
    return value(name, format, text -> SPACES.matcher(text).replaceAll(" ").strip());
  }

  /** The same, with another way to clean its strings. */
  <T> Optional<T> value(String name, Format<T> format, UnaryOperator<String> clean)
      throws MalformedScenarioException {
    if (!has(name)) {
      return Optional.empty();
    }
    Optional<T> value = format.read().apply(plain(object.get(name), clean));
    return Optional.of(value.orElseThrow(() -> bad(name, format.expected())));
  }

  /** The value of a field that must be there. */
  <T> T needed(String name, Format<T> format) throws MalformedScenarioException {
    return value(name, format).orElseThrow(() -> bad(name, format.expected()));
  }

  Optional<List<ScenarioFields>> objects(String name, String expected)
      throws MalformedScenarioException {
    if (!has(name)) {
      return Optional.empty();
    }
    List<ScenarioFields> objects = new ArrayList<>();
    for (JsonNode element : object.get(name)) {
      String place = where + name + "[" + objects.size() + "].";
      objects.add(new ScenarioFields(file, place, element));
    }
    if (!object.get(name).isArray() || !objects.stream().allMatch(it -> it.object.isObject())) {
      throw bad(name, expected);
    }
    return Optional.of(objects);
  }

  /** Refuses any field that was not read: it is probably a typing error. */
  void checkNoOthers() throws MalformedScenarioException {
    for (String name : object.propertyNames()) {
      if (!known.contains(name)) {
        throw new MalformedScenarioException(
            "%s: unknown field \"%s%s\"; expected one of %s".formatted(file, where, name, known));
      }
    }
  }

  /** The error for a field that is wrong or missing. */
  MalformedScenarioException bad(String name, String expected) {
    String text = object.has(name) ? object.get(name).toString() : "missing";
    String quoted = text.length() <= MAX_QUOTED ? text : text.substring(0, MAX_QUOTED) + "...";
    return new MalformedScenarioException(
        "%s: \"%s%s\" is %s; expected %s".formatted(file, where, name, quoted, expected));
  }

  /** The error for fields that contradict each other. */
  MalformedScenarioException wrong(String problem) {
    String place = where.isEmpty() ? "" : where.substring(0, where.length() - 1) + ": ";
    return new MalformedScenarioException(file + ": " + place + problem);
  }

  /** A value as a {@link Format} reads it. */
  private static Object plain(JsonNode value, UnaryOperator<String> clean) {
    if (value.isArray()) {
      return value.valueStream().map(element -> plain(element, clean)).toList();
    }
    if (value.isNumber()) {
      // 7.0 is a whole number, too. From 2^53 on, such a number may have been rounded.
      boolean isLong =
          value.canConvertToLong()
              && (value.isIntegralNumber() || Math.abs(value.doubleValue()) < 0x1p53);
      return isLong ? (Object) value.longValue() : (Object) value.doubleValue();
    }
    return value.isString()
        ? clean.apply(value.stringValue())
        : value.isBoolean() ? (Object) value.booleanValue() : value;
  }
}
