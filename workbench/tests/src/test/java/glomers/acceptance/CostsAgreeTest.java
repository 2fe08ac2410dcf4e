package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.docs.BrokenPart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code learn} and {@code compare} measure a learner's program with the same seeds. */
@Tag("slow")
class CostsAgreeTest {
  @TempDir Path directory;

  @Test
  void learn_and_compare_print_the_same_figures() throws Exception {
    write("RETRY_INTERVAL, ", "RETRY_INTERVAL.multipliedBy(2), ");
    String learn = run("learn mine --once --repeat 2 -- --relay origin").output();
    String compare = run("compare mine 3c --no-report -- --relay origin").output();
    String seeds = run("compare mine 3c --no-report --seeds 30 -- --relay origin").output();

    assertThat(learn)
        .containsOnlyOnce("Costs in challenge 3c (partitions), median over 30 seeds:")
        .containsSubsequence(
            "All steps pass",
            "Costs in",
            "compare ",
            "mine --challenge 3c --seeds 30 -- --relay origin");
    List<String> swept = figures(seeds, "mine"); // the second figure is the bytes
    assertThat(figures(learn, "yours"))
        .isEqualTo(figures(compare, "mine"))
        .containsExactly(swept.get(0), swept.get(2), swept.get(3))
        .isNotEqualTo(figures(learn, "3c origin"));
    for (String ours : List.of("3c flood", "3c origin")) {
      assertThat(figures(learn, ours)).isEqualTo(figures(compare, ours));
    }
  }

  @Test
  void a_program_that_sends_much_gets_fewer_seeds_in_every_row_and_in_the_command()
      throws Exception {
    write("RETRY_INTERVAL, ", "Duration.ofMillis(50), ");

    String learn = run("learn mine --once --skip quiet").output();
    Matcher title = Pattern.compile("median over (\\d+) seeds").matcher(learn);

    assertThat(title.find()).as(learn).isTrue();
    String seeds = title.group(1);
    assertThat(Integer.parseInt(seeds)).isLessThan(30);
    assertThat(learn)
        .contains("--challenge 3c --seeds " + seeds + "\n")
        .containsPattern("3c origin +%1$s of %1$s ".formatted(seeds));
  }

  @ParameterizedTest
  @ValueSource(strings = {"3a-queue", "3b", "3b-patient", "3c", "3e-batchtree", "crash-disk"})
  void our_solutions_keep_all_their_seeds(String program) throws Exception {
    assertThat(SharedRun.of("./glomers learn " + program + " --once").run().output())
        .contains("All steps pass")
        .doesNotContain("to save time");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --challenge 3c"})
  void a_failed_seed_makes_the_comparison_invalid_unless_the_user_chose_the_run(String flag)
      throws Exception {
    write(
        "RETRY_INTERVAL, ",
        "Duration.ofSeconds(9), ",
        "() -> sendUntilAcked(pending)",
        "() -> node.send(pending.peer, new Broadcast(pending.value))");
    String command = "compare mine 3b --no-report" + flag;
    CommandRun run = run(command + " -- --relay origin");

    assertThat(run.status()).isOne();
    assertThat(run.output())
        .containsPattern(
            "\nThe program mine fails challenge 3c with seed (\\d+)\\. It has 10 valid runs out of 30\\.\n.*\n.*simulate .* --seed \\1 -- ");
    assertThat(run(command + " --seed 1 -- --relay origin").status()).isZero();
    assertThat(run(command + " --json -- --relay origin").status()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "--challenge 3b, true",
    "3a 3b --challenge=crash, true",
    "--challenge 3b --seed 1, false",
    "--challenge 3b --strict, false",
    "--challenge 3b --rate 10, false",
    "--time-limit 1, false",
    "--challenge 3a, false",
    "3a 3b --challenge 3e, false"
  })
  void a_challenge_with_costs_gets_many_seeds_if_no_flag_changes_it(String flags, boolean isSwept)
      throws Exception {
    String output = run("compare --no-report " + flags).output();

    assertThat(output.contains("median over 30 seeds")).as(output).isEqualTo(isSwept);
    assertThat(output.contains("Results can vary by seed")).as(output).isEqualTo(!isSwept);
  }

  @Test
  void the_verdict_counts_the_runs_that_the_table_of_costs_counts() throws Exception {
    write();
    assertThat(run("compare mine --challenge 3b --no-report").output())
        .contains("Verdict for your program: 30 of 30 runs valid\n");
  }

  @ParameterizedTest
  @CsvSource({"3b, '90 of 120 runs valid (not valid: 3a)'", "crash, 30 of 150 runs valid"})
  void an_intended_failure_is_not_repeated_below_the_verdict(String challenge, String verdict)
      throws Exception {
    CommandRun run = run("compare --no-report --challenge " + challenge);
    assertThat(run.output()).doesNotContain("seed 0").contains(verdict);
    assertThat(run.status()).isOne();
  }

  /** Writes a copy of part 3c, in which each second text replaces the one before it. */
  private void write(String... edits) throws IOException {
    Path part = BrokenPart.source(Path.of("part-3c.md"));
    String source = Files.readString(part);
    for (int i = 0; i < edits.length; i += 2) {
      source = source.replace(edits[i], edits[i + 1]);
    }
    Files.writeString(
        Files.createDirectory(directory.resolve("mine")).resolve(part.getFileName()), source);
  }

  private CommandRun run(String command) throws Exception {
    return CommandRun.of(directory, command.split(" "));
  }

  private static List<String> figures(String output, String label) {
    Matcher row = Pattern.compile(label + " +30 of 30 +(.*)").matcher(output);
    assertThat(row.find()).as(output).isTrue();
    return List.of(row.group(1).split("  +"));
  }
}
