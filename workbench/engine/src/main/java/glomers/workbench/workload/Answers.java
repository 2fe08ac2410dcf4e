package glomers.workbench.workload;

import glomers.workbench.message.Packet;

/**
 * Receives how nodes answer clients. Times are on the loop's clock, in nanoseconds. Confined to the
 * event-loop thread. By default, a method ignores the call.
 */
public interface Answers {
  /** Ignores all calls. It is used for the observer's requests, which are not counted. */
  Answers UNHEARD = new Answers() {};

  /** A request was answered before the client's timeout. */
  default void inTime(Packet request, long sent) {}

  /** A request was not answered before the client's timeout. */
  default void missing(Packet request, long sent) {}

  /**
   * A request was answered after the client's timeout.
   *
   * @param closed whether the client is closed
   */
  default void late(Packet request, Packet answer, long sent, boolean closed) {}

  /**
   * A request was answered once more.
   *
   * @param closed whether the client is closed
   */
  default void again(Packet answer, boolean closed) {}

  /**
   * A node sent a client a message that answers no request: its in_reply_to is missing, or is not
   * the msg_id of a request.
   *
   * @param closed whether the client is closed
   */
  default void unmatched(Packet answer, boolean closed) {}
}
