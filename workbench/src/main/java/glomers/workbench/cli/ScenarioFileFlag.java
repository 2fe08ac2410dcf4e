package glomers.workbench.cli;

import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.scenario.Settings;
import glomers.workbench.scenario.file.MalformedScenarioException;
import glomers.workbench.scenario.file.ScenarioFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The flag for a scenario file. It also takes the text of one, as commands to repeat a run do. */
final class ScenarioFileFlag {
  @Option(
      names = "--scenario",
      paramLabel = "FILE",
      description = "Read the scenario from this file; other flags override it (default: no file).")
  private Optional<Source> source = Optional.empty();

  /**
   * Where a scenario comes from.
   *
   * @param text the name of a file, or the scenario itself
   * @param file empty if the text is the scenario
   */
  record Source(String text, Optional<Path> file) {
    static Source of(String word, Path directory) {
      Optional<Path> file =
          word.startsWith("{") ? Optional.empty() : Optional.of(directory.resolve(word));
      return new Source(file.map(Path::toString).orElse(word), file);
    }

    private ScenarioFile read() throws MalformedScenarioException {
      return file.isPresent()
          ? ScenarioFile.read(file.get())
          : ScenarioFile.parse("--scenario", text);
    }
  }

  /**
   * Reads the file, if the flag is given.
   *
   * @throws ParameterException if the file can't be read or is not valid
   */
  Optional<ScenarioFile> read(ScenarioFlags flags) {
    try {
      return source.isEmpty() ? Optional.empty() : Optional.of(source.get().read());
    } catch (MalformedScenarioException e) {
      throw flags.bad(e.getMessage());
    }
  }

  /** Whether the flag is given. */
  boolean isGiven() {
    return source.isPresent();
  }

  /** The flag and the file, if it is given. */
  List<String> words() {
    return source.map(given -> List.of("--scenario", given.text)).orElse(List.of());
  }

  /** The name of the file, without its directories, for a table. */
  String name() {
    return source.orElseThrow().file.map(Path::getFileName).map(Path::toString).orElse("given");
  }

  /** The command that repeats a test with the file. */
  String command(String verb, SystemUnderTest system, ScenarioFlags flags) {
    return command(verb, system, flags.words());
  }

  /** The command that repeats a test with the file and a seed. */
  String command(String verb, SystemUnderTest system, ScenarioFlags flags, long seed) {
    List<String> words = new ArrayList<>(flags.words());
    int given = words.indexOf(Settings.SEED.flag());
    if (given >= 0) {
      words.subList(given, given + 2).clear();
    }
    words.addAll(List.of(Settings.SEED.flag(), Long.toString(seed)));
    return command(verb, system, words);
  }

  private String command(String verb, SystemUnderTest system, List<String> flags) {
    List<String> words = new ArrayList<>(words());
    words.addAll(flags);
    return RepeatCommand.of(verb, system, words);
  }

  /** The command that repeats a comparison of real processes in the file's scenario. */
  String comparison(List<String> programs, List<String> nodeArgs, ScenarioFlags flags) {
    List<String> words = new ArrayList<>(List.of("compare", "--real"));
    words.addAll(programs);
    words.addAll(words());
    words.addAll(flags.words());
    return RepeatCommand.of(words, nodeArgs);
  }
}
