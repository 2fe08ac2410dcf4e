package glomers.workbench.values;

import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.LoggedException.Source;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the exceptions that may have kept nodes from showing a value, or from sending it again. */
final class SuspectedExceptions {
  private static final int MOST = 2;

  private SuspectedExceptions() {}

  /**
   * Those that such a node threw in time: in a timer or a callback, or in a handler on a message
   * with the value. Timer tasks that ended come first. Of exceptions from one place, the first one
   * counts.
   *
   * @param nodes the nodes that had the value, and did not show it, or did not send it again
   */
  static List<LoggedException> among(
      List<LoggedException> exceptions, Collection<String> nodes, Question question) {
    Set<String> places = new LinkedHashSet<>();
    return exceptions.stream()
        .filter(thrown -> nodes.contains(thrown.node()))
        .filter(thrown -> thrown.source() != Source.HANDLER || thrown.isAbout(question.value()))
        .filter(thrown -> thrown.time().orElse(Question.END - 1) < question.before())
        .sorted(Comparator.comparing(thrown -> !thrown.ended())) // stable
        .filter(thrown -> places.add(thrown.node() + thrown.source() + thrown.place()))
        .limit(MOST)
        .toList();
  }
}
