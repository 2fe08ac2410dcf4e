package glomers.workbench.learn.watch;

import java.util.List;

/**
 * What the learner can do next, once all steps pass. Immutable.
 *
 * @param words the {@code n} key's label, such as "the project of 3b"; empty if the key is disabled
 * @param commands the commands that the learner can run to continue
 */
public record NextAction(String words, List<String> commands) {
  public NextAction {
    commands = List.copyOf(commands);
  }

  boolean hasKey() {
    return !words.isEmpty();
  }
}
