package glomers.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.run.Sweep;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.SeedRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures what {@code learn} misses: changes one line of a correct program at a time, and writes
 * the results to {@code target/mutants.tsv}. No build runs it, because it takes about ten minutes:
 *
 * <pre>
 * mvn -pl workbench/tests -am test -Dtest=Mutants -Dsurefire.failIfNoSpecifiedTests=false
 * </pre>
 */
final class Mutants {
  private static final int SEEDS = 1000;

  /** For a mutant that {@code learn} stops. Fewer seeds can only make the figure worse. */
  private static final int FEW_SEEDS = 30;

  private static final String EXERCISES = "../../docs/exercises/src/main/java/glomers/exercises/";

  private record Program(String file, Challenge challenge) {}

  private record Change(String name, String pattern, String replacement) {}

  private record Mutant(Program program, String name, List<String> lines) {}

  private static final List<Program> PROGRAMS =
      List.of(
          new Program(
              "../../part-3c/src/main/java/glomers/part3c/FaultTolerantBroadcast.java",
              Challenge.C3C),
          new Program(EXERCISES + "antientropy/AntiEntropyBroadcast.java", Challenge.C3C),
          new Program(EXERCISES + "backoff/BackoffBroadcast.java", Challenge.C3C),
          new Program(EXERCISES + "batch/BatchBroadcast.java", Challenge.C3C),
          new Program(EXERCISES + "disk/DiskBroadcast.java", Challenge.CRASH),
          new Program(EXERCISES + "service/ValuesInStore.java", Challenge.CRASH),
          new Program(EXERCISES + "group/GroupCommitBroadcast.java", Challenge.CRASH));

  private static final List<Change> CHANGES =
      List.of(
          new Change("negated", "\\bif \\((.*)\\) \\{", "if (!($1)) {"),
          new Change("or for and", " && ", " || "),
          new Change("without not", "-> !", "-> "),
          new Change("deleted", "^ {4,}(?!return|node\\.on|StdioNode|this\\.)\\w.*;( //.*)?$", ""),
          new Change("on failure, too", "thenAccept\\((\\w+) ->", "whenComplete(($1, error) ->"),
          new Change("clears", "(\\w+)\\.remove\\((\\w+|new .*\\))\\)", "$1.clear()"),
          new Change("clears", "\\w+\\.forEach\\((.*)::remove\\)", "$1.clear()"),
          new Change("at once", "whenSafe\\(\\(\\) -> (.*)\\);", "$1;"),
          new Change("only the first", "\\.forEach\\(", ".stream().limit(1).forEach("),
          new Change(
              "only twenty",
              "List\\.copyOf\\(([\\w.]+(\\(\\w+\\))?)\\)",
              "$1.stream().limit(20).toList()"));

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void learn_stops_29_in_30_of_the_mutants_that_lose_a_value(@TempDir Path directory)
      throws Exception {
    List<String> rows = new ArrayList<>(List.of("mutant\tloses a value\tis stopped"));
    List<String> missed = new ArrayList<>();
    int losing = 0;
    for (Mutant mutant : mutants()) {
      Path project = Files.createTempDirectory(directory, "mutant");
      Files.write(project.resolve(Path.of(mutant.program.file).getFileName()), mutant.lines);
      if (ProgramCompiler.ofThisJdk().compile(JavaProject.of(project)) instanceof Compiled code) {
        Challenge challenge = mutant.program.challenge;
        boolean stopped =
            CommandRun.of(project, "learn", ".", "--challenge", challenge.id(), "--once").status()
                == 1;
        boolean loses = loses(LoadedProgram.load(code), challenge, stopped ? FEW_SEEDS : SEEDS);
        losing += loses ? 1 : 0;
        if (loses && !stopped) {
          missed.add(mutant.name);
        }
        rows.add(mutant.name + "\t" + loses + "\t" + stopped);
        Files.write(Path.of("target/mutants.tsv"), rows);
      }
    }
    rows.add("stopped %s of %s that lose a value".formatted(losing - missed.size(), losing));
    Files.write(Path.of("target/mutants.tsv"), rows);
    assertThat(losing).isGreaterThanOrEqualTo(30);
    assertThat(missed).hasSizeLessThanOrEqualTo(losing / 30);
  }

  private static List<Mutant> mutants() throws IOException {
    List<Mutant> mutants = new ArrayList<>();
    for (Program program : PROGRAMS) {
      Path file = Path.of(program.file);
      List<String> lines = Files.readAllLines(file);
      for (int i = 0; i < lines.size(); i++) {
        for (Change change : CHANGES) {
          List<String> changed = new ArrayList<>(lines);
          changed.set(i, lines.get(i).replaceFirst(change.pattern, change.replacement));
          if (!changed.equals(lines)) {
            String name = "%s:%s %s".formatted(file.getFileName(), i + 1, change.name);
            mutants.add(new Mutant(program, name, changed));
          }
        }
      }
    }
    return mutants;
  }

  /**
   * A mutant that is stopped may make a storm, which is slow to simulate: one such run is enough.
   */
  private static boolean loses(LoadedProgram program, Challenge challenge, int seeds)
      throws InterruptedException {
    AtomicBoolean lost = new AtomicBoolean();
    Sweep.runWhile(
        SeedRange.count(seeds),
        seed -> Simulation.run(ScenarioBuilder.of(challenge).seed(seed).build(), program),
        outcome -> {
          lost.set(lacksAValue(outcome));
          return !lost.get() && (outcome.completed() || seeds == SEEDS);
        });
    return lost.get();
  }

  private static boolean lacksAValue(Outcome outcome) {
    return outcome.completed()
        && (!outcome.workload().lost().isEmpty()
            || outcome.findings().stream().anyMatch(one -> one.is(FindingKind.NOT_EVERYWHERE)));
  }
}
