package glomers.workbench.console;

import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The arguments with which the user chose a scenario, for commands that repeat a run. Immutable.
 *
 * @param file the value of {@code --scenario}
 * @param settings the other flags, with their values
 */
public record ScenarioArguments(Optional<String> file, List<String> settings) {
  /** Returns all of the arguments, in a new list. */
  public List<String> words() {
    List<String> words = new ArrayList<>(settings);
    file.ifPresent(given -> words.addAll(0, List.of("--scenario", given)));
    return words;
  }

  /** Returns the same arguments with another seed. */
  public ScenarioArguments withSeed(long seed) {
    List<String> words = new ArrayList<>(settings);
    int given = words.indexOf(Settings.SEED.flag());
    if (given >= 0) {
      words.subList(given, given + 2).clear();
    }
    words.addAll(List.of(Settings.SEED.flag(), Long.toString(seed)));
    return new ScenarioArguments(file, words);
  }

  /** Returns the command that repeats a run. Without a file, it spells out {@code scenario}. */
  public String command(String verb, SystemUnderTest system, Scenario scenario) {
    return file.isPresent()
        ? RepeatCommand.of(verb, system, words())
        : RepeatCommand.of(verb, system, scenario);
  }
}
