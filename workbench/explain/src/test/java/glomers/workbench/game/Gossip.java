package glomers.workbench.game;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.ErrorCode;
import glomers.workbench.run.SampleProgram;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A program for two nodes, which sends its outbox every few seconds until the peer replies. */
final class Gossip implements SampleProgram {
  private static final Duration INTERVAL = Duration.ofSeconds(4);

  enum Habit {
    RIGHT,
    /** Is right, but sends only at every tenth tick. */
    SLOW,
    GIVES_UP,
    CLEARS_OUTBOX,
    /** Takes a second reply for an answer to its newest values. */
    TRUSTS_TWO_REPLIES,
    /** Forgets its values after 100 seconds. */
    EXPIRES,
    /** Takes a request for a repetition if an earlier one had the same id. */
    TRUSTS_REQUEST_IDS,
    REFUSES,
    THROWS_ON_N1,
    /** Answers with an error while its peer seems to be gone. */
    REFUSES_IF_ALONE
  }

  record Batch(List<Long> values) implements Body {}

  record Got(List<Long> values) implements Body {}

  private final Habit habit;
  private final Set<Long> values = new TreeSet<>();
  private final Set<Long> outbox = new TreeSet<>();
  private final Set<Long> requestIds = new TreeSet<>();
  private int ticks;
  private int tries; // since the last reply
  private int replies;

  Gossip(Habit habit) {
    this.habit = habit;
  }

  @Override
  public void start(Node node, List<String> args) {
    node.every(INTERVAL, () -> tick(node));
    node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
    node.on(Got.class, request -> got(request.body().values()));
    node.on(
        Batch.class,
        request -> {
          values.addAll(request.body().values());
          node.send(request.src(), new Got(request.body().values()));
        });
    if (habit != Habit.REFUSES) {
      node.on(
          Broadcast.class,
          request -> {
            if (habit == Habit.THROWS_ON_N1 && node.id().equals("n1")) {
              throw new IllegalStateException();
            } else if (habit == Habit.REFUSES_IF_ALONE && tries > 0) {
              node.reply(request, new Body.Error(ErrorCode.TEMPORARILY_UNAVAILABLE, "alone"));
              return;
            }
            values.add(request.body().message());
            if (requestIds.add(request.msgId().orElseThrow())
                || habit != Habit.TRUSTS_REQUEST_IDS) {
              outbox.add(request.body().message());
            }
            node.reply(request, new BroadcastOk());
          });
    }
  }

  private void tick(Node node) {
    ticks++;
    if (habit == Habit.EXPIRES && ticks == 25) {
      values.clear();
    }
    boolean isDue = habit == Habit.SLOW ? ticks % 10 == 0 : habit != Habit.GIVES_UP || tries < 10;
    if (isDue && !outbox.isEmpty()) {
      tries++;
      node.peers().forEach(peer -> node.send(peer, new Batch(List.copyOf(outbox))));
    }
  }

  private void got(List<Long> batch) {
    tries = 0;
    replies++;
    outbox.removeAll(batch);
    if (habit == Habit.CLEARS_OUTBOX || (habit == Habit.TRUSTS_TWO_REPLIES && replies == 2)) {
      outbox.clear();
    }
  }
}
