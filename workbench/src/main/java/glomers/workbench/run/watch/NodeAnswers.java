package glomers.workbench.run.watch;

import glomers.workbench.history.Operation;
import glomers.workbench.message.Packet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Which requests one node answered, and when. Confined to the event-loop thread. */
public final class NodeAnswers {
  private final Map<List<Object>, Missing> missing = new LinkedHashMap<>();
  private long inTime;
  private long late;
  private boolean silent;

  private record Missing(Packet request, long sent) {}

  /** What tells a request from all others. */
  static List<Object> key(Packet request) {
    return List.of(request.src(), request.msgId().orElseThrow());
  }

  void answeredInTime() {
    inTime++;
    silent = false;
  }

  void missed(Packet request, long sent) {
    missing.put(key(request), new Missing(request, sent));
    silent = true;
  }

  /** Returns whether the answer was missing; if not, the request is ignored. */
  boolean answeredLate(Packet request) {
    if (missing.remove(key(request)) == null) {
      return false;
    }
    late++;
    silent = false;
    return true;
  }

  /** Whether it did not answer the last request that was not ignored. */
  boolean isSilent() {
    return silent;
  }

  /** Whether an answer is missing. */
  boolean hasMissed() {
    return !missing.isEmpty();
  }

  /** When the first request was sent whose answer is missing. */
  long firstMissed() {
    return missing.values().iterator().next().sent;
  }

  /** Whether this answer is missing. */
  boolean hasMissed(Packet answer) {
    return missing.containsKey(List.of(answer.dest(), answer.inReplyTo().orElse(0)));
  }

  /**
   * Describes what is missing, if anything is.
   *
   * @param timeout how long clients wait, in seconds
   * @param began the time 0 of the history, on the loop's clock, in nanoseconds
   */
  String text(String name, long timeout, long began) {
    Missing first = missing.values().iterator().next();
    return String.format(
        Locale.ROOT,
        "%s answered %d of %d requests within %d s; the first that it did not answer was %s, at %s"
            + " s.",
        name,
        inTime,
        inTime + late + missing.size(),
        timeout,
        first.request.bodyText(),
        Operation.seconds(first.sent - began));
  }

  /**
   * What a reply must have to answer a request.
   *
   * @param request the request, in words
   */
  public static String due(Packet answer, String request) {
    return answer
        .oddInReplyTo()
        .map(what -> "its in_reply_to is " + what + ", but must be a number: the request's msg_id")
        .orElse("dest must be the src of " + request + ", and in_reply_to its msg_id");
  }
}
