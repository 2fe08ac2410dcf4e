package glomers.workbench.finding;

import java.util.Optional;

/** Receives findings about nodes, as they are made. */
@FunctionalInterface
public interface FindingListener {
  void add(Finding finding);

  default void add(String node, FindingKind kind, Located message) {
    add(new Finding(kind, Optional.of(node), message));
  }

  default void add(String node, FindingKind kind, String message) {
    add(node, kind, Located.of(message));
  }
}
