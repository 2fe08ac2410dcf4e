package glomers.workbench.game;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import glomers.workbench.scenario.Topology;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ShorterWinTest {
  private static final int CRASHES = 20;

  private final AtomicInteger replays = new AtomicInteger();

  @Test
  void it_leaves_out_every_needless_move() {
    String crashes = "crash n0; ".repeat(CRASHES);

    assertThat(
            win("give n0; wait long; " + crashes + "crash n0; end", Duration.ofSeconds(60)).find())
        .contains(Move.parseAll(crashes + "end"));
  }

  @Test
  void its_work_is_bounded() {
    ShorterWin win = win("crash n0; ".repeat(CRASHES) + "end", Duration.ofNanos(500_000));

    assertThat(win.find()).isEmpty();
    assertThat(replays).hasValueBetween(2, 12);
  }

  private ShorterWin win(String moves, Duration tick) {
    Setup setup = new Setup(() -> new Brittle(tick), List.of(), Rules.free(1, Topology.GRID));
    Game game = Game.replay(setup, Move.parseAll(moves), Timeline::undescribed);
    assertThat(game.isWon()).isTrue();
    return new ShorterWin(game);
  }

  /** Refuses all values, and invents one after many crashes. */
  private final class Brittle implements NodeProgram {
    private final Duration tick;

    Brittle(Duration tick) {
      this.tick = tick;
    }

    @Override
    public String name() {
      return "brittle";
    }

    @Override
    public void start(Node node, List<String> args) {
      int crashes = node.disk().records().size();
      replays.addAndGet(crashes == 0 ? 1 : 0);
      node.disk().append("start");
      node.disk().sync();
      node.every(tick, () -> {});
      List<Long> values = crashes < CRASHES ? List.of() : List.of(7L);
      node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(values)));
    }
  }
}
