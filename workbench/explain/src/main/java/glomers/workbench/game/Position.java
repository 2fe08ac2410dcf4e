package glomers.workbench.game;

import glomers.workbench.finding.SourceLocation;
import java.util.List;
import java.util.Optional;

/**
 * A game after its last move, with all that led there. Immutable.
 *
 * @param rows what happened, in order
 * @param arrows the messages between the rows
 * @param flight the messages in flight, the oldest first
 * @param possible the moves that can come next, except those that name a message
 * @param hasTimer whether any node has set a timer that has not fired yet
 * @param exceptions a sentence for each different exception that the program threw
 * @param verdict empty as long as the game goes on
 */
public record Position(
    List<Row> rows,
    List<Arrow> arrows,
    List<Node> nodes,
    List<Value> values,
    List<InFlight> flight,
    List<String> possible,
    boolean hasTimer,
    List<String> exceptions,
    Optional<Verdict> verdict) {

  /**
   * An event on a node, or something that the player did to the network.
   *
   * @param move the move, if this is its first row; otherwise empty
   * @param nodes the node on which the event happened, or the two ends of a link, or none
   * @param gains the values that appear in the node's fields after the event, but not before
   * @param carried the values in the message that arrives, or in the request that it answers
   * @param folded the events that an {@code OMITTED} row stands for, up to a limit
   */
  public record Row(
      Row.Kind kind,
      String move,
      List<String> nodes,
      String seconds,
      String title,
      List<Detail> details,
      List<String> gains,
      List<String> carried,
      List<Mark> marks,
      List<Row> folded) {
    /** What a row is about. */
    public enum Kind {
      START,
      GIVE,
      ARRIVAL,
      TIMER,
      READ,
      CRASH,
      DROP,
      CUT,
      HEAL,
      WAIT,
      END,
      SKIPPED,
      OMITTED
    }
  }

  /** A fact about an event, by which a game finds the events that explain it. */
  public enum Mark {
    /** A message is lost. */
    LOSS,
    CRASH,
    /** A timer ends a chain of retries, although the last one has not arrived. */
    STOP,
    /** A message adds a value to the fields of a node that has had it before. */
    ADDS_AGAIN,
    /** A message takes a value that it carries out of a field. */
    SETTLES,
    /** A message takes a value that it does not carry out of a field. */
    DISCARDS
  }

  /**
   * Something that happened during a row's event.
   *
   * @param line the line of the program that did it, if that is known
   */
  public record Detail(Detail.Kind kind, String text, SourceLocation line) {
    /** What a detail is about. */
    public enum Kind {
      CHANGE,
      CONDITION,
      OK,
      ANSWER,
      SEND,
      LOSS,
      STOP,
      EXCEPTION,
      DISK,
      LOG
    }
  }

  /**
   * A message between two nodes. If an event has no row, the row of its gap stands in.
   *
   * @param sent the index of the row in which it was sent
   * @param ended the index of the row in which it arrived or was lost; -1 if it is in flight
   * @param values the game's values that it contains
   */
  public record Arrow(
      String src,
      String dest,
      int sent,
      int ended,
      boolean isLost,
      boolean isReply,
      List<String> values) {}

  /**
   * The state of a node.
   *
   * @param read what a read returns; empty if the node gives no answer
   */
  public record Node(String name, Optional<List<String>> read, List<Field> fields) {}

  /**
   * A field of a node's program.
   *
   * @param change what the last move has done to it; empty if nothing
   */
  public record Field(String name, String text, String change) {}

  /** A value that the player gave to the node {@code origin}. */
  public record Value(String value, String origin, boolean isAcknowledged) {}

  /**
   * A message in flight.
   *
   * @param name its name in a move, such as {@code n0-n1.2}
   * @param line the line of the program that sent it
   */
  public record InFlight(String name, String src, String dest, String text, SourceLocation line) {}

  /**
   * How a game has ended, and why.
   *
   * @param caveats what the result does not prove about the program
   */
  public record Verdict(Result result, List<String> sentences, List<String> caveats) {
    Verdict(Result result, String reason) {
      this(result, List.of(reason), List.of());
    }
  }

  /** How a game has ended, from the player's point of view. */
  public enum Result {
    WON("You win."),
    NOT_WON("You have not won."),
    NOT_JUDGED("This game can't be judged."),
    /** The program needs something that the game does not offer. */
    REFUSED("The game can't run this program.");

    public final String headline;

    Result(String headline) {
      this.headline = headline;
    }
  }

  Position with(List<Node> read, List<String> thrown, Optional<Verdict> end) {
    List<String> next = end.isEmpty() ? possible : List.of();
    return new Position(rows, arrows, read, values, flight, next, hasTimer, thrown, end);
  }

  public boolean has(Mark mark) {
    return rows.stream().anyMatch(row -> row.marks.contains(mark));
  }

  public boolean hasResult(Result result) {
    return verdict.filter(it -> it.result == result).isPresent();
  }
}
