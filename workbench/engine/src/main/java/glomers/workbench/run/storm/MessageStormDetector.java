package glomers.workbench.run.storm;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.Storm;
import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import glomers.workbench.message.SentMessages;
import glomers.workbench.run.watch.Watcher;
import glomers.workbench.scenario.NodeNames;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/**
 * Detects message storms: nodes that send messages in response to messages without end. There are
 * two criteria. The first: a link carries the same body far more often than any retry or heartbeat
 * would send it, namely more than 1000 times within 5 s, plus {@link #REPEATS_FOR_CLIENT_MESSAGE}
 * times for each message to or from a client in that time. Replies are ignored, since their bodies
 * are all equal. A strict test without faults does not wait so long: 200 times within two seconds
 * of the first are enough, which is what a program does that repeats a message without a pause
 * until it is acknowledged. The second criterion: nodes send more than about 100,000 messages
 * within 1 ms, beyond what it takes to {@linkplain BurstSample catch up} after a fault. In virtual
 * time without latency, time would otherwise never advance. Confined to the event-loop thread.
 */
public final class MessageStormDetector implements Watcher {
  private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long REPEATS = 1000;
  private static final long SOON_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long REPEATS_SOON = 200;
  // A request and its reply are two messages, so this permits four repeats for each request.
  private static final int REPEATS_FOR_CLIENT_MESSAGE = 2;

  /** A node that only acknowledges gets at least this share of what it sends. */
  private static final double ACKNOWLEDGED = 0.8;

  private static final long MOMENT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /**
   * The number of messages within 1 ms that is a storm even with few nodes: a hundred times what a
   * large test needs.
   */
  private static final long LEAST_AT_ONE_MOMENT = 100_000;

  /**
   * The same for a strict simulation without faults, in which nodes have nothing to catch up on.
   */
  private static final long STRICT_AT_ONE_MOMENT = 10_000;

  /** How many more messages each link may carry within 1 ms, even if there are few values. */
  private static final long MIN_PER_LINK = 100;

  /** Nodes that catch up may send a request and a reply for each value on each link, twice. */
  private static final long PER_LINK_AND_VALUE = 4;

  private final boolean strict;
  private final boolean realTime;
  private final long links;
  private final StormText text;
  private final SentMessages messages;
  private final LongSupplier clientMessages;
  private final Consumer<Finding> onStorm;
  private final RepeatedBodies repeated = new RepeatedBodies(); // in this window
  private long windowBegin;
  private long clientMessagesBefore;
  private long momentBegin;
  private long atOneMoment;
  private long values; // that clients have broadcast
  private TrafficGrowth growth; // null unless nodes may catch up
  private BurstSample sample; // null unless only catching up can excuse the current burst
  private Optional<Storm> storm = Optional.empty(); // the first

  /**
   * @param strict whether the test is strict, and without faults, after which nodes may catch up
   * @param realTime whether nodes are processes: what one got last is then not always why it sends
   * @param messages those of the run
   * @param clientMessages the number of messages to and from clients so far
   * @param onStorm receives the first storm
   */
  public MessageStormDetector(
      int nodes,
      boolean strict,
      boolean realTime,
      SentMessages messages,
      LongSupplier clientMessages,
      Consumer<Finding> onStorm) {
    this.strict = strict;
    this.realTime = realTime;
    text = new StormText(realTime);
    this.messages = messages;
    this.clientMessages = clientMessages;
    this.onStorm = onStorm;
    links = (long) nodes * nodes;
  }

  @Override
  public void delivering(Packet packet, long now) {
    repeated.delivering(packet);
    if (sample != null) {
      sample.delivered(packet);
    }
    if (growth != null && !NodeNames.isClient(packet.src())) {
      growth.delivering();
    } else if (NodeNames.isClient(packet.src()) && packet.type().equals("broadcast")) {
      values++;
    }
  }

  /**
   * Raises the limit for one moment with each value. Only a test with faults needs that.
   *
   * @param inFlight the number of messages in flight between nodes
   */
  public void allowCatchingUp(LongSupplier inFlight) {
    growth = new TrafficGrowth(inFlight);
  }

  /** Restarts the count for this moment, because a resumed node has just answered its backlog. */
  public void resumed() {
    atOneMoment = 0;
  }

  @Override
  public void sentToNode(String node, Packet packet, SentMessage sent, long now) {
    if (storm.isPresent() || isTooMuchAtOneMoment(node, packet, now)) {
      return;
    }
    if (now - windowBegin > WINDOW_NANOS) {
      windowBegin = now;
      clientMessagesBefore = clientMessages.getAsLong();
      repeated.clear();
      messages.forgetBefore(now - WINDOW_NANOS / 2); // so that a storm finds room
    }
    int count = packet.isReply() ? 0 : sent.countSince(windowBegin);
    if (count > RepeatedBody.IN_LOOP) {
      RepeatedBody.OnLink onLink = repeated.sent(packet, sent, count);
      boolean isSoon = strict && now - sent.first() <= SOON_NANOS;
      long ofClients = clientMessages.getAsLong() - clientMessagesBefore;
      long most = (isSoon ? REPEATS_SOON : REPEATS) + REPEATS_FOR_CLIENT_MESSAGE * ofClients;
      if (count > most && count >= onLink.excused) {
        judge(onLink, now);
      }
    }
  }

  /** Reports a message that comes too often, or the messages that it only acknowledges. */
  private void judge(RepeatedBody.OnLink onLink, long now) {
    List<SentMessage> acknowledged = acknowledged(onLink.message);
    long fresh = acknowledged.stream().filter(other -> other.count() == 1).count();
    Optional<RepeatedBody.OnLink> resent = resent(onLink);
    if (acknowledged.isEmpty() && resent.isPresent()) {
      report(resent.get().src, text.ofResent(resent.get(), seconds(resent.get(), now)));
    } else if (acknowledged.isEmpty()) {
      report(onLink.src, text.of(onLink.body, seconds(onLink, now)));
    } else if (fresh > onLink.sent / 2) {
      String last = repeated.got(onLink.src).map(Packet::bodyText).orElse("");
      report(onLink.dest, StormText.ofAnswers(onLink, last, seconds(onLink, now)));
    }
    onLink.excused = 2 * onLink.sent;
  }

  /**
   * If a link carries a message again and again, and the way back its acknowledgement: the message,
   * whichever of the two reached the limit.
   */
  private Optional<RepeatedBody.OnLink> resent(RepeatedBody.OnLink onLink) {
    boolean isAcknowledgement = onLink.body.isAcknowledgement;
    return repeated
        .mostOn(messages.link(/* src= */ onLink.dest, /* dest= */ onLink.src), !isAcknowledgement)
        .filter(other -> other.sent > onLink.sent / 2)
        .map(other -> isAcknowledgement ? other : onLink);
  }

  /** A node sent a service a message. A node that asks again at every reply stops virtual time. */
  public void sentToService(String node, Packet packet, long now) {
    if (storm.isEmpty()) {
      isTooMuchAtOneMoment(node, packet, now);
    }
  }

  /** Counts a message, and reports the first one that is too many. */
  private boolean isTooMuchAtOneMoment(String node, Packet packet, long now) {
    if (now - momentBegin > MOMENT_NANOS) {
      momentBegin = now;
      atOneMoment = 0;
    }
    long forValues = links * PER_LINK_AND_VALUE * values;
    long least =
        strict && !realTime
            ? Math.min(STRICT_AT_ONE_MOMENT + forValues, LEAST_AT_ONE_MOMENT)
            : LEAST_AT_ONE_MOMENT;
    long usualLimit = least + links * MIN_PER_LINK;
    if (++atOneMoment <= usualLimit) {
      sample = null;
      return false;
    }
    if (sample == null || sample.isComplete()) {
      sample = new BurstSample();
    }
    sample.sent(packet, now);
    long catchUpLimit = growth == null ? 0 : LEAST_AT_ONE_MOMENT + forValues;
    boolean mayCatchUp = atOneMoment <= catchUpLimit;
    if (mayCatchUp && !(sample.isComplete() && sample.isStorm(growth))) {
      return false;
    }
    long limit = mayCatchUp ? usualLimit : Math.max(usualLimit, catchUpLimit);
    report(node, StormText.atOneMoment(limit, MOMENT_NANOS, packet));
    return true;
  }

  private void report(String node, Storm found) {
    storm = Optional.of(found);
    onStorm.accept(found.on(node));
  }

  /**
   * The messages that one only acknowledges, if it has no ids: about as many as it, and none of
   * them as often. Empty if it does something else. On a busy machine, a process acknowledges them
   * seconds later, so there it is enough if the whole run has as many.
   */
  private List<SentMessage> acknowledged(SentMessage sent) {
    SentMessages.Link back =
        messages.link(/* src= */ sent.link().dest(), /* dest= */ sent.link().src());
    List<SentMessage> others =
        messages
            .all()
            .filter(other -> other.link() == back && (realTime || other.last() >= windowBegin))
            .filter(other -> other.body() != sent.body() && !other.isReply())
            .toList();
    ToIntFunction<SentMessage> count =
        realTime ? SentMessage::count : other -> other.countSince(windowBegin);
    double least = ACKNOWLEDGED * count.applyAsInt(sent);
    int all = others.stream().mapToInt(count).sum();
    boolean isOne = others.stream().anyMatch(other -> count.applyAsInt(other) >= least);
    return isOne || all < least || (!realTime && ACKNOWLEDGED * all > count.applyAsInt(sent))
        ? List.of()
        : others;
  }

  /**
   * Describes a suspected storm, when the nodes or the network can't hold the messages but the
   * counts are below the threshold. Empty if no body is repeated around a cycle of links.
   */
  public Optional<Storm> suspected(long now) {
    return storm.or(() ->
        repeated
            .most()
            .filter(RepeatedBody::hasLoop)
            .filter(body -> acknowledged(body.most().message).isEmpty())
            .map(body ->
                resent(body.most())
                    .map(resent -> text.ofResent(resent, seconds(resent, now)))
                    .orElseGet(() -> text.ofLoop(body, seconds(body.most(), now)))));
  }

  /** The time that a storm has taken so far, in seconds, of which messages show tenths. */
  private double seconds(RepeatedBody.OnLink onLink, long now) {
    return Math.max(0.1, (now - Math.max(windowBegin, onLink.message.first())) / 1e9);
  }
}
