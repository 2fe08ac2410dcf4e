package glomers.workbench.run.storm;

import glomers.workbench.finding.Storm;
import glomers.workbench.message.Packet;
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
  private static final String STOP = ". Once a message is acknowledged, stop sending it";
  private static final String WAIT = ". Wait between retries (500 ms, for example)";
  private static final String SPED_UP =
      ". The first two attempts were %s ms apart, so the retries sped up";

  /**
   * Describes a storm of one repeated body. If the sender also received the body many times, it is
   * probably relaying the body in a loop rather than resending it.
   */
  Storm of(RepeatedBody body, double seconds) {
    RepeatedBody.OnLink busiest = body.most();
    int received = body.received(busiest.src);
    if (received >= busiest.sent / 2 || isResentOnReply(body)) {
      return ofLoop(body, seconds);
    }
    String times = received == 1 ? "once" : received + " times";
    String back = received == 0 ? "" : ", and received that message itself at least " + times;
    String facts = sameMessage(busiest, seconds) + back + ": " + body.text;
    // A node that paused before its first retry needs no advice to wait.
    long millis = TimeUnit.NANOSECONDS.toMillis(busiest.message.firstInterval());
    return millis < (realTime ? MIN_REAL_PAUSE_MILLIS : MIN_PAUSE_MILLIS)
        ? busiest.storm(facts, WAIT, "")
        : busiest.storm(facts, SPED_UP.formatted(millis), "");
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
  Storm ofLoop(RepeatedBody body, double seconds) {
    RepeatedBody.OnLink busiest = body.most();
    if (isResentOnReply(body)) {
      String text = "%s resends the same message to %s after %2$s has replied (%s): %s" + STOP;
      String often = often(busiest.again, seconds);
      return busiest.storm(text.formatted(busiest.src, busiest.dest, often, body.text), "", "");
    }
    String text = "the link %s carried the same message %s: %s";
    String guess = "";
    if (body.hasLoop() && body.isAcknowledgement) {
      text =
          "nodes are replying to replies. The link %s carried the same reply %s: %s. Don't reply to a reply";
    } else if (body.hasLoop()) {
      text = "nodes sent the same message again and again. The link %s carried it %s: %s";
      guess = body.isOfOneValue ? REPEATED_VALUE_CAUSE : body.isOfList ? REPEATED_LIST_CAUSES : "";
    }
    String facts = text.formatted(busiest, often(busiest.sent, seconds), body.text);
    return busiest.storm(facts, "", guess);
  }

  /** Describes a storm in which a message is resent even though it has been acknowledged. */
  Storm ofResent(RepeatedBody.OnLink resent, double seconds) {
    if (resent.body.received(resent.src) >= resent.sent / 2) {
      // The sender also received this body many times, so it may be relaying the body in a loop.
      return ofLoop(resent.body, seconds);
    }
    String despite = ", even though " + resent.dest + " acknowledged it: " + resent.body.text;
    return resent.storm(sameMessage(resent, seconds) + despite + STOP, "", "");
  }

  /**
   * Describes a storm of messages that all receive the same reply.
   *
   * @param message the body of the last message that was answered
   */
  static Storm ofAnswers(RepeatedBody.OnLink answers, String message, double seconds) {
    String text =
        "%s kept sending messages to %s, which answered %s with %s. The last message that %2$s received was %s";
    String often = often(answers.sent, seconds);
    String facts = text.formatted(answers.dest, answers.src, often, answers.body.text, message);
    return answers.storm(facts, "", "");
  }

  /** Describes a storm in which more than {@code limit} messages were sent within {@code nanos}. */
  static Storm atOneMoment(long limit, long nanos, Packet last) {
    String facts =
        "nodes exceeded the workbench's limit of %s messages within %s ms. The last one was %s"
            .formatted(limit, TimeUnit.NANOSECONDS.toMillis(nanos), last.text());
    return Storm.of(last.route(), facts);
  }

  private static String sameMessage(RepeatedBody.OnLink link, double seconds) {
    return link.src + " sent " + link.dest + " the same message " + often(link.sent, seconds);
  }

  private static String often(int times, double seconds) {
    return String.format(Locale.ROOT, "at least %d times in %.1f s", times, seconds);
  }
}
