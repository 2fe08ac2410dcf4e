package glomers.workbench.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** Makes packets as a process would write them. */
public final class Packets {
  private Packets() {}

  /** Parses a message whose body may have single quotes instead of double quotes. */
  public static Packet packet(String src, String dest, String body) {
    String line = "{'src':'%s','dest':'%s','body':%s}".formatted(src, dest, body);
    return assertDoesNotThrow(() -> Packet.parse(line.replace('\'', '"').getBytes(UTF_8)));
  }
}
