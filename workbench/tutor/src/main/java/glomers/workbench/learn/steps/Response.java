package glomers.workbench.learn.steps;

import glomers.workbench.journal.Journal.Entry;
import glomers.workbench.message.Answer;
import glomers.workbench.message.Packet;

/** What came back for one message between nodes. Confined to the event-loop thread. */
final class Response {
  private final Entry request;
  private Packet back; // null until the receiver sends something that looks like an answer
  private Answer rank = Answer.OTHER_REPLY; // only a higher rank counts as an answer

  Response(Entry request) {
    this.request = request;
  }

  Packet request() {
    return request.packet();
  }

  /**
   * Considers a later message, and returns whether it is the best answer so far.
   *
   * @param promptNanos how soon after the request's arrival a message counts as prompted by it
   */
  boolean offer(Entry entry, long promptNanos) {
    Packet packet = entry.packet();
    long delay = entry.sent() - request.arrived();
    if (delay < 0 || !packet.isOn(request().dest(), request().src()) || !rank.mayYieldTo(packet)) {
      return false;
    }
    Answer next = Answer.of(request(), packet, delay <= promptNanos);
    if (!next.isAbove(rank)) {
      return false;
    }
    rank = next;
    back = packet;
    return true;
  }

  boolean isError() {
    return back != null && back.type().equals("error");
  }

  /** Quotes the request, followed by a line about what came back. */
  String text() {
    String what =
        back == null
            ? "did not reply to it"
            : rank == Answer.REPLY
                ? "replied with " + back.bodyText()
                : (request().hasMsgId() ? "did not reply to it, but " : "")
                    + "sent back "
                    + back.bodyText();
    return request().text() + "\n" + request().dest() + " " + what + ".";
  }
}
