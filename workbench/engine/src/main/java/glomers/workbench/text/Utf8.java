package glomers.workbench.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;

/** Validates that external input is UTF-8, more strictly than a JSON parser does. */
public final class Utf8 {
  private Utf8() {}

  /** Returns the offset of the first invalid UTF-8 sequence, or empty if the text is valid. */
  public static OptionalInt mistake(byte[] text) {
    for (byte b : text) {
      if (b < 0) { // only non-ASCII text needs decoding
        return firstInvalidOffset(text);
      }
    }
    return OptionalInt.empty();
  }

  private static OptionalInt firstInvalidOffset(byte[] text) {
    ByteBuffer in = ByteBuffer.wrap(text);
    CharBuffer out = CharBuffer.allocate(text.length);
    boolean isInvalid = StandardCharsets.UTF_8.newDecoder().decode(in, out, true).isError();
    return isInvalid ? OptionalInt.of(in.position()) : OptionalInt.empty();
  }
}
