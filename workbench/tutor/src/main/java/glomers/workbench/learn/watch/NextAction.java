package glomers.workbench.learn.watch;

import java.util.List;
import java.util.function.IntFunction;

/**
 * What the learner can do next, once all steps pass. Immutable.
 *
 * @param words the {@code n} key's label, such as "the project of 3b"; empty if the key is disabled
 * @param commands returns the commands that the learner can run to continue, given the number of
 *     seeds in the table of costs
 */
public record NextAction(String words, IntFunction<List<String>> commands) {

  boolean hasKey() {
    return !words.isEmpty();
  }
}
