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

/** Text as editors save it: in UTF-8 or UTF-16, with a byte order mark or without. */
public final class TextFile {
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  /** How many bytes of a script's first line Linux reads. */
  private static final int MAX_FIRST_LINE = 256;

  private TextFile() {}

  /**
   * Reads a file.
   *
   * @throws IOException if that fails, or the text is in another encoding; the message then says
   *     where, and what to do
   */
  public static String read(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    CharsetDecoder decoder = charset(bytes).newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length + 1);
    CoderResult result = decoder.decode(in, out, true);
    if (result.isError()) {
      throw new IOException(problem(bytes, in.position()));
    }
    String text = out.flip().toString();
    return text.isEmpty() || text.charAt(0) != BYTE_ORDER_MARK ? text : text.substring(1);
  }

  /** Opens a file of any size; what is no text becomes a replacement character. */
  public static Reader open(Path file) throws IOException {
    BufferedInputStream in = new BufferedInputStream(Files.newInputStream(file));
    in.mark(2);
    Charset charset = charset(in.readNBytes(2));
    in.reset();
    return new InputStreamReader(in, charset);
  }

  /** The first line of any file, or its beginning, in ISO 8859-1; empty if it can't be read. */
  public static String firstLine(Path file) {
    return beginning(file, MAX_FIRST_LINE).split("\n", 2)[0];
  }

  /** The first bytes of any file, in ISO 8859-1; empty if it can't be read. */
  public static String beginning(Path file, int bytes) {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(bytes), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }

  /** The encoding, by its first letter: in UTF-16, half of an English letter is zero. */
  private static Charset charset(byte[] start) {
    int first = start.length < 2 ? 1 : start[0] & 0xff;
    int second = start.length < 2 ? 1 : start[1] & 0xff;
    if ((first == 0xff && second == 0xfe) || second == 0) {
      return StandardCharsets.UTF_16LE;
    }
    return (first == 0xfe && second == 0xff) || first == 0
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
  }

  private static String problem(byte[] bytes, int position) {
    String before = new String(bytes, 0, position, StandardCharsets.ISO_8859_1);
    long line = before.chars().filter(next -> next == '\n').count() + 1;
    String letter = new String(bytes, position, 1, Charset.forName("windows-1252"));
    return "line %d is not in UTF-8: its byte %02X would be %s in Windows-1252. Save the file in UTF-8"
        .formatted(line, bytes[position], letter);
  }
}
