package glomers.workbench.message;

/**
 * Records when and how often one message body was sent on one link. Instances are created by {@link
 * SentMessages}. Not thread-safe.
 */
public final class SentMessage {
  /** The placeholder that {@link #body()} returns for replies without a {@code msg_id}. */
  static final long REPLY = 1;

  /** The placeholder that {@link #body()} returns for replies with a {@code msg_id}. */
  static final long REPLY_WITH_MSG_ID = 2;

  private final SentMessages.Link link;
  private final long body;
  private final long first;
  private long firstInterval;
  private long previous;
  private long last;
  private int count;
  private int turns;
  private long windowBegin;
  private int countBeforeWindow;

  SentMessage(SentMessages.Link link, long body, long first) {
    this.link = link;
    this.body = body;
    this.first = first;
    last = first;
    windowBegin = first;
  }

  /** Returns the record of a message that has been sent exactly once, at {@code time}. */
  static SentMessage once(SentMessages.Link link, long body, long time) {
    SentMessage sent = new SentMessage(link, body, time);
    sent.count = 1;
    sent.turns = sent.isReply() ? 0 : 1;
    return sent;
  }

  void recordSend(long now) {
    previous = last;
    last = now;
    count++;
    if (count == 2) {
      firstInterval = now - first;
    }
    if (!isReply() && link.recordRequest(body)) {
      turns++;
    }
  }

  public SentMessages.Link link() {
    return link;
  }

  /** Whether this record counts replies. Replies share a record even if their bodies differ. */
  public boolean isReply() {
    return body == REPLY || body == REPLY_WITH_MSG_ID;
  }

  /** The {@linkplain Packet#fingerprint fingerprint} of the body. */
  public long body() {
    return body;
  }

  /** Returns the time at which the message was first sent. */
  public long first() {
    return first;
  }

  /** Returns the time at which the message was last sent. */
  public long last() {
    return last;
  }

  /** Returns the time between the last two sends, or 0 if the message was sent only once. */
  public long interval() {
    return last - previous;
  }

  /** Returns the time between the first two sends, or 0 if the message was sent only once. */
  public long firstInterval() {
    return firstInterval;
  }

  /** Returns the number of times the message was sent. */
  public int count() {
    return count;
  }

  /**
   * Returns how many times this request was sent, counting consecutive sends as one. For example,
   * if the link's requests were A, A, B, A, the result for A is 2. Returns 0 for replies.
   */
  public int turns() {
    return turns;
  }

  /**
   * Returns how many times the message was sent since {@code time}. For an exact count, call this
   * method after every send, and never decrease {@code time}.
   */
  public int countSince(long time) {
    if (windowBegin < time) {
      windowBegin = time;
      countBeforeWindow = count - 1;
    }
    return count - countBeforeWindow;
  }
}
