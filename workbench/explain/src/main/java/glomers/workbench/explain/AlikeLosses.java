package glomers.workbench.explain;

import glomers.workbench.journal.Journal;
import glomers.workbench.journal.Transmission;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds nodes that one sentence can tell of: each was sent a value once, by the same node in the
 * same kind of message, and one fault stopped all these messages.
 */
final class AlikeLosses {
  private AlikeLosses() {}

  /** Groups nodes to which the value was sent in vain. A node that is like no other stays alone. */
  static List<List<String>> groups(List<String> nodes, Dissemination dissemination) {
    Map<Object, List<String>> groups = new LinkedHashMap<>();
    for (String node : nodes) {
      List<Attempts> all = dissemination.attemptsTo(node);
      Transmission message = all.get(0).last();
      boolean isAlike = all.size() == 1 && all.get(0).count() == 1 && isStopped(message);
      Object key = isAlike ? List.of(message.src(), message.type(), message.lostBy()) : node;
      groups.computeIfAbsent(key, first -> new ArrayList<>()).add(node);
    }
    return List.copyOf(groups.values());
  }

  /** Whether a fault stopped it, and not a node that does not read its input. */
  private static boolean isStopped(Transmission message) {
    return message.lostBy().filter(name -> !name.equals(Journal.UNREAD_INPUT)).isPresent();
  }
}
