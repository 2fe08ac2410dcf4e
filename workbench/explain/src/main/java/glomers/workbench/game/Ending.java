package glomers.workbench.game;

import glomers.workbench.game.Position.Row;
import glomers.workbench.game.Position.Verdict;
import glomers.workbench.scenario.Scenario;
import java.util.List;

/**
 * Plays the move {@code end}: gives the program time on a perfect network, reads its nodes, and
 * asks the judge. Used once.
 */
final class Ending {
  private static final long MINUTE = Scenario.seconds(60);
  private static final long USUAL_MINUTES = Table.TWO_MINUTES / MINUTE;

  /**
   * A late program gets this many times the game's length. A delay that grows with each try is
   * about as long as the fault has lasted, times its rate of growth.
   */
  private static final int PATIENCE = 10;

  private final Table table;
  private final Rules rules;
  private final List<String> crashes;
  private List<String> rescues = List.of();
  private boolean wasBusy; // whether the nodes sent messages or ran timers during the reads
  private boolean isShortened;

  Ending(Table table, Rules rules, List<String> crashes) {
    this.table = table;
    this.rules = rules;
    this.crashes = crashes;
  }

  /**
   * Ends the game.
   *
   * @param maxTimers shortens the ending: the nodes are read as soon as so many timers have fired
   */
  Verdict play(int maxTimers) {
    long minutes = (PATIENCE * table.now() + MINUTE - 1) / MINUTE;
    long lastTimer = table.nodes.firedTimers() + maxTimers;
    table.timeline.begin(
        Row.Kind.END, "From here on, the network is perfect. The program has two minutes");
    table.links.healAll();
    table.setDelivering(true);
    table.pass(Table.TWO_MINUTES, () -> table.nodes.firedTimers() > lastTimer);
    isShortened = table.nodes.firedTimers() > lastTimer;
    Judge judge = read("two minutes");
    if (minutes > USUAL_MINUTES && !isShortened && table.hasTimer() && judge.mayBeLate()) {
      table.timeline.begin(
          Row.Kind.WAIT,
          "The program might just be late, so it gets %s minutes in all".formatted(minutes));
      table.pass((minutes - USUAL_MINUTES) * MINUTE, () -> false);
      judge = read(minutes + " minutes");
    }
    if (table.halted().isPresent()) {
      return table.halted().get();
    }
    Judge.Outlook outlook =
        table.nodes.drainTimers()
            ? Judge.Outlook.TIMER_LEFT
            : wasBusy ? Judge.Outlook.UNKNOWN : Judge.Outlook.NOTHING_LEFT;
    return judge.decide(outlook, rescues);
  }

  /** Whether the program got less time than in a real game. */
  boolean isShortened() {
    return isShortened;
  }

  private Judge read(String period) {
    table.endMove();
    rescues = Rescues.in(table.timeline.rows(), table.links.arrows(), rules);
    List<Position.Value> values = table.clients.values();
    long timers = table.nodes.firedTimers();
    long sent = table.links.sent();
    table.sendReads();
    table.pass(Table.TWO_MINUTES, table.clients::haveAllReads);
    // A read may itself start a repair, which comes too late for that read.
    wasBusy = table.links.sent() > sent || table.nodes.firedTimers() > timers;
    return new Judge(
        rules, values, table.clients.unanswered(), table.clients::read, crashes, period);
  }
}
