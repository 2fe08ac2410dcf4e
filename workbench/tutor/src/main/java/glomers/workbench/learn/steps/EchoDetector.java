package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.message.Packet;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds a node that sends values back to their sender. Clients send values to n0 only. An echo is
 * the body of the first message from n0 to n1 with the value, which n1 sends to n0, not as a reply.
 * A message with a list is none: it may be all that a node knows. And a number may be equal to a
 * value by chance, in a digest. So it is an echo only if all values come back. How soon does not
 * matter: that depends on the machine. Confined to the event-loop thread.
 */
final class EchoDetector implements HabitCheck.Detector {
  private static final String RECEIVER = "n1";
  private static final String SENDER = "n0";

  private final List<Long> values;
  private final Map<Long, Packet> first = new LinkedHashMap<>();
  private final Map<Long, Packet> echoes = new LinkedHashMap<>();

  /**
   * @param values those of the run, which differ
   */
  EchoDetector(List<Long> values) {
    this.values = List.copyOf(values);
  }

  @Override
  public void add(Entry entry) {
    Packet packet = entry.packet();
    if (entry.lostBy().isPresent() || packet.isReply()) {
      return;
    }
    if (packet.src().equals(SENDER) && packet.dest().equals(RECEIVER)) {
      values.stream()
          .filter(value -> carries(packet, value))
          .forEach(value -> first.putIfAbsent(value, packet));
    } else if (packet.src().equals(RECEIVER) && packet.dest().equals(SENDER)) {
      first.forEach((value, got) -> {
        if (packet.fingerprint() == got.fingerprint()) {
          echoes.putIfAbsent(value, packet);
        }
      });
    }
  }

  /** What was sent back; empty if it is not all values. */
  @Override
  public Optional<Finding> finding() {
    if (echoes.size() < values.size()) {
      return Optional.empty();
    }
    long value = values.get(0);
    String text =
        "%s sent value %s back to %s, the node it came from: %s"
            .formatted(RECEIVER, value, SENDER, echoes.get(value).text());
    return Optional.of(new Finding(FindingKind.ECHO, Optional.of(RECEIVER), text).withValue(value));
  }

  private static boolean carries(Packet packet, long value) {
    String body = new String(packet.json(), StandardCharsets.UTF_8);
    return body.indexOf('[') < 0
        && Pattern.compile(":\\s*" + value + "\\s*[,}]").matcher(body).find();
  }
}
