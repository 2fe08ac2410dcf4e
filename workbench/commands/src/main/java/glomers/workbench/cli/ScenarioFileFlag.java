package glomers.workbench.cli;

import glomers.workbench.compare.Comparison;
import glomers.workbench.console.ScenarioArguments;
import glomers.workbench.console.UsageException;
import glomers.workbench.scenario.file.MalformedScenarioException;
import glomers.workbench.scenario.file.ScenarioFile;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flag for a scenario file. It also takes the text of one, as commands to repeat a run do. */
@HelpSection.In(HelpSection.FAULTS)
final class ScenarioFileFlag {
  @Option(
      names = "--scenario",
      paramLabel = "FILE",
      description =
          "Read faults, operations and settings from this file. Flags override its settings.")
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
   * @throws UsageException if the file can't be read or is not valid
   */
  Optional<ScenarioFile> read() {
    try {
      return source.isEmpty() ? Optional.empty() : Optional.of(source.get().read());
    } catch (MalformedScenarioException e) {
      throw new UsageException(e.getMessage());
    }
  }

  /** Whether the flag is given. */
  boolean isGiven() {
    return source.isPresent();
  }

  /** The name of the file, without its directories, for a table. */
  String name() {
    return source
        .orElseThrow()
        .file
        .map(Path::getFileName)
        .map(Path::toString)
        .orElse(Comparison.INLINE);
  }

  /** Returns this flag and the scenario's other flags, as the user gave them. */
  ScenarioArguments arguments(ScenarioFlags flags) {
    return new ScenarioArguments(source.map(Source::text), flags.words());
  }
}
