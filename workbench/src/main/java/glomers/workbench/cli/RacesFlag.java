package glomers.workbench.cli;

import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Phrases;
import glomers.workbench.interleaving.Interleaving;
import glomers.workbench.races.Race;
import glomers.workbench.report.Results;
import glomers.workbench.report.VerdictText;
import glomers.workbench.text.Line;
import glomers.workbench.text.Lines;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code --races} flag, which searches a program for data races and failing interleavings. */
final class RacesFlag {
  private static final String RACES = "--races";
  private static final Set<String> COMPATIBLE_FLAGS = Set.of(RACES, "--program", "--json");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = RACES,
      description = "Find thread races in the program, and an order of calls that breaks it.")
  private boolean races;

  /** A data race as it appears in the output of {@code --json}. */
  record RaceJson(String text, List<String> source) {
    static RaceJson of(Race race) {
      return new RaceJson(race.text(), race.source());
    }
  }

  /** A failing interleaving as it appears in the output of {@code --json}. */
  record InterleavingJson(String text, List<String> table) {
    static InterleavingJson of(Interleaving found) {
      return new InterleavingJson(found.failure().text(), found.table());
    }
  }

  /** Whether {@code --races} was given. Reports a usage error if another flag conflicts with it. */
  boolean wanted(ScenarioFlags flags) {
    for (OptionSpec option : command.commandLine().getParseResult().matchedOptions()) {
      if (races && !COMPATIBLE_FLAGS.contains(option.longestName())) {
        throw flags.bad(
            option.longestName() + " and " + RACES + " don't go together: it makes its own run");
      }
    }
    return races;
  }

  /** Prints the results of the search, and returns the exit status. */
  static int print(String name, OwnProgram.ThreadReport found, StoreFlags store) {
    if (store.json()) {
      Map<String, Object> results = new LinkedHashMap<>();
      results.put("valid?", found.verdict().toJson());
      results.put("races", found.races().stream().map(RaceJson::of).toList());
      results.put(
          "interleavings", found.interleaving().stream().map(InterleavingJson::of).toList());
      found.remark().ifPresent(remark -> results.put("remarks", List.of(remark)));
      System.out.println(Results.json(results));
    } else if (found.verdict() == Verdict.VALID) {
      System.out.println(
          Lines.wrapped(
              name
                  + ": no state is shared between threads without a lock, and no order of calls that"
                  + " was tried breaks the program"));
    } else {
      print(name, found);
    }
    return VerdictText.exitStatus(found.verdict());
  }

  private static void print(String name, OwnProgram.ThreadReport found) {
    if (!found.races().isEmpty()) {
      System.out.println(name + ": " + Phrases.count(found.races().size(), "race"));
    }
    for (Race race : found.races()) {
      System.out.println(new Line("  ", race.text()).wrapped());
      race.source().forEach(line -> System.out.println("    " + line));
    }
    found
        .interleaving()
        .ifPresent(
            interleaving -> {
              System.out.println(name + ": this order of calls breaks it");
              interleaving.table().forEach(line -> System.out.println("  " + line));
              System.out.println(new Line("  ", interleaving.failure().text()).wrapped());
            });
    found.remark().ifPresent(remark -> System.out.println(Lines.wrapped(name + ": " + remark)));
  }
}
