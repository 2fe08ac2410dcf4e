package glomers.workbench.cli;

import java.nio.file.Path;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** Converts the words of a command line to values, more strictly than Java does. */
final class Values {
  private static final Pattern WHOLE = Pattern.compile("[+-]?\\d+");

  private static final Pattern ANYTHING = Pattern.compile(".+", Pattern.DOTALL);

  private Values() {}

  /**
   * Registers the conversions.
   *
   * @param directory the directory in which relative paths begin
   */
  static void register(CommandLine commandLine, Path directory) {
    commandLine.registerConverter(Long.class, word -> Long.valueOf(checked(WHOLE, word)));
    commandLine.registerConverter(long.class, word -> Long.valueOf(checked(WHOLE, word)));
    commandLine.registerConverter(Integer.class, word -> Integer.valueOf(checked(WHOLE, word)));
    commandLine.registerConverter(int.class, word -> Integer.valueOf(checked(WHOLE, word)));
    commandLine.registerConverter(Path.class, word -> directory.resolve(checked(ANYTHING, word)));
    commandLine.registerConverter(
        ScenarioFileFlag.Source.class,
        word -> ScenarioFileFlag.Source.of(checked(ANYTHING, word), directory));
  }

  private static String checked(Pattern pattern, String word) {
    if (!pattern.matcher(word).matches()) {
      throw new TypeConversionException("not of the right form");
    }
    return word;
  }
}
