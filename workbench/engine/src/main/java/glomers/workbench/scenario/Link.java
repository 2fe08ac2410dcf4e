package glomers.workbench.scenario;

import java.util.ArrayList;
import java.util.List;

/**
 * One direction between two nodes. Immutable.
 *
 * @param from the sender
 * @param to the receiver
 */
public record Link(String from, String to) {
  /** The links between two groups of nodes, in both directions. */
  public static List<Link> between(List<String> side, List<String> otherSide) {
    List<Link> links = new ArrayList<>();
    for (String a : side) {
      for (String b : otherSide) {
        links.add(new Link(a, b));
        links.add(new Link(b, a));
      }
    }
    return links;
  }

  @Override
  public String toString() {
    return from + " -> " + to;
  }
}
