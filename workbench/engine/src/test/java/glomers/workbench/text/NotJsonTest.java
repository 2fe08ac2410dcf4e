package glomers.workbench.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NotJsonTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          ~~                                         | not a JSON object: it is empty
          hello                                      | not a JSON object: it begins with 'hello'
          2024-01-01 12:00:00 INFO started           | not a JSON object: it begins with '2'
          NaN                                        | not a JSON object: it begins with 'NaN'
          5                                          | not a JSON object: it begins with '5'
          null                                       | not a JSON object: it begins with 'null'
          ['src','dest','body']                      | not a JSON object: it begins with '['
          'text'                                     | not a JSON object: it begins with '"'
          {                                          | not JSON: the object is never closed; a message must be on one line
          {'src':'c0'                                | not JSON: the object is never closed
          {'src':'c0',                               | not JSON: the object is never closed
          {'src':'c                                  | not JSON: the object is never closed
          {'src':'c0','body':{'type':'read'}         | not JSON: the object is never closed
          {'src':'c0',}                              | not JSON: trailing comma before '}' at column 13
          {'src':'c0','body':{'a':[1, ]}}            | not JSON: trailing comma before ']' at column 29
          {} {}                                      | not JSON: extra '{' after the object, at column 4
          {}}                                        | not JSON: extra '}' after the object, at column 3
          {'body':{'message':NaN}}                   | not JSON: expected a finite number, got NaN
          {'body':{'message':-Infinity}}             | not JSON: expected a finite number, got Infinity
          {'body':{'message':None}}                  | not JSON: expected null, got Python's None
          {'body':{'message':True}}                  | not JSON: expected true, got Python's True
          {`src`:`c0`}                               | not JSON: expected double quotes, got a single quote
          {src:'c0'}                                 | not JSON: unexpected 'src' at column 2
          {'src' 'c0'}                               | not JSON: unexpected '"' at column 8
          {'src':'c0' 'dest':'n0'}                   | not JSON: unexpected '"' at column 13
          {'src':'a	b'}                             | not JSON: unexpected byte 09 at column 10
          {'body':{'message':01}}                    | not JSON: unexpected
          {'body':{'message':[1}}                    | not JSON: unexpected '}' at column 22
          """)
  void the_first_mistake_of_a_line_is_named(String line, String problem) {
    assertProblem(line.replace('\'', '"').replace('`', '\''), problem);
  }

  @Test
  void a_text_in_utf_16_or_with_a_byte_order_mark_is_named_so() {
    assertProblem("\0{\0}", "not a JSON object: it begins with byte 00");
    assertProblem(
        new String("\ufeff{}".getBytes(UTF_8), ISO_8859_1),
        "not JSON: it begins with a byte order mark");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[", "{\"a\":"})
  void a_text_beyond_the_limits_of_the_parser_is_named_so(String level) {
    assertProblem(
        "{\"a\":" + level.repeat(100_000),
        "not readable as JSON: it is nested more than 1000 levels deep");
    assertProblem(
        "{\"a\":" + "1".repeat(1_000_000) + "}",
        "not readable as JSON: a key, string or number in it is too long");
  }

  /** Each character of the line stands for one byte. */
  private static void assertProblem(String line, String problem) {
    assertThat(NotJson.inLine(line.getBytes(ISO_8859_1)))
        .startsWith(problem)
        .hasSizeLessThan(250)
        .doesNotContain("\n");
  }
}
