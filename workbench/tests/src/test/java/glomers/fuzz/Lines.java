package glomers.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.io.LineReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A stream of bytes in pieces, and the lines in it. */
final class Lines {
  private static final List<List<String>> TEXT = Generator.tokens("one\ntwo\n\nthree", "\n", "x y");

  private Lines() {}

  /** However a stream comes, its lines are those between newlines, each cut to the limit. */
  static boolean areSplitAtNewlines(Generator generator) throws IOException {
    byte[] bytes = generator.bytes(TEXT);
    int limit = 1 + generator.below(10);
    LineReader reader = new LineReader(inPieces(bytes, generator), limit);
    List<String> lines = new ArrayList<>();
    for (Optional<byte[]> next = reader.next(); next.isPresent(); next = reader.next()) {
      lines.add(new String(next.get(), ISO_8859_1));
      assertThat(reader.unfinished().length).isLessThanOrEqualTo(limit + 1);
    }
    List<String> expected = new ArrayList<>();
    boolean whole = true;
    for (String line : new String(bytes, ISO_8859_1).split("\n", -1)) {
      expected.add(line.substring(0, Math.min(line.length(), limit + 1)));
      whole &= line.length() <= limit;
    }
    if (expected.get(expected.size() - 1).isEmpty()) {
      expected.remove(expected.size() - 1); // nothing follows the last newline
    }
    assertThat(lines).isEqualTo(expected);
    return whole;
  }

  private static InputStream inPieces(byte[] bytes, Generator generator) {
    return new ByteArrayInputStream(bytes) {
      @Override
      public synchronized int read(byte[] buffer, int offset, int length) {
        return super.read(buffer, offset, Math.min(length, 1 + generator.below(5)));
      }
    };
  }
}
