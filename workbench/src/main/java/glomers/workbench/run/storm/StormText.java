package glomers.workbench.run.storm;

import glomers.workbench.message.Packet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Describes message storms, and what could end them.
 *
 * @param realTime whether nodes are processes: what one got last is then not always why it sends
 */
record StormText(boolean realTime) {
  private static final String CAUSES_OF_A_LIST =
      ". Either a node passes on values that it already had, or a timer sends them too often";

  /**
   * Describes a storm. A node that only passes messages on gets each of them before it sends it; if
   * it does not, it repeats them.
   */
  String of(RepeatedBody body, double seconds) {
    RepeatedBody.OnLink most = body.most();
    int received = body.received(most.src);
    if (received >= most.sent / 2 || isSentAgainWhenAnswered(body)) {
      return ofLoop(body, seconds);
    }
    String times = received == 1 ? "once" : received + " times";
    return String.format(
        Locale.ROOT,
        "%s sends %s the same message again and again, at least %d times in %.1f s%s: %s. Between"
            + " two attempts, a node must wait, for example 500 ms",
        most.src,
        most.dest,
        most.sent,
        seconds,
        received == 0 ? "" : ", though it received it only " + times,
        body.text);
  }

  /** Whether most of them were sent because the one before was answered. */
  private boolean isSentAgainWhenAnswered(RepeatedBody body) {
    RepeatedBody.OnLink most = body.most();
    boolean mayPassOn = realTime && body.received(most.src) >= most.sent / 2;
    return most.again > most.sent / 2 && !mayPassOn;
  }

  /** Describes a storm of a message that is passed on, or sent again when it is answered. */
  String ofLoop(RepeatedBody body, double seconds) {
    RepeatedBody.OnLink most = body.most();
    if (isSentAgainWhenAnswered(body)) {
      return String.format(
          Locale.ROOT,
          "%s sends %s the same message again as soon as %s has answered it, at least %d times in"
              + " %.1f s: %s. Once a message is acknowledged, stop sending it",
          most.src,
          most.dest,
          most.dest,
          most.again,
          seconds,
          body.text);
    }
    List<String> loop = body.loop();
    return loop.isEmpty()
        ? String.format(
            Locale.ROOT,
            "the same message goes on and on: %s at least %d times in %.1f s: %s",
            most,
            most.sent,
            seconds,
            body.text)
        : String.format(
            Locale.ROOT,
            body.isAcknowledgement
                ? "nodes reply to replies: the links %s carried the same one at least %d times each"
                    + " in %.1f s: %s. A reply needs no reply"
                : body.isOfOneValue
                    ? "the same message goes round and round: the links %s carried it at least %d times"
                        + " each in %.1f s: %s. The usual cause is that a node passes on a value that it already had"
                    : "nodes send the same message again and again: the links %s carried it at least %d"
                        + " times each in %.1f s: %s"
                        + (body.isOfList ? CAUSES_OF_A_LIST : ""),
            links(loop),
            body.leastSent(loop),
            seconds,
            body.text);
  }

  /** Describes a storm of a message that is sent again, although it is acknowledged. */
  String ofResent(RepeatedBody.OnLink resent, double seconds) {
    if (resent.body.received(resent.src) >= resent.sent / 2) {
      return ofLoop(resent.body, seconds); // its sender may only pass it on
    }
    return String.format(
        Locale.ROOT,
        "%s sends %s the same message again and again, at least %d times in %.1f s, though %s"
            + " acknowledges it: %s. Once a message is acknowledged, stop sending it",
        resent.src,
        resent.dest,
        resent.sent,
        seconds,
        resent.dest,
        resent.body.text);
  }

  /** Each link alone: the records do not show that one message took them in a row. */
  private static String links(List<String> loop) {
    return IntStream.range(1, loop.size())
        .mapToObj(i -> loop.get(i - 1) + " -> " + loop.get(i))
        .collect(Collectors.joining(", "));
  }

  /**
   * Describes a storm of messages whose answers are all the same.
   *
   * @param message the last one that was answered
   */
  static String ofAnswers(RepeatedBody.OnLink answers, String message, double seconds) {
    return String.format(
        Locale.ROOT,
        "%s sends %s message after message, at least %d in %.1f s, such as %s. %s answers each with"
            + " %s",
        answers.dest,
        answers.src,
        answers.sent,
        seconds,
        message,
        answers.src,
        answers.body.text);
  }

  /** Describes a storm of more messages than there can be at one moment. */
  static String atOneMoment(long most, long nanos, Packet last) {
    return "nodes sent more than "
        + most
        + " messages within "
        + TimeUnit.NANOSECONDS.toMillis(nanos)
        + " ms, and there is no end to it; the last was "
        + last.text();
  }
}
