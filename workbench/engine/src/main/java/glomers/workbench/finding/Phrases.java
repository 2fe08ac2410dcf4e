package glomers.workbench.finding;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.stream.Stream;

/** Phrases that many messages have in common. */
public final class Phrases {

  private Phrases() {}

  /** Sentences, with a blank between two of them; empty ones are left out. */
  public static String sentences(String... sentences) {
    return Stream.of(sentences).filter(one -> !one.isEmpty()).collect(joining(" "));
  }

  /** A count with its noun, such as {@code 1 node} {@code 2 nodes} and {@code 2 replies}. */
  public static String count(long count, String noun) {
    return count + " " + (count == 1 ? noun : noun.replaceFirst("([^aeiou])y$", "$1ie") + "s");
  }

  /** Some values with their noun, such as {@code value 7}: "lost 0" would say that none was. */
  public static String values(Collection<Long> values, int most) {
    return (values.size() == 1 ? "value " : "values ") + some(values, most);
  }

  /** The first values of a list, and how many follow, such as {@code [0, 1] and 7 more}. */
  public static String list(Collection<?> values, int most) {
    return shortened(values, most, "[", "]");
  }

  /**
   * The first of some things, and how many there are besides, such as {@code n0, n1 and 7 more}.
   *
   * @param most how many are named, unless only one would be left out
   */
  public static String some(Collection<?> things, int most) {
    return shortened(things, most, "", "");
  }

  private static String shortened(Collection<?> things, int most, String open, String close) {
    int shown = things.size() == most + 1 ? most + 1 : most; // "and 1 more" would save nothing
    String named =
        things.stream().limit(shown).map(String::valueOf).collect(joining(", ", open, close));
    int more = things.size() - shown;
    return more > 0 ? named + " and " + more + " more" : named;
  }
}
