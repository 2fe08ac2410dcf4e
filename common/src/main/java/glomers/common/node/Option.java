package glomers.common.node;

import java.util.List;

/**
 * A command-line option whose value is one of a few words, such as {@code --relay flood|origin}.
 */
public final class Option {
  private Option() {}

  /**
   * Checks that a program without options got no arguments.
   *
   * @param program the program's name, for the error message
   * @throws IllegalArgumentException if there are arguments
   */
  public static void requireNone(String program, List<String> args) {
    if (!args.isEmpty()) {
      throw new IllegalArgumentException(program + " takes no arguments, but got " + args);
    }
  }

  /**
   * Parses a program's only option, such as {@code --relay flood} or {@code --relay=flood}.
   *
   * @param program the program's name, for the error message
   * @param words the allowed values; the first is the default
   * @throws IllegalArgumentException if the value is not allowed, or there are other arguments
   */
  public static String parse(String program, List<String> args, String name, String... words) {
    for (String word : words) {
      if (args.isEmpty() || String.join("=", args).equals(name + "=" + word)) {
        return word;
      }
    }
    throw new IllegalArgumentException(
        program + " takes " + name + " " + String.join("|", words) + ", but got " + args);
  }
}
