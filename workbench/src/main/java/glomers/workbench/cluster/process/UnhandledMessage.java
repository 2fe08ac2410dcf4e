package glomers.workbench.cluster.process;

import glomers.common.protocol.MalformedMessageException;
import glomers.workbench.message.Packet;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Language.Trait;
import glomers.workbench.program.language.Languages;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;

/** Says which handler a program lacks, if its library ended it for that. */
final class UnhandledMessage {
  private UnhandledMessage() {}

  /** A sentence that begins with a space; empty if the log has no such end. */
  static Optional<String> in(List<String> log) {
    return Languages.ALL.stream()
        .flatMap(
            language ->
                log.stream().flatMap(line -> language.match(Trait.UNHANDLED, line).stream()))
        .findFirst()
        .flatMap(UnhandledMessage::words);
  }

  private static Optional<String> words(Matcher line) {
    String message = Language.group(line, "message").orElse("");
    try {
      Packet packet = Packet.parse(message.getBytes(StandardCharsets.UTF_8));
      boolean answersNothing = packet.inReplyTo().orElse(0) == 0 && packet.type().endsWith("_ok");
      return Optional.of(
          answersNothing
              ? " It got a reply to a message without a msg_id, which nobody should answer: "
                  + packet.type()
                  + "."
              : " It has no handler for " + packet.type() + ", so its library ended it.");
    } catch (MalformedMessageException e) {
      return Optional.empty(); // the line was cut
    }
  }
}
