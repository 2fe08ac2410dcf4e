package glomers.workbench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import glomers.workbench.console.StopSignal;
import glomers.workbench.console.UserException;
import glomers.workbench.console.WebBrowser;
import glomers.workbench.game.Move;
import glomers.workbench.play.Opponent;
import glomers.workbench.play.PlayServer;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * A game that a command serves to the browser.
 *
 * @param own the opponent in the free game, if there is one
 * @param moves the moves with which the page opens
 */
record ServedGame(Optional<Opponent> own, Optional<Integer> puzzle, List<Move> moves) {
  /** Serves the page until the user stops the command. */
  void serve(StopSignal stop, boolean opensPage, Consumer<String> out) throws UserException {
    CountDownLatch stopped = new CountDownLatch(1);
    StopSignal.Running running = stop.running(stopped::countDown);
    try (PlayServer server = PlayServer.start(own)) {
      out.accept("Open this address in your browser. To stop the game, press Ctrl-C here.");
      out.accept(server.address() + query());
      if (opensPage) {
        WebBrowser.open(server.invitation(query()));
      }
      stopped.await();
    } catch (IOException e) {
      throw new UserException("can't serve the page on 127.0.0.1: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      running.over();
    }
  }

  private String query() {
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    puzzle.ifPresent(number -> query.add("puzzle=" + number));
    if (!moves.isEmpty()) {
      query.add("moves=" + URLEncoder.encode(Move.join(moves), UTF_8));
    }
    return query.toString();
  }
}
