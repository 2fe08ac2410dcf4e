package glomers.common.testing;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import java.util.List;
import java.util.stream.Stream;

/**
 * Assertions on a node's replies and messages, for any test framework. Each throws an {@link
 * AssertionError} with a short message, even if a broken node shows thousands of values or sends
 * thousands of messages. Thread-safe.
 */
public final class NodeAssertions {
  private static final int MAX_QUOTED = 20; // elements of a list

  private NodeAssertions() {}

  /** Checks that the reply is a {@code read_ok}, and returns its values. */
  public static List<Long> shownValues(Body reply) {
    if (reply instanceof Body.ReadOk read) {
      return read.messages();
    }
    throw new AssertionError("expected read_ok, got " + MessageCodec.text(reply));
  }

  /** Checks that the reply to a read shows exactly these values, in this order. */
  public static void assertShows(Body reply, List<Long> values) {
    assertEqual("the values", values, shownValues(reply));
  }

  /**
   * Checks that the reply to a read shows each of {@code count} consecutive values once, in any
   * order. It may show other values, too.
   */
  public static void assertShowsEachOnce(Body reply, long first, int count) {
    int[] copies = new int[count];
    for (long value : shownValues(reply)) {
      if (value >= first && value <= first + count - 1) {
        copies[(int) (value - first)]++;
      }
    }
    for (int i = 0; i < count; i++) {
      if (copies[i] != 1) {
        throw new AssertionError(
            "expected the read to show " + (first + i) + " once, got it " + copies[i] + " times");
      }
    }
  }

  /** Checks that each receiver gets one of the messages, and that there are no others. */
  public static void assertOneToEach(List<Message> sent, String... receivers) {
    assertEqual(
        "messages to",
        Stream.of(receivers).sorted().toList(),
        sent.stream().map(Message::dest).sorted().toList());
  }

  /** Checks that exactly one of the messages is for this receiver, and returns it. */
  public static Message onlyMessageTo(List<Message> sent, String receiver) {
    List<Message> found = sent.stream().filter(message -> message.dest().equals(receiver)).toList();
    if (found.size() != 1) {
      throw new AssertionError("expected one message to " + receiver + ", got " + found.size());
    }
    return found.get(0);
  }

  /** Checks that a request got exactly one reply, and returns its body. */
  static Body onlyReply(Body request, List<Message> replies) {
    if (replies.size() != 1) {
      List<String> first =
          replies.stream().limit(2).map(sent -> MessageCodec.text(sent.body())).toList();
      String more = replies.size() > 2 ? " and " + (replies.size() - 2) + " more" : "";
      throw new AssertionError(
          "expected exactly one reply to " + MessageCodec.text(request) + ", got " + first + more);
    }
    return replies.get(0).body();
  }

  private static void assertEqual(String what, List<?> expected, List<?> got) {
    if (!expected.equals(got)) {
      int common = 0;
      while (common < Math.min(expected.size(), got.size())
          && expected.get(common).equals(got.get(common))) {
        common++;
      }
      String difference = common < MAX_QUOTED ? "" : ". They differ at index " + common;
      throw new AssertionError(
          "expected " + what + " " + quote(expected) + ", got " + quote(got) + difference);
    }
  }

  private static String quote(List<?> list) {
    return list.size() <= MAX_QUOTED
        ? list.toString()
        : list.subList(0, MAX_QUOTED) + " and " + (list.size() - MAX_QUOTED) + " more";
  }
}
