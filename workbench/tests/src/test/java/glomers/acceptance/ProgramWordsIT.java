package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.OurProgram;
import glomers.workbench.program.RepeatCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A word means the same program in every command. */
class ProgramWordsIT {
  private static final Path HOME = Path.of("../..").toAbsolutePath().normalize();
  private static final Path EXERCISES = HOME.resolve(OurProgram.EXERCISES);
  private static final String SHORT =
      " --node-count 1 --time-limit 0.5 --rate 40 --nemesis none --seed 1 --no-report";
  private static final String JSON = " --json"; // shows the command that repeats a run

  @TempDir private Path directory;

  @BeforeEach
  void make_a_program_of_each_kind() throws Exception {
    project("mine", "3c");
    String node = RepeatCommand.quoted(HOME.resolve("part-3a/node").toString());
    Executables.make(
        Files.writeString(directory.resolve("script"), "#!/bin/sh\nexec " + node + "\n"));
    Files.createSymbolicLink(directory.resolve("link"), HOME.resolve("part-3b"));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3b        | 3b             | 3b        | 3b, our solution       | part-3b/node
          3c-origin | 3c             | 3c origin | 3c, our solution       | -- --relay origin
          3a-queue  | 3a-queue       | 3a-queue  | 3a-queue, our solution | QueueBroadcast
          mine      | --program mine | mine      | mine                   | mine/target/classes
          script    | --bin script   | script    | script                 | --bin script
          """)
  void all_six_commands_take_each_kind_of_word(
      String word, String repeated, String label, String title, String started) throws Exception {
    assertThat(succeeds("test " + word + SHORT + JSON)).contains("glomers test " + repeated + " ");
    assertThat(run("simulate " + word + SHORT + JSON).output())
        .contains(
            word.equals("script")
                ? "To test an executable file, run: ./glomers test script"
                : "glomers simulate " + repeated + " ");
    assertThat(succeeds("learn " + word + " --challenge 3a --once")).startsWith(title);
    assertThat(succeeds("compare 3a " + word + SHORT)).containsPattern("\n" + label + " +valid ");
    assertThat(succeeds("bench " + word + " --quick --json"))
        .contains("\"name\" : \"" + label + "\"");
    assertThat(succeeds("maelstrom " + word + " --dry-run")).contains(started);
  }

  @ParameterizedTest
  @ValueSource(strings = {"test", "simulate", "learn", "compare", "bench", "maelstrom"})
  void any_other_word_gets_one_error_that_says_what_can_be_named(String command) throws Exception {
    CommandRun run = run(command + " my-3b");
    assertThat(run.status()).isEqualTo(254);
    assertThat(run.output())
        .startsWith(
            "glomers: there is no program 'my-3b'. Specify a directory with Java source,"
                + (command.equals("simulate") ? "" : " an executable file,")
                + " or one of our programs: 3a, ")
        .contains(", crash-group\n");
    assertThat(run(command + " 3e").output()).contains("3c-batch --challenge 3e");
    assertThat(run(command + " crash").output()).contains("crash-disk --challenge crash");
  }

  @Test
  void a_part_comes_before_a_path_and_a_path_before_our_other_programs() throws Exception {
    for (String name : List.of("3b", "part-3b", "3c-batch")) {
      project(name, "3a");
    }
    assertThat(succeeds("simulate 3b" + SHORT + JSON)).contains("simulate 3b ");
    assertThat(succeeds("simulate link" + SHORT + JSON)).contains("simulate 3b ");
    assertThat(succeeds("simulate part-3b" + SHORT + JSON)).contains("simulate --program part-3b ");
    assertThat(succeeds("simulate 3c-batch" + SHORT + JSON))
        .contains("simulate --program 3c-batch ");
  }

  @Test
  void in_learn_a_parts_directory_is_a_project_and_a_file_may_wait_for_its_build()
      throws Exception {
    assertThat(succeeds("learn link --steps")).isEqualTo(succeeds("learn 3c --steps"));
    CommandRun built =
        CommandRun.of(
            directory, "learn", "later", "--once", "--build", "echo no $((6 * 7)); exit 1");
    assertThat(built.output()).contains("no 42");
    assertThat(run("learn later --once --json").output()).contains("\"refused\"");
  }

  @Tag("slow")
  @Test
  void a_word_brings_its_challenge_unless_a_flag_names_another() throws Exception {
    assertThat(run("simulate mine --seed 1 --no-report").output())
        .startsWith("mine: 5 nodes, 20 s, rate 10, partition ");
    assertThat(succeeds("maelstrom --program mine --dry-run")).contains("--nemesis partition ");
    assertThat(run("maelstrom crash-disk --dry-run").output()).contains("no disk there");
    project("odd", "3x");
    assertThat(run("simulate odd").output()).contains("odd/pom.xml: there is no challenge '3x'");
    assertThat(succeeds("maelstrom odd --challenge 3a --dry-run")).contains("--node-count 1 ");
  }

  @Tag("slow")
  @Test
  void the_program_of_a_scenario_file_is_never_a_path() throws Exception {
    project("3c-batch", "3a");
    assertThat(succeeds("simulate --json --scenario {\"program\":\"3c-batch\"}"))
        .containsPattern("simulate --program .*exercises/batch");
    assertThat(run("simulate --scenario {\"program\":\"mine\"}").output())
        .contains("'mine' is not one of ours");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"3a", "3a-queue", "mine"})
  void races_and_explorations_take_words(String word) throws Exception {
    assertThat(succeeds("simulate " + word + " --races"))
        .startsWith(word + ": no data races were found");
    assertThat(succeeds("simulate " + word + " --exhaustive --node-count 1"))
        .startsWith(word + ": ");
  }

  static Stream<OurProgram> exercises() {
    return OurProgram.ALL.stream().filter(OurProgram::isExercise);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("exercises")
  void an_exercise_solves_its_challenge_and_runs_as_a_process_without_writing_beside_its_source(
      OurProgram exercise) throws Exception {
    List<Path> files = filesOf(exercise);
    succeeds("simulate " + exercise.name() + " --seed 1 --no-report");
    succeeds("test " + exercise.name() + SHORT);
    assertThat(filesOf(exercise)).isEqualTo(files);
  }

  private static List<Path> filesOf(OurProgram exercise) throws Exception {
    try (Stream<Path> files = Files.walk(HOME.resolve(exercise.source()))) {
      return files.sorted().toList();
    }
  }

  private void project(String name, String challenge) throws Exception {
    Path project = Files.createDirectory(directory.resolve(name));
    Files.copy(
        EXERCISES.resolve("queue/QueueBroadcast.java"), project.resolve("QueueBroadcast.java"));
    Files.writeString(project.resolve("pom.xml"), "<challenge>" + challenge + "</challenge>");
  }

  private String succeeds(String line) throws Exception {
    CommandRun run = run(line);
    assertThat(run.status()).as("%s%n%s", line, run.output()).isZero();
    return run.output();
  }

  private CommandRun run(String line) throws Exception {
    return CommandRun.of(directory, line.split(" "));
  }
}
