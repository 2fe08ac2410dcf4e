package glomers.workbench.run.storm;

import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Describes message storms to the user, with advice on how to stop them.
 *
 * @param realTime whether the nodes are real processes. Processes run asynchronously, so it is
 *     uncertain which incoming message caused an outgoing one
 */
record StormText(boolean realTime) {
  /** Retries that keep this interval are too rare for a storm. */
  private static final long MIN_PAUSE_MILLIS = 20;

  /** A shorter gap between a process's messages may be due to a busy machine. */
  private static final long MIN_REAL_PAUSE_MILLIS = 200;

  private static final String REPEATED_VALUE_CAUSE =
      ". The usual cause is that a node passes on a value that it already had";
  private static final String REPEATED_LIST_CAUSES =
      ". Either a node passes on values that it already had, or a timer sends them too often";

  /**
   * Describes a storm of one repeated body. If the sender also received the body many times, it is
   * probably relaying the body in a loop rather than resending it.
   */
  String of(RepeatedBody body, double seconds) {
    RepeatedBody.OnLink busiest = body.most();
    int received = body.received(busiest.src);
    if (received >= busiest.sent / 2 || isResentOnReply(body)) {
      return ofLoop(body, seconds);
    }
    String times = received == 1 ? "once" : received + " times";
    return String.format(
        Locale.ROOT,
        "%s sent %s the same message at least %d times in %.1f s%s: %s. %s",
        busiest.src,
        busiest.dest,
        busiest.sent,
        seconds,
        received == 0 ? "" : ", and received that message itself at least " + times,
        body.text,
        retryAdvice(busiest.message));
  }

  /** A node that paused before its first retry needs no advice to wait. */
  private String retryAdvice(SentMessage message) {
    long millis = TimeUnit.NANOSECONDS.toMillis(message.firstInterval());
    return millis < (realTime ? MIN_REAL_PAUSE_MILLIS : MIN_PAUSE_MILLIS)
        ? "Wait between retries (500 ms, for example)"
        : "The first two attempts were %s ms apart, so the retries sped up. Perhaps the node's timers multiply, or their delays shrink"
            .formatted(millis);
  }

  /** Whether a node appears to resend the body whenever it receives a reply. */
  private boolean isResentOnReply(RepeatedBody body) {
    RepeatedBody.OnLink busiest = body.most();
    boolean mayRelay = realTime && body.received(busiest.src) >= busiest.sent / 2;
    return busiest.again > busiest.sent / 2 && !mayRelay;
  }

  /**
   * Describes a storm in which a message is relayed endlessly, or resent after each reply. It names
   * only the busiest link, because the counts do not show which route a message took.
   */
  String ofLoop(RepeatedBody body, double seconds) {
    RepeatedBody.OnLink busiest = body.most();
    if (isResentOnReply(body)) {
      return String.format(
          Locale.ROOT,
          "%s resends the same message to %s as soon as %s replies (at least %d times in %.1f s):"
              + " %s. Once a message is acknowledged, stop sending it",
          busiest.src,
          busiest.dest,
          busiest.dest,
          busiest.again,
          seconds,
          body.text);
    }
    return !body.hasLoop()
        ? String.format(
            Locale.ROOT,
            "the link %s carried the same message at least %d times in %.1f s: %s",
            busiest,
            busiest.sent,
            seconds,
            body.text)
        : String.format(
            Locale.ROOT,
            body.isAcknowledgement
                ? "nodes are replying to replies. The link %s carried the same reply at least %d"
                    + " times in %.1f s: %s. Don't reply to a reply"
                : "nodes sent the same message again and again. The link %s carried it at least %d"
                    + " times in %.1f s: %s"
                    + (body.isOfOneValue ? REPEATED_VALUE_CAUSE : "")
                    + (body.isOfList ? REPEATED_LIST_CAUSES : ""),
            busiest,
            busiest.sent,
            seconds,
            body.text);
  }

  /** Describes a storm in which a message is resent even though it has been acknowledged. */
  String ofResent(RepeatedBody.OnLink resent, double seconds) {
    if (resent.body.received(resent.src) >= resent.sent / 2) {
      // The sender also received this body many times, so it may be relaying the body in a loop.
      return ofLoop(resent.body, seconds);
    }
    return String.format(
        Locale.ROOT,
        "%s sent %s the same message at least %d times in %.1f s, even though %s acknowledged it:"
            + " %s. Once a message is acknowledged, stop sending it",
        resent.src,
        resent.dest,
        resent.sent,
        seconds,
        resent.dest,
        resent.body.text);
  }

  /**
   * Describes a storm of messages that all receive the same reply.
   *
   * @param message the body of the last message that was answered
   */
  static String ofAnswers(RepeatedBody.OnLink answers, String message, double seconds) {
    return String.format(
        Locale.ROOT,
        "%s kept sending messages to %s, which answered at least %d times in %.1f s with %s. The last message that %2$s received was %s",
        answers.dest,
        answers.src,
        answers.sent,
        seconds,
        answers.body.text,
        message);
  }

  /** Describes a storm in which more than {@code limit} messages were sent within {@code nanos}. */
  static String atOneMoment(long limit, long nanos, Packet last) {
    return "nodes sent more than "
        + limit
        + " messages within "
        + TimeUnit.NANOSECONDS.toMillis(nanos)
        + " ms, with no sign of stopping. The last one was "
        + last.text();
  }
}
