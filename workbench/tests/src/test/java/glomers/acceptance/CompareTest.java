package glomers.acceptance;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.docs.BrokenPart;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.RepeatCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The command {@code compare}, with any scenario and any program. */
@Tag("golden")
class CompareTest {
  private static final List<String> PARTS =
      OurProgram.parts().stream().map(OurProgram::label).toList();

  @TempDir Path directory;

  @Test
  void with_any_flag_of_a_scenario_all_programs_run_in_that_scenario() throws Exception {
    CommandRun run = compare("--json", "--nemesis", "loss", "--time-limit", "5", "--seed", "3");
    assertThat(run.status()).isEqualTo(1);
    List<String> names = new ArrayList<>();
    for (JsonNode row : new JsonMapper().readTree(run.output())) {
      String name = row.get("node").asString();
      names.add(name);
      boolean retries = !name.equals("3a") && !name.equals("3b");
      assertThat(row.get("challenge").asString()).isEqualTo("as the flags say");
      assertThat(row.at("/results/nemesis/faults/0/fault").asString()).isEqualTo("loss");
      assertThat(row.get("retries").asLong() > 0).as(name).isEqualTo(retries);
      assertThat(row.at("/results/valid?").asBoolean()).as(name).isEqualTo(retries);
      assertThat(row.at("/results/command").asString()).contains("--nemesis loss", "--seed 3");
    }
    assertThat(names).isEqualTo(PARTS);
  }

  @Test
  void with_a_scenario_file_all_programs_run_in_its_scenario() throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("cut.json"),
            """
            {"node-count": 2,
             "operations": [{"at": "0 s", "node": "n0", "broadcast": 0},
                            {"at": "1 s", "node": "n1", "read": true}],
             "faults": [{"fault": "partition", "from": "0 s", "to": "1 s", "cut": ["n0 -> n1"]}]}
            """);
    CommandRun run = compare("--scenario", file.toString());
    assertThat(run.status()).isEqualTo(1);
    assertGolden("scenario-file", run.output());
    assertThat(run.output().lines()).allMatch(line -> line.length() <= 100);
    CommandRun json = compare("--json", "--scenario", file.toString(), "--latency", "1");
    assertThat(new JsonMapper().readTree(json.output()).get(3).at("/results/command").asString())
        .isEqualTo("./glomers simulate 3c --scenario cut.json --latency 1 -- --relay origin");
  }

  @Test
  void the_last_line_sums_up_all_rows_of_the_users_scenario_and_the_seed_is_1() throws Exception {
    CommandRun run = compare("--time-limit", "2", "--topology", "line", "--concurrency", "2n");
    assertGolden("custom-scenario", run.output());
    assertThat(run.status()).isEqualTo(1);
    CommandRun good = compare("--challenge", "3a", "--time-limit", "1", "--no-report");
    assertGolden("challenge-3a", good.output());
    assertThat(good.status()).isZero();
  }

  @Tag("slow")
  @Test
  void without_flags_each_part_runs_in_each_challenge_and_the_seed_is_1() throws Exception {
    CommandRun run = compare("--json");
    List<String> rows = new ArrayList<>();
    for (JsonNode row : new JsonMapper().readTree(run.output())) {
      rows.add(row.get("challenge").asString() + " " + row.get("node").asString());
      assertThat(row.at("/results/seed").asLong()).isEqualTo(1);
    }
    assertThat(rows).hasSize(16).startsWith("3a 3a", "3a 3b", "3a 3c flood", "3a 3c origin");
    assertThat(run.status()).isZero();
  }

  @Test
  void the_lesson_follows_the_results_and_only_our_programs_fail_as_intended() throws Exception {
    Path copy = Files.createDirectories(directory.resolve("mine/3a"));
    Files.copy(BrokenPart.source(Path.of("part-3a.md")), copy.resolve("SingleNodeBroadcast.java"));
    CommandRun run = compare("--program", "mine/3a", "--time-limit", "2", "--no-report");
    assertGolden("as-intended", run.output());
    assertThat(run.output().lines()).allMatch(line -> line.length() <= 80);
  }

  @Test
  void every_row_that_is_not_valid_says_why() throws Exception {
    CommandRun lossy = compare("--nemesis", "loss,pause", "--time-limit", "5", "--strict");
    CommandRun unavailable = compare("--nemesis", "pause", "--availability", "total");
    CommandRun nothing = compare("--rate", "0.001", "--time-limit", "1");
    for (CommandRun run : List.of(lossy, unavailable, nothing)) {
      List<String> lines = run.output().lines().toList();
      assertThat(lines).anyMatch(line -> line.matches("3. .* (invalid|unknown) .*"));
      for (int i = 0; i < lines.size(); i++) {
        if (lines.get(i).matches("3. .* (invalid|unknown) .*")) {
          assertThat(lines.get(i + 1)).as("a sentence, not columns").matches(" {10}\\S+( \\S+)+");
        }
      }
    }
  }

  @Tag("slow")
  @Test
  void a_program_of_the_user_from_its_source_is_compared_in_virtual_time() throws Exception {
    Path own = Part.HOME.resolve("part-3b");
    CommandRun run = compare("--program", own.toString(), "--challenge", "3b");
    assertThat(run.output())
        .containsPattern("part-3b +valid +0 ")
        .contains("Verdict for your program: 30 of 30 runs valid");
    assertThat(run.status()).isZero();
    CommandRun json = compare("--json", "--program", own.toString(), "--challenge", "3c");
    assertThat(new JsonMapper().readTree(json.output()).get(4).at("/results/command").asString())
        .startsWith(
            "./glomers simulate --program "
                + RepeatCommand.quoted(own.toRealPath().toString())
                + " --node-count 5 ");
    assertThat(json.status()).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void a_project_counts_in_the_scenarios_that_its_challenge_covers() throws Exception {
    CommandRun run =
        compare(
            "--program",
            project("a", "3a", "3a"),
            "--program",
            project("b", "3b", "3b"),
            "--seed",
            "2");
    assertGolden("own-challenges", run.output());
    assertThat(run.status()).isZero();
  }

  @Test
  @Tag("slow")
  void a_project_that_fails_what_it_is_written_for_or_names_no_challenge_is_invalid()
      throws Exception {
    CommandRun run =
        compare(
            "--no-report",
            "--program",
            project("b", "3b", "3a"),
            "--program",
            project("c", "3c", "3b"),
            "--program",
            project("unnamed", "", "3b"));
    assertGolden("failing-projects", run.output());
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void a_project_counts_in_any_scenario_that_the_user_chooses() throws Exception {
    String project = project("a", "3a", "3a");
    Files.writeString(
        directory.resolve("two.json"), "{\"node-count\": 2, \"time-limit\": \"2 s\"}");
    for (String flag : List.of("--challenge=3b", "--time-limit=2", "--scenario=two.json")) {
      CommandRun run = compare("--program", project, "--no-report", flag);
      assertGolden("chosen" + flag, run.output());
      assertThat(run.status()).isEqualTo(1);
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3b 3c                       | 3b, 3c flood, 3c origin               | these programs: 3 of 3 runs
          3c                          | 3c flood, 3c origin                   | these programs: 2 of 2 runs
          3c-origin 3a-queue 3c       | 3c origin, 3a-queue, 3c flood         | these programs: 2 of 3 runs
          3b 3b                       | {parts}                               | 3b: 1 of 1 run
          3c-batch                    | {parts}, 3c-batch                     | 3c-batch: 1 of 1 run
          b ./b                       | {parts}, b                            | your program: 1 of 1 run
          c --program b 3a b/../c     | c, b, 3a                              | your programs: 2 of 2 runs
          3a c -- --relay origin      | 3a, c                                 | your program: 1 of 1 run
          3b mine/3b                  | 3b, mine/3b                           | your program: 1 of 1 run
          --program b --program ./b   | {parts}, b                            | your program: 1 of 1 run
          --program c --program b     | c, b                                  | your programs: 2 of 2 runs
          """)
  void the_named_programs_run_in_their_order_and_none_twice(
      String words, String labels, String covered) throws Exception {
    project("b", "3b", "3b");
    project("c", "3c", "3c");
    project("mine/3b", "3b", "3b");
    String json = compare(("--json --no-report --time-limit 2 " + words).split(" ")).output();
    assertThat(new JsonMapper().readTree(json).valueStream().map(row -> row.get("node").asString()))
        .containsExactly(labels.replace("{parts}", String.join(", ", PARTS)).split(", "));
    assertThat(compare(("--no-report --time-limit 2 " + words).split(" ")).output())
        .contains("Verdict for " + covered + " valid")
        .doesNotContain("chapter 1");
  }

  @Test
  @Tag("slow")
  void a_word_decides_where_its_program_counts_and_one_for_crash_adds_that_challenge()
      throws Exception {
    CommandRun run = compare("3b-topology", "crash-group", "--no-report");
    assertGolden("exercises", run.output());
    assertThat(run.status()).isZero();
  }

  @Test
  @Tag("slow")
  void a_project_that_fails_a_run_that_does_not_count_is_told_why_and_how_to_judge_it()
      throws Exception {
    CommandRun run = compare(project("a", "3a", "3b"), "3c-origin", "--no-report");
    assertGolden("run-that-does-not-count", run.output());
    assertThat(run.status()).isZero();
  }

  @Test
  void a_valid_run_that_strict_would_fail_names_its_finding() throws Exception {
    CommandRun run = compare("3a", "3b", "--node-count", "1", "--repeat-values");
    assertGolden("finding", run.output());
    assertThat(run.output()).contains("duplicate-in-read");
    assertThat(run.status()).isZero();
    assertGolden(
        "finding-strict",
        compare("3a", "3b", "--node-count", "1", "--repeat-values", "--strict").output());
  }

  @Test
  void the_command_of_our_program_with_a_disk_does_not_run_a_directory_of_its_name()
      throws Exception {
    String mine = project("crash-disk", "3b", "3b");
    CommandRun run = compare(mine, "--challenge=crash", "--time-limit=1", "--json", "--no-report");
    assertThat(
            new JsonMapper()
                .readTree(run.output())
                .get(PARTS.size())
                .at("/results/command")
                .asString())
        .containsPattern("simulate --program .*exercises/disk");
  }

  /** Makes a project that names a challenge, and has the source of a part. */
  private String project(String name, String challenge, String part) throws Exception {
    Path project = Files.createDirectories(directory.resolve(name));
    Path source = BrokenPart.source(Path.of("part-" + part + ".md"));
    Files.copy(source, project.resolve(source.getFileName()));
    Files.writeString(project.resolve("pom.xml"), "<challenge>" + challenge + "</challenge>");
    return name;
  }

  @Tag("slow")
  @Test
  void several_programs_of_the_same_name_have_their_paths_as_labels() throws Exception {
    String source = Files.readString(BrokenPart.source(Path.of("part-3b.md")));
    String silent = source.replace("node.peers().forEach", "List.<String>of().forEach");
    for (String student : List.of("anna", "ben")) {
      Path file = directory.resolve(student).resolve("my-3b/MultiNodeBroadcast.java");
      Files.createDirectories(file.getParent());
      Files.writeString(file, student.equals("ben") ? silent : source);
    }
    CommandRun run =
        compare("--program", "anna/my-3b", "--program", "ben/my-3b", "--challenge", "3b");
    assertGolden("same-name", run.output());
    assertThat(run.status()).isEqualTo(1);
  }

  @Tag("slow")
  @Test
  void our_program_with_a_disk_runs_if_nodes_crash_and_is_not_taken_for_the_users()
      throws Exception {
    Path copy = Files.createDirectories(directory.resolve("mine/disk"));
    Files.copy(BrokenPart.source(Path.of("part-3b.md")), copy.resolve("MultiNodeBroadcast.java"));
    CommandRun run = compare("--program", "mine/disk", "--challenge", "crash", "--node-count", "3");
    assertGolden("disk", run.output());
  }

  @Test
  @Tag("slow")
  void our_program_with_a_disk_also_runs_as_a_process() throws Exception {
    CommandRun run =
        compare("--real", "--nemesis", "blackout", "--node-count", "1", "--time-limit", "0.5");
    assertThat(run.output())
        .startsWith("Running 5 tests ")
        .contains("\ncrash-disk ", "Verdict for all programs: ");
  }

  @Test
  @Tag("slow")
  void a_program_of_the_user_is_compared_with_the_parts_and_all_run_as_processes()
      throws Exception {
    Path own = Part.HOME.resolve("part-3b/node");
    CommandRun run =
        compare("--bin", own.toString(), "--node-count", "2", "--time-limit", "2", "--rate", "20");
    assertThat(run.status()).as(run.output()).isZero();
    assertThat(run.output())
        .startsWith("Running 5 tests in real time, one at a time. This takes about 1 minute.\n")
        .containsPattern("3a +invalid ")
        .containsPattern("part-3b +valid ")
        .contains("Verdict for your program: 1 of 1 run valid\n");
    assertThat(directory.resolve("store/part-3b/latest/results.json")).exists();
  }

  @Test
  void what_makes_no_sense_is_refused_in_a_line() throws Exception {
    assertRefused("arguments after -- are passed to your own programs", "--", "--relay", "origin");
    assertRefused("does not exist", "--scenario", "nowhere.json");
    assertRefused(
        "invalid value 'rain' for --nemesis: expected 'none' or comma-separated faults",
        "--nemesis",
        "rain");
  }

  private void assertRefused(String why, String... arguments) throws Exception {
    CommandRun run = compare(arguments);
    assertThat(run.status()).isEqualTo(254);
    assertThat(run.output()).contains(why).doesNotContain("\tat ").hasLineCount(2);
  }

  private CommandRun compare(String... arguments) throws Exception {
    List<String> words = new ArrayList<>(List.of("compare"));
    words.addAll(List.of(arguments));
    return CommandRun.of(directory, words.toArray(String[]::new));
  }
}
