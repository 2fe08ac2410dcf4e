package glomers.workbench.text;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads text files in UTF-8 or UTF-16, with or without a byte order mark. */
public final class TextFile {
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  /** The maximum number of bytes that Linux reads from a script's {@code #!} line. */
  private static final int MAX_FIRST_LINE = 256;

  private TextFile() {}

  /**
   * Reads a whole file, removing any byte order mark.
   *
   * @throws IOException if the file can't be read or decoded; for a decoding error, the message
   *     gives the line number and suggests a fix
   */
  public static String read(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    CharsetDecoder decoder = detectCharset(bytes).newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length + 1);
    CoderResult result = decoder.decode(in, out, true);
    if (result.isError()) {
      throw new IOException(describeDecodingError(bytes, in.position()));
    }
    String text = out.flip().toString();
    return text.isEmpty() || text.charAt(0) != BYTE_ORDER_MARK ? text : text.substring(1);
  }

  /** Opens a file for streaming. Bytes that can't be decoded become replacement characters. */
  public static Reader open(Path file) throws IOException {
    BufferedInputStream in = new BufferedInputStream(Files.newInputStream(file));
    in.mark(2);
    Charset charset = detectCharset(in.readNBytes(2));
    in.reset();
    return new InputStreamReader(in, charset);
  }

  /**
   * Returns up to 256 bytes of a file's first line, or "" if the file can't be read. Binary files
   * are accepted, because the line is decoded as ISO 8859-1, in which every byte is valid.
   */
  public static String firstLine(Path file) {
    return beginning(file, MAX_FIRST_LINE).split("\n", 2)[0];
  }

  /** Returns the first bytes of a file, decoded as ISO 8859-1; empty if the file can't be read. */
  public static String beginning(Path file, int bytes) {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(bytes), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }

  /**
   * Guesses the encoding from the first two bytes: a UTF-16 byte order mark or a zero byte
   * indicates UTF-16.
   */
  private static Charset detectCharset(byte[] start) {
    int first = start.length < 2 ? 1 : start[0] & 0xff;
    int second = start.length < 2 ? 1 : start[1] & 0xff;
    if ((first == 0xff && second == 0xfe) || second == 0) {
      return StandardCharsets.UTF_16LE;
    }
    return (first == 0xfe && second == 0xff) || first == 0
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
  }

  private static String describeDecodingError(byte[] bytes, int position) {
    String before = new String(bytes, 0, position, StandardCharsets.ISO_8859_1);
    long line = before.chars().filter(next -> next == '\n').count() + 1;
    String letter = new String(bytes, position, 1, Charset.forName("windows-1252"));
    return "line %s can't be decoded. It contains the byte %02X (%s in Windows-1252). Save the file as UTF-8"
        .formatted(line, bytes[position], letter);
  }
}
