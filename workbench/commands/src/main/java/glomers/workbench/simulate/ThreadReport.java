package glomers.workbench.simulate;

import glomers.workbench.checker.Verdict;
import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.NamedProgram.Use;
import glomers.workbench.console.Output;
import glomers.workbench.console.OwnProgram;
import glomers.workbench.console.Programs;
import glomers.workbench.console.UserException;
import glomers.workbench.finding.Phrases;
import glomers.workbench.learn.steps.ThreadFindings;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.Results;
import glomers.workbench.report.VerdictText;
import glomers.workbench.text.Line;
import glomers.workbench.text.Lines;
import glomers.workbench.threads.interleaving.Interleaving;
import glomers.workbench.threads.races.Race;
import glomers.workbench.threads.races.Races;
import glomers.workbench.threads.races.Sharing;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What threads can break in a program. Immutable.
 *
 * @param interleaving an order of calls that breaks it
 * @param remark why the check may have missed a mistake
 * @param omission why no interleaving was tried
 */
public record ThreadReport(
    List<Race> races,
    Optional<Interleaving> interleaving,
    Optional<String> remark,
    Optional<String> omission) {
  Verdict verdict() {
    if (!races.isEmpty() || interleaving.isPresent()) {
      return Verdict.INVALID;
    }
    return remark.isPresent() ? Verdict.UNKNOWN : Verdict.VALID;
  }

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

  /**
   * Compiles a program, and finds what threads can break in it.
   *
   * @throws UserException if it can't be compiled, loaded or simulated
   */
  public static ThreadReport of(NamedProgram named, List<String> given) throws UserException {
    List<String> args = named.args(given);
    LoadedProgram program = OwnProgram.load(named, Use.SIMULATION);
    Programs.checkArgs(SystemUnderTest.simulated(program.compiled().project(), program, args));
    try {
      ThreadFindings threads = new ThreadFindings(program, args);
      Races.Report races = threads.races();
      Optional<Interleaving> broken =
          Arrays.stream(Sharing.values())
              .filter(any -> !races.isOverrun()) // each search would wait as long again
              .flatMap(sharing -> threads.interleaving(sharing).stream())
              .findFirst();
      return new ThreadReport(races.races(), broken, threads.remark(), threads.omission());
    } catch (ProgramException e) {
      throw named.refusal(e.getMessage());
    }
  }

  /** Prints the results of the search, and returns the exit status. */
  public int print(String name, Output output) {
    if (output.json()) {
      Map<String, Object> results = new LinkedHashMap<>();
      results.put("valid?", verdict().toJson());
      results.put("races", races.stream().map(RaceJson::of).toList());
      results.put("interleavings", interleaving.stream().map(InterleavingJson::of).toList());
      remark.or(() -> omission).ifPresent(remark -> results.put("remarks", List.of(remark)));
      System.out.println(Results.json(results));
    } else if (verdict() == Verdict.VALID) {
      System.out.println(
          Lines.wrapped(
              name
                  + ": no data races were found"
                  + omission
                      .map("; "::concat)
                      .orElse(", and the program worked in every interleaving that was tried")));
    } else {
      print(name);
    }
    return VerdictText.exitStatus(verdict());
  }

  private void print(String name) {
    if (!races.isEmpty()) {
      System.out.println(name + ": " + Phrases.count(races.size(), "race"));
    }
    for (Race race : races) {
      System.out.println(new Line("  ", race.text()).wrapped());
      race.source().forEach(line -> System.out.println("    " + line));
    }
    if (interleaving.isPresent()) {
      System.out.println(name + ": this thread interleaving breaks the program");
      interleaving.get().table().forEach(line -> System.out.println("  " + line));
      System.out.println(new Line("  ", interleaving.get().failure().text()).wrapped());
    }
    remark.ifPresent(remark -> System.out.println(Lines.wrapped(name + ": " + remark)));
  }
}
