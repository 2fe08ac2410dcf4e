package glomers.workbench.trace;

import glomers.workbench.finding.Phrases;
import glomers.workbench.message.Packet;
import glomers.workbench.trace.FlowProbes.Method;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The words for events and actions. */
final class Words {
  private static final Set<String> NOT_SHOWN = Set.of("type", "msg_id", "in_reply_to");
  private static final int MOST_IN_TITLE = 16;
  private static final int MOST_IN_ROW = 48;

  private Words() {}

  static boolean isClient(String name) {
    return name.matches("c\\d+");
  }

  /** The values of a message's fields. */
  static String fields(Packet packet) {
    return packet.tree().properties().stream()
        .filter(field -> !NOT_SHOWN.contains(field.getKey()))
        .map(field -> " " + field.getValue().toString().replace("\"", "").replace(",", ", "))
        .collect(Collectors.joining());
  }

  /**
   * @param method the one that a timer ran; null if it ran none
   */
  static String title(Event event, Method method) {
    return switch (event.kind()) {
      case START -> "starts";
      case RESTART -> "starts again";
      case CRASH -> "crashes";
      case TIMEOUT -> "no reply from " + event.peer();
      case TIMER ->
          method == null
              ? "timer"
              : "timer " + method.name().replaceAll("lambda\\$(.*)\\$\\d+", "in $1");
      case MESSAGE, REPLY ->
          message(event.packet().orElseThrow(), MOST_IN_TITLE) + " from " + name(event.peer());
    };
  }

  /** What a replay proved. */
  static String saved(Effect changed, boolean isLasting, Loss loss) {
    String kind = changed.event().kind().name().toLowerCase(Locale.ROOT);
    return "In a replay where this %s, %s, %s %s %s."
        .formatted(
            changed.action() instanceof Action.Test ? "test goes the other way" : "line is skipped",
            isLasting ? "here and at each later " + kind : "just once",
            String.join(", ", loss.nodes()).replaceFirst(", ([^,]*)$", " and $1"),
            loss.nodes().size() == 1 ? "gets" : "get",
            loss.value());
  }

  /** The words for an action; for a message, without its destination. */
  static String of(Action action) {
    if (action instanceof Action.Change change) {
      return change.before().change(change.name(), change.after());
    } else if (action instanceof Action.Share share) {
      return share.first() + " and " + share.second() + " are the same object";
    } else if (action instanceof Action.Test test) {
      return test.words().isEmpty() ? "tests a condition" : test.words();
    } else if (action instanceof Action.Send send) {
      return (send.packet().isReply() ? "replies " : "sends ")
          + message(send.packet(), MOST_IN_ROW);
    } else if (action instanceof Action.SetTimer set) {
      return "sets timer#" + set.timer() + " for " + set.delayMillis() + " ms";
    } else if (action instanceof Action.Cancel cancel) {
      return "cancels timer#" + cancel.timer();
    } else if (action instanceof Action.Log log) {
      return "logs \"" + log.line() + "\"";
    } else if (action instanceof Action.Throw thrown) {
      return "throws " + thrown.exception();
    } else if (action instanceof Action.Append append) {
      return "appends \"" + append.record() + "\"";
    } else if (action instanceof Action.ReadDisk read) {
      return "finds " + Phrases.count(read.records().size(), "record") + " on the disk";
    }
    return "syncs";
  }

  static String name(String peer) {
    return isClient(peer) ? "a client" : peer;
  }

  static String cut(String text, int most) {
    // A part of a number would look like another number.
    return text.length() <= most ? text : text.substring(0, most).replaceFirst("\\d*.$", "") + "…";
  }

  private static String message(Packet packet, int most) {
    boolean isSetup = packet.type().equals("init") || packet.type().equals("topology");
    return packet.type() + (isSetup ? "" : cut(fields(packet), most));
  }
}
