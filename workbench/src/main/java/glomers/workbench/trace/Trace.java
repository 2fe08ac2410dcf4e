package glomers.workbench.trace;

import glomers.workbench.program.SourceFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a program's code did in a failing run. Immutable.
 *
 * @param node the node that has most to do with the failure
 * @param rows those of all nodes, in the order in which their events began
 */
public record Trace(String node, List<Row> rows, Optional<Mark> mark, List<SourceFile> sources) {
  /** The rules that can mark a line, in the order in which they are tried. */
  public enum Rule {
    /** It threw the first exception. */
    EXCEPTION,
    /** It appended a record that a crash lost, or it did not restore a value from its record. */
    DISK,
    /** Nothing is lost if it is skipped once, or if its test goes the other way once. */
    ONCE,
    /** Nothing is lost if it is also skipped in each later event of the same kind. */
    ALWAYS
  }

  /** Which rows stay if there is no room for all: the first ones. */
  public enum Weight {
    MARKED,
    ESSENTIAL,
    LOG,
    ABOUT_VALUE,
    IDLE,
    CONTEXT,
    MINOR
  }

  /**
   * The decisive line. It may be correct: the mistake may be in what led there, or in missing code.
   *
   * @param code the text of the line
   * @param sentence what is known about it
   */
  public record Mark(Path file, int line, String code, Rule rule, String sentence) {}

  /**
   * Something that a node did.
   *
   * @param event the number of its event; rows of one event stand together
   * @param seconds when the event began, since the operations began
   * @param title the event
   */
  public record Row(
      String node,
      int event,
      String seconds,
      String title,
      Place place,
      String text,
      Weight weight) {}

  /**
   * At most 15 lines about one node.
   *
   * @param width the columns that a line may take
   */
  public List<String> lines(int width) {
    return new TraceText(this, width).lines();
  }
}
