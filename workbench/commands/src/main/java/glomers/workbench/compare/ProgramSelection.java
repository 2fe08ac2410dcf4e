package glomers.workbench.compare;

import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.NamedProgram.Ours;
import glomers.workbench.console.NamedProgram.Use;
import glomers.workbench.console.ProgramWord;
import glomers.workbench.console.Programs;
import glomers.workbench.console.UserException;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which programs a comparison runs, in which order, and under which labels. Immutable.
 *
 * @param given the programs on the command line, in order
 * @param hasCrashes whether nodes crash in any of the scenarios
 */
record ProgramSelection(List<NamedProgram> given, boolean hasCrashes) {
  /**
   * Loads the programs, and arranges them for the comparison.
   *
   * @param args the arguments to pass to the user's programs
   * @param defaultScenarios the default scenarios by name; empty if the user chose a scenario
   * @param compared the challenge on which to compare the programs, if the user chose one
   */
  Lineup lineup(
      List<String> args,
      Use use,
      Map<String, Scenario> defaultScenarios,
      Optional<Challenge> compared)
      throws UserException {
    List<NamedProgram> named = named();
    Map<NamedProgram, ComparedProgram> all = new LinkedHashMap<>();
    load(args, use)
        .forEach((program, system) ->
            all.put(
                program,
                program instanceof Ours ours
                    ? ComparedProgram.ours(
                        system, ours.program(), named.contains(ours) ? defaultScenarios : Map.of())
                    : ComparedProgram.own(system, defaultScenarios)));
    Stream<Challenge> aims = all.values().stream().flatMap(it -> it.aim().stream());
    for (Challenge aim : Stream.concat(aims, compared.stream()).toList()) {
      Ours solution = new Ours(OurProgram.solving(aim));
      if (aim.targets().isPresent() && !runsOnlyNamed() && !all.containsKey(solution)) {
        all.put(solution, ComparedProgram.ours(load(solution, use), solution.program(), Map.of()));
      }
    }
    return new Lineup(
        List.copyOf(all.values()),
        named.stream().map(all::get).toList(),
        pair().stream().map(all::get).toList(),
        compared);
  }

  /** Returns the programs that the user named, each once. A name like 3c selects all variants. */
  private List<NamedProgram> named() {
    return distinct(given.stream().flatMap(ProgramSelection::variants));
  }

  /** Whether to run only the programs that the user named, without adding the workbook's own. */
  private boolean runsOnlyNamed() {
    return named().size() > 1;
  }

  /**
   * Returns the two programs to show side by side, or none if {@link #runsOnlyNamed} is false. For
   * example, {@code 3c my-3c} pairs 3c with my-3c, rather than pairing two variants of 3c.
   */
  private List<NamedProgram> pair() {
    Stream<NamedProgram> first = given.stream().flatMap(program -> variants(program).limit(1));
    return runsOnlyNamed()
        ? distinct(Stream.concat(first, named().stream())).subList(0, 2)
        : List.of();
  }

  private List<NamedProgram> all() {
    if (runsOnlyNamed()) {
      return named();
    }
    List<NamedProgram> all = new ArrayList<>(OurProgram.parts().stream().map(Ours::new).toList());
    if (hasCrashes) {
      all.add(new Ours(OurProgram.solving(Challenge.CRASH)));
    }
    all.addAll(named());
    return distinct(all.stream());
  }

  /** Loads all programs. A user's program is labelled with its path if its name is ambiguous. */
  private Map<NamedProgram, SystemUnderTest> load(List<String> args, Use use) throws UserException {
    Map<NamedProgram, SystemUnderTest> systems = new LinkedHashMap<>();
    for (NamedProgram program : all()) {
      systems.put(
          program, program instanceof Ours ours ? load(ours, use) : program.load(args, use));
    }
    List<String> taken = systems.values().stream().map(SystemUnderTest::label).toList();
    systems.replaceAll((program, system) ->
        program instanceof Ours || Collections.frequency(taken, system.label()) == 1
            ? system
            : system.withLabel(pathLabel(program)));
    return systems;
  }

  private static String pathLabel(NamedProgram program) {
    return (OurProgram.NAMES.contains(program.name()) ? "./" : "") + program.name();
  }

  private SystemUnderTest load(Ours ours, Use use) throws UserException {
    SystemUnderTest system =
        ours.program().isExercise()
            ? ours.load(List.of(), use)
            : Programs.part(ours.program(), use);
    return given.contains(ours) ? system : system.byDirectory();
  }

  /** Removes duplicate programs, even if their paths are spelled differently. */
  private static List<NamedProgram> distinct(Stream<NamedProgram> programs) {
    List<NamedProgram> kept = new ArrayList<>();
    for (NamedProgram program : programs.toList()) {
      if (kept.stream().noneMatch(it -> ProgramWord.isSame(it, program))) {
        kept.add(program);
      }
    }
    return kept;
  }

  private static Stream<NamedProgram> variants(NamedProgram program) {
    return program instanceof Ours ours
        ? ours.program().variants().stream().map(Ours::new)
        : Stream.of(program);
  }
}
