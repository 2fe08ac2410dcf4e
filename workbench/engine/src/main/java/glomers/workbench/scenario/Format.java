package glomers.workbench.scenario;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Defines how a value is parsed and printed, both as a command-line argument and as a field of a
 * scenario file. A field is a String, a Boolean, a Long, a Double, or a List of these. Immutable.
 *
 * @param label the value's placeholder in the help text; empty for a flag that takes no value
 * @param takes a description of the valid arguments, for error messages
 * @param choices the candidates for shell completion
 * @param kind the kind of value
 * @param parse parses an argument, returning empty if it is invalid
 * @param expected a description of the valid field values, for error messages
 * @param read converts a field to a value, returning empty if it is invalid
 */
public record Format<T>(
    String label,
    String takes,
    List<String> choices,
    Kind kind,
    Function<String, Optional<T>> parse,
    Function<T, String> print,
    String expected,
    Function<Object, Optional<T>> read,
    Function<T, Object> write) {
  /** Matches a decimal number, but not forms such as 20d, 0x1p3 and NaN, which Java also parses. */
  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?");

  private static final Pattern TIME = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,9})?) ?(ms|s)");

  private static final Pattern WHOLE = Pattern.compile("[+-]?\\d+");

  public static final Format<Boolean> FLAG =
      of("", "nothing", argument -> Optional.of(true), value -> "")
          .inFiles("true or false", field -> as(Boolean.class, field), value -> value);

  /** A duration stored in nanoseconds and given in seconds on the command line. */
  public static final Format<Long> SECONDS =
      time(
          "SECONDS",
          "a number of seconds, such as 20 or 0.5",
          argument -> decimal(argument).map(Scenario::seconds),
          9);

  /** A duration stored in nanoseconds and given in whole milliseconds on the command line. */
  public static final Format<Long> MILLIS =
      time(
              "MILLIS",
              "a whole number of milliseconds, such as 100",
              argument -> whole(argument).map(Scenario::millis),
              6)
          .asWholeNumber();

  /** The kinds of value that the command line treats differently. */
  public enum Kind {
    /** A list, whose flag may be repeated. */
    LIST,
    /** A whole number, so digits are invalid only if they are out of range. */
    WHOLE_NUMBER,
    OTHER
  }

  /** Returns a format that uses the same string on the command line and in scenario files. */
  static <T> Format<T> of(
      String label, String takes, Function<String, Optional<T>> parse, Function<T, String> print) {
    Function<Object, Optional<T>> read = field -> as(String.class, field).flatMap(parse);
    return new Format<>(
        label, takes, List.of(), Kind.OTHER, parse, print, takes, read, print::apply);
  }

  /** Returns a copy of this format with a different representation in scenario files. */
  Format<T> inFiles(
      String expects, Function<Object, Optional<T>> reading, Function<T, Object> writing) {
    return new Format<>(label, takes, choices, kind, parse, print, expects, reading, writing);
  }

  Format<T> asWholeNumber() {
    return new Format<>(
        label, takes, choices, Kind.WHOLE_NUMBER, parse, print, expected, read, write);
  }

  /** Returns a copy of this format with the given candidates for shell completion. */
  Format<T> withChoices(List<String> candidates) {
    return new Format<>(label, takes, candidates, kind, parse, print, expected, read, write);
  }

  /**
   * Returns a copy of this format that accepts a value from a scenario file only if it satisfies
   * {@code allowed}. Command-line parsing is unaffected.
   */
  public Format<T> onlyIf(Predicate<T> allowed) {
    return inFiles(expected, field -> read.apply(field).filter(allowed), write);
  }

  /** Returns a format that accepts any string. */
  public static Format<String> text(String expected) {
    return of("TEXT", expected, Optional::of, text -> text);
  }

  /**
   * Returns a format for integers from {@code min} to {@code max} inclusive. The bounds apply only
   * to scenario files; command-line values are left for the scenario to validate.
   */
  public static Format<Long> whole(long min, long max) {
    String range = max == Long.MAX_VALUE ? " (" + min + " or more)" : " from " + min + " to " + max;
    return of("N", "a whole number, such as 5", Format::whole, String::valueOf)
        .asWholeNumber()
        .inFiles(
            "a whole number" + (min == Long.MIN_VALUE ? "" : range),
            field -> as(Long.class, field),
            number -> number)
        .onlyIf(number -> number >= min && number <= max);
  }

  /**
   * Returns a format for one of {@code values}. An argument must match a value's {@code toString}
   * form, ignoring case.
   */
  public static <T> Format<T> oneOf(String label, List<T> values) {
    List<String> names = values.stream().map(Object::toString).toList();
    return of(
            label,
            "one of " + names,
            argument ->
                values.stream().filter(it -> argument.equalsIgnoreCase(it + "")).findFirst(),
            Object::toString)
        .withChoices(names);
  }

  /** Returns a format for a list of strings. */
  public static Format<List<String>> texts(String expected) {
    return several("NAMES", "names separated by commas, such as n1,n2", expected, text(""));
  }

  /**
   * Returns a format for a list, which is comma-separated on the command line. If the elements have
   * a fixed set of choices, the argument "none" denotes the empty list.
   */
  static <T> Format<List<T>> several(
      String label, String takes, String expected, Format<T> element) {
    List<String> none = element.choices.isEmpty() ? List.of() : List.of("none");
    return new Format<>(
        label,
        takes,
        Stream.concat(none.stream(), element.choices.stream()).toList(),
        Kind.LIST,
        argument ->
            list(
                none.contains(argument) ? List.of() : List.of(argument.strip().split(" *, *", -1)),
                element.read),
        values ->
            values.isEmpty()
                ? "none"
                : values.stream().map(element.print).collect(Collectors.joining(",")),
        expected,
        field -> field instanceof List<?> fields ? list(fields, element.read) : Optional.empty(),
        values -> values.stream().map(element.write).toList());
  }

  /** Formats a number without trailing zeros or an exponent. */
  public static String plain(double number) {
    return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
  }

  static <T> Optional<T> as(Class<T> type, Object field) {
    return type.isInstance(field) ? Optional.of(type.cast(field)) : Optional.empty();
  }

  static Optional<Double> number(Object field) {
    return as(Number.class, field).map(Number::doubleValue);
  }

  static Optional<Double> decimal(String argument) {
    return DECIMAL.matcher(argument).matches()
        ? Optional.of(Double.valueOf(argument))
        : Optional.empty();
  }

  private static Optional<Long> whole(String argument) {
    return Optional.of(argument)
        .filter(WHOLE.asMatchPredicate())
        .map(BigInteger::new)
        .filter(number -> number.bitLength() < Long.SIZE)
        .map(BigInteger::longValue);
  }

  private static Format<Long> time(
      String label, String takes, Function<String, Optional<Long>> parse, int digits) {
    return of(label, takes, parse, nanos -> plain(nanos / Math.pow(10, digits)))
        .inFiles(
            "a time such as \"0.5 s\" or \"20 ms\"",
            field -> as(String.class, field).flatMap(Format::nanos),
            Format::time);
  }

  private static Optional<Long> nanos(String text) {
    Matcher time = TIME.matcher(text);
    return Optional.of(time)
        .filter(Matcher::matches)
        .map(it -> new BigDecimal(it.group(1)).movePointRight(it.group(2).equals("s") ? 9 : 6))
        .filter(nanos -> nanos.stripTrailingZeros().scale() <= 0)
        .map(BigDecimal::longValueExact);
  }

  /** Formats a duration in seconds if it is a multiple of 100 ms, and otherwise in milliseconds. */
  private static String time(long nanos) {
    boolean seconds = nanos % 100_000_000 == 0;
    BigDecimal number = BigDecimal.valueOf(nanos, seconds ? 9 : 6);
    return number.stripTrailingZeros().toPlainString() + (seconds ? " s" : " ms");
  }

  private static <T> Optional<List<T>> list(List<?> fields, Function<Object, Optional<T>> element) {
    List<T> list = new ArrayList<>();
    fields.forEach(field -> element.apply(field).ifPresent(list::add));
    return list.size() == fields.size() ? Optional.of(list) : Optional.empty();
  }
}
