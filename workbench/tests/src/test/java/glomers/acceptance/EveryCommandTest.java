package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.OurProgram;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs every program through every command that simulates, because pairs of features fail where
 * each works alone.
 */
@Tag("slow")
class EveryCommandTest {
  private static final int INVALID = 1;

  @TempDir private Path directory;

  static List<String> ourPrograms() {
    return OurProgram.NAMES;
  }

  @ParameterizedTest
  @MethodSource("ourPrograms")
  void our_programs_fail_no_command(String name) throws Exception {
    Challenge challenge = OurProgram.named(name).orElseThrow().challenge();

    Map<String, CommandRun> runs = runAll(name, challenge);

    assertThat(runs.get("learn").status()).as(runs.get("learn").output()).isZero();
    if (challenge.compareTo(Challenge.C3C) < 0) {
      runs.remove("exhaustive"); // it cuts links
    }
    assertThat(runs)
        .allSatisfy(
            (command, run) -> assertThat(run.status()).as(run.output()).isNotEqualTo(INVALID));
  }

  @ParameterizedTest
  @EnumSource(
      names = {"STORM", "NEVER_ANSWERS_READS", "SKIPS_N1", "FORGETS_ON_N1", "THROWS_IN_TIMER"})
  void wrong_programs_get_a_verdict(LearnerProgram program) throws Exception {
    program.writeTo(directory);

    assertFails(runAll("mine", Challenge.C3C), "simulate", "seeds", "learn");
  }

  @Test
  void the_practice_program_gets_a_verdict() throws Exception {
    CommandRun.of(
        directory, "new", "3c", "mine", "--from", Part.HOME.resolve("docs/practice").toString());

    assertFails(runAll("mine", Challenge.C3C), "learn");
  }

  @Test
  void the_empty_handlers_of_a_new_project_get_a_verdict() throws Exception {
    run("new 3a mine");

    assertFails(runAll("mine", Challenge.C3A), "simulate", "seeds", "learn");
  }

  /** Runs all commands, and checks that those which judge the same runs agree. */
  private Map<String, CommandRun> runAll(String program, Challenge challenge) throws Exception {
    String scenario = " --challenge " + challenge.id() + " --time-limit 4";
    String simulate = "simulate " + program;
    String compare = "compare " + program + " " + partner(program, challenge) + scenario;
    Map<String, CommandRun> runs = new LinkedHashMap<>();
    runs.put("simulate", run(simulate + scenario + " --seed 1"));
    runs.put("analyze", run("analyze store/latest"));
    runs.put("compare", run(compare + " --seed 1"));
    runs.put("shrink", run(simulate + scenario + " --seed 1 --shrink"));
    assertThat(runs)
        .allSatisfy((command, run) ->
            assertThat(run.status()).as(run.output()).isEqualTo(runs.get("simulate").status()));

    runs.put("seeds", run(simulate + scenario + " --seeds 3"));
    runs.put("compare seeds", run(compare + " --seeds 3"));
    assertThat(runs.get("compare seeds").status()).isEqualTo(runs.get("seeds").status());

    runs.put("races", run(simulate + " --races"));
    runs.put("exhaustive", run(simulate + " --exhaustive --max-states 2000"));
    runs.put("learn", learn(program, challenge));
    return runs;
  }

  private CommandRun learn(String program, Challenge challenge) throws Exception {
    return OurProgram.NAMES.contains(program)
        ? SharedRun.of("./glomers learn " + program + " --once").run()
        : run("learn " + program + " --once --challenge " + challenge.id());
  }

  /**
   * Another program that passes the challenge, so that only the first decides a comparison's
   * verdict.
   */
  private static String partner(String program, Challenge challenge) {
    return OurProgram.ALL.stream()
        .filter(
            other -> other.challenge().compareTo(challenge) >= 0 && !other.name().equals(program))
        .findFirst()
        .orElseThrow()
        .name();
  }

  private static void assertFails(Map<String, CommandRun> runs, String... commands) {
    assertThat(Stream.of(commands).map(runs::get))
        .allSatisfy(run -> assertThat(run.status()).as(run.output()).isEqualTo(INVALID));
  }

  /** Runs a command, which must end with a verdict. */
  private CommandRun run(String command) throws Exception {
    CommandRun run = CommandRun.of(directory, command.split(" ", -1));
    assertThat(run.status()).as("%s%n%s", command, run.output()).isBetween(0, 2);
    return run;
  }
}
