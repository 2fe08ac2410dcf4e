package glomers.workbench.cli;

import glomers.workbench.cli.NamedProgram.Executable;
import glomers.workbench.cli.NamedProgram.Ours;
import glomers.workbench.cli.NamedProgram.Use;
import glomers.workbench.page.ComparedProgram;
import glomers.workbench.page.Lineup;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which programs a comparison runs, in which order, and under which labels. Immutable.
 *
 * @param given the programs of the command line, in its order
 * @param hasCrashes whether nodes crash in one of the scenarios
 */
record ProgramSelection(List<NamedProgram> given, boolean hasCrashes) {
  private static final Ours DISK = new Ours(OurProgram.solving(Challenge.CRASH));

  /**
   * Loads the programs.
   *
   * @param args the arguments of the user's programs
   * @param unasked the scenarios that the user did not choose, by name
   * @param compared the challenge that the user chose
   */
  Lineup lineup(
      List<String> args, Use use, Map<String, Scenario> unasked, Optional<Challenge> compared)
      throws UserException {
    List<NamedProgram> named = named();
    Map<NamedProgram, ComparedProgram> all = new LinkedHashMap<>();
    load(args, use)
        .forEach(
            (program, system) ->
                all.put(
                    program,
                    program instanceof Ours ours
                        ? ComparedProgram.ours(
                            system, ours.program(), named.contains(ours) ? unasked : Map.of())
                        : ComparedProgram.own(system, unasked)));
    return new Lineup(
        List.copyOf(all.values()),
        named.stream().map(all::get).toList(),
        pair().stream().map(all::get).toList(),
        compared);
  }

  /** Whether a word names one of the programs. */
  boolean hasWords() {
    return given.stream().anyMatch(program -> program.flag().isEmpty());
  }

  /** The given programs, with a part's variants in its place. */
  private List<NamedProgram> named() {
    return distinct(given.stream().flatMap(ProgramSelection::variants));
  }

  /** Whether the named programs run without our parts. */
  private boolean areAlone() {
    return hasWords() && named().size() > 1;
  }

  /** The first two that were named. In {@code 3c my-3c}, these are not the variants of 3c. */
  private List<NamedProgram> pair() {
    Stream<NamedProgram> first = given.stream().flatMap(program -> variants(program).limit(1));
    return areAlone() ? distinct(Stream.concat(first, named().stream())).subList(0, 2) : List.of();
  }

  private List<NamedProgram> all() {
    if (areAlone()) {
      return named();
    }
    List<NamedProgram> all = new ArrayList<>(OurProgram.parts().stream().map(Ours::new).toList());
    if (hasCrashes) {
      all.add(DISK);
    }
    named().stream().sorted(Comparator.comparing(Executable.class::isInstance)).forEach(all::add);
    return distinct(all.stream());
  }

  /** A user's program has its path as its label if its name is taken. */
  private Map<NamedProgram, SystemUnderTest> load(List<String> args, Use use) throws UserException {
    Map<NamedProgram, SystemUnderTest> systems = new LinkedHashMap<>();
    for (NamedProgram program : all()) {
      systems.put(
          program, program instanceof Ours ours ? load(ours, use) : program.load(args, use));
    }
    // Scripts rely on the labels of a comparison without words: disk, and 3b for a project mine/3b.
    if (!hasWords()) {
      systems.computeIfPresent(DISK, (disk, system) -> system.withName("disk"));
    }
    List<String> taken =
        systems.values().stream()
            .filter(system -> hasWords() || !system.isPart())
            .map(SystemUnderTest::label)
            .toList();
    systems.replaceAll(
        (program, system) ->
            program instanceof Ours || Collections.frequency(taken, system.label()) == 1
                ? system
                : system.withLabel(pathLabel(program)));
    return systems;
  }

  private String pathLabel(NamedProgram program) {
    return (hasWords() && OurProgram.NAMES.contains(program.name()) ? "./" : "") + program.name();
  }

  private SystemUnderTest load(Ours ours, Use use) throws UserException {
    SystemUnderTest system =
        ours.program().isExercise() ? ours.load(List.of(), use) : Programs.part(ours.program());
    return given.contains(ours) ? system : system.byDirectory();
  }

  /** Without words, each way to write a path has its own row, which scripts may rely on, too. */
  private List<NamedProgram> distinct(Stream<NamedProgram> programs) {
    List<NamedProgram> kept = new ArrayList<>();
    for (NamedProgram program : programs.distinct().toList()) {
      if (!hasWords() || kept.stream().noneMatch(it -> ProgramWord.isSame(it, program))) {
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
