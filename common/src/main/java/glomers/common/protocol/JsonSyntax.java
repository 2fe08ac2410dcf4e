package glomers.common.protocol;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;

/** Says why a text is not JSON. Only for runtimes. Thread-safe. */
public final class JsonSyntax {
  private static final int MAX_REASON_CHARS = 160;

  private JsonSyntax() {}

  /** Returns the column and the reason of an error, such as " at column 3: Unexpected …". */
  public static String describe(JacksonException e) {
    // The rest of Jackson's text is about its own settings.
    return at(
        e.getLocation(),
        e.getOriginalMessage()
            .replaceFirst(
                "(?s)(: enable| \\(?(start marker|for \\w+ starting|not recog|consider|\\d+, from)).*",
                ""));
  }

  /** Like {@link #describe}, for a value that follows the only one that a text may have. */
  public static String secondValue(TokenStreamLocation location) {
    return at(location, "A second value");
  }

  private static String at(TokenStreamLocation location, String reason) {
    String column =
        location == null || location.getColumnNr() < 1
            ? ""
            : " at column " + location.getColumnNr();
    return column
        + ": "
        + reason
            .substring(0, Math.min(reason.length(), MAX_REASON_CHARS))
            .replaceAll("\\p{C}", "?");
  }

  /** Jackson accepts some malformed UTF-8; a strict decoder accepts none. ASCII needs no check. */
  public static void requireUtf8(byte[] line) throws MalformedMessageException {
    for (byte b : line) {
      if (b < 0) {
        try {
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(line));
          return;
        } catch (CharacterCodingException e) {
          throw new MalformedMessageException("not valid UTF-8");
        }
      }
    }
  }
}
