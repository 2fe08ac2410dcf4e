package glomers.fuzz;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Makes inputs: valid texts, and mutations of them. A text is JSON or EDN; it is mutated by tokens,
 * so that many mutations are still well-formed. Not thread-safe.
 */
final class Generator {
  private static final Pattern TOKEN =
      Pattern.compile("\"(?:\\\\.|[^\"\\\\])*+\"|[\\w.:+-]+|\\s+|.", Pattern.DOTALL);
  private static final int MAX_MUTATIONS = 3;
  private static final int MAX_RANGE = 12; // tokens
  private static final int TOO_DEEP = 600; // levels; Jackson reads 500

  /** Values that are valid somewhere, or nearly. */
  private static final List<String> VALUES =
      List.of(
          "null",
          "true",
          "[]",
          "{}",
          "[[1,\"2\"],null,{\"a\":3.50}]",
          "0",
          "-0",
          "-1",
          "007",
          "1.0",
          "1e3",
          "1e400",
          "1e-999999999",
          "1e999999999",
          "2147483648",
          "9223372036854775807",
          "-9223372036854775808",
          "9223372036854775808",
          "1".repeat(1001), // Jackson's limit is 1000 digits
          "1".repeat(10_001),
          "NaN",
          "\"\"",
          "\"7\"",
          "\"n0\"",
          "\"c1\"",
          "\"nemesis\"",
          "\"\\ud800\"",
          "\"\\udc00\\ud800\"",
          "\"\\u0000\\n\\\"\\\\\"",
          "\"\u2028\u202e\u0085\u00e9\uFEFF\"",
          "\"\ud83d\ude00\"",
          "\"" + "x".repeat(99) + "\ud83d\ude00\"",
          "\"" + "\ud83d\ude00".repeat(90) + "\"",
          "\"x" + "\ud83d\ude00".repeat(90) + "\"",
          "\"\\x\"",
          "\"a\tb\"");

  private static final List<String> SNIPPETS =
      List.of(
          "\n", "\r\n", "\r", "\t", " ", "\f", "\u00a0", "\u2028", "\0", "\uFEFF", "\"", "'", "\\",
          ",", ":", "{", "}", "[", "]", "(", ")", "#", ";", "#{", "#a ", "0x1f", "\\ud800",
          "\ud800", "/", "//", "_", "~", "M", "N", "1/2");

  private final Decisions decisions;
  private final List<String> made = new ArrayList<>();

  Generator(Decisions decisions) {
    this.decisions = decisions;
  }

  int below(int bound) {
    return decisions.below(bound);
  }

  <T> T oneOf(List<T> values) {
    return values.get(below(values.size()));
  }

  /** Whether something happens that has one chance in so many. */
  boolean once(int in) {
    return below(in) == in - 1;
  }

  /** A value as JSON, of any type. */
  String value() {
    return oneOf(VALUES);
  }

  /** Splits valid texts into tokens. */
  static List<List<String>> tokens(String... valid) {
    return Arrays.stream(valid)
        .map(text -> TOKEN.matcher(text).results().map(MatchResult::group).toList())
        .toList();
  }

  /** One of the texts, or a mutation of it. */
  String text(List<List<String>> valid) {
    List<String> tokens = new ArrayList<>(oneOf(valid));
    for (int i = below(MAX_MUTATIONS + 1); i > 0 && !tokens.isEmpty(); i--) {
      mutate(tokens);
    }
    return shown(String.join("", tokens));
  }

  /** A text of {@link #text}, in UTF-8 or nearly. */
  byte[] bytes(List<List<String>> valid) {
    String text = text(valid);
    byte[] bytes = text.getBytes(once(40) ? UTF_16LE : UTF_8);
    if (once(10) && bytes.length > 0) {
      int at = below(bytes.length);
      int odd = oneOf(List.of(0x00, 0x0a, 0x80, 0xc0, 0xc3, 0xe2, 0xed, 0xf0, 0xf5, 0xff));
      bytes[at] = (byte) odd;
      shown("with byte %s as %02x".formatted(at, odd));
    }
    return bytes;
  }

  private void mutate(List<String> tokens) {
    int at = below(tokens.size());
    int end = Math.min(tokens.size(), at + 1 + below(MAX_RANGE));
    List<String> range = tokens.subList(at, end);
    switch (below(10)) {
      case 0 -> tokens.set(at, value());
      case 1 -> tokens.set(at, tokens.get(below(tokens.size())));
      case 2 -> range.clear();
      case 3 -> tokens.addAll(at, List.copyOf(range));
      case 4 -> Collections.swap(tokens, at, below(tokens.size()));
      case 5 -> tokens.subList(at, tokens.size()).clear();
      case 6 -> tokens.add(at, oneOf(SNIPPETS));
      case 7 -> tokens.set(at, split(tokens.get(at)));
      case 8 -> nest(tokens, at);
      default -> tokens.replaceAll(token -> token.isBlank() ? token.replace('\n', '\r') : token);
    }
  }

  /** Puts a snippet into a token. */
  private String split(String token) {
    int at = below(token.length() + 1);
    return token.substring(0, at) + oneOf(SNIPPETS) + token.substring(at);
  }

  private void nest(List<String> tokens, int at) {
    int levels = once(4) ? TOO_DEEP : 1;
    boolean array = once(2);
    tokens.add(at + 1, (array ? "]" : "}").repeat(levels));
    tokens.add(at, (array ? "[" : "{\"a\":").repeat(levels));
  }

  /** Remembers what was made, for the message of a failure. */
  String shown(String input) {
    made.add(input);
    return input;
  }

  /** Everything that was made, each input on a line, as a Java string would have it. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (String input : made) {
      input
          .chars()
          .forEach(c -> text.append(c >= ' ' && c < 127 ? "" + (char) c : "\\u%04x".formatted(c)));
      text.append('\n');
    }
    return text.toString();
  }
}
