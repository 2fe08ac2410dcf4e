package glomers.workbench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.analyze.Maelstrom;
import glomers.workbench.console.UserException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A script replaces a real Maelstrom: it records its arguments. */
class MaelstromCommandTest {
  private static final int FAKE_STATUS = 7;
  private static final String NO_RUN = "No summary: Maelstrom stored no new run in store/latest\n";

  @TempDir private Path directory;
  private Path home;
  private Path fake;

  @BeforeEach
  void make_a_workbook_and_a_maelstrom() throws IOException {
    home = directory.toRealPath();
    CommandLineRun.script(home.resolve("part-3c/node"), "exit 1\n");
    fake =
        CommandLineRun.script(
            home.resolve("real/maelstrom"),
            "for word in \"$@\"; do echo \"$word\"; done >'"
                + home.resolve("arguments")
                + "'\necho verdict\nexit "
                + FAKE_STATUS
                + "\n");
  }

  @Test
  void maelstrom_gets_every_flag_of_the_challenge_and_its_status_is_returned() throws Exception {
    CommandLineRun run = maelstrom(fake, "3c", "--bin", "part-3c/node", "--", "--relay", "a b");
    assertThat(Files.readAllLines(home.resolve("arguments")))
        .startsWith("test", "-w", "broadcast", "--bin", home.resolve("part-3c/node").toString())
        .containsSequence("--node-count", "5", "--time-limit", "20", "--rate", "10")
        .containsSequence("--concurrency", "5", "--latency", "0", "--latency-dist", "constant")
        .containsSequence("--topology", "grid", "--nemesis", "partition")
        .endsWith("--nemesis-interval", "10", "--", "--relay", "a b");
    assertThat(run.out())
        .startsWith(fake + " test -w broadcast --bin ")
        .endsWith("-- --relay 'a b'\nverdict\n" + NO_RUN);
    assertThat(run.status()).isEqualTo(FAKE_STATUS);
  }

  @Tag("slow")
  @Test
  void the_store_of_this_run_is_summarized_and_an_older_one_never() throws Exception {
    String copies =
        "mkdir -p store/broadcast; cp -R '%s' store/broadcast/$$; ln -sfn broadcast/$$ store/latest; exit "
            .formatted(MaelstromStoreTest.LOST);
    CommandLineRun run = maelstrom(CommandLineRun.script(home.resolve("a"), copies + 1), "3c");
    assertThat(run.out())
        .contains("Our summary of store/latest:", "but partition 1 stopped it")
        .containsPattern("  report +store/analyzed/\\S+/report.html\nAnalysis invalid!.*\n$");
    assertThat(run.status()).isEqualTo(1);

    CommandLineRun failed = maelstrom(fake, "3c");
    assertThat(failed.out()).endsWith("\nverdict\n" + NO_RUN);
    assertThat(failed.status()).isEqualTo(FAKE_STATUS);

    String fromItsHome = "cd \"$(dirname \"$0\")\"; " + copies + 2;
    CommandLineRun other = maelstrom(CommandLineRun.script(home.resolve("b/m"), fromItsHome), "3c");
    assertThat(other.out())
        .contains("b/store/latest:")
        .contains("Maelstrom's exit status is 2: see");
    assertThat(other.status()).isEqualTo(2);
  }

  @Tag("slow")
  @Test
  void the_summary_names_the_command_that_takes_strict_without_a_link_that_moves()
      throws Exception {
    MaelstromStoreTest.store("endless-retry", home.resolve("made"));
    String stores = "mkdir store; mv made store/first; ln -s first store/latest";
    Path script = CommandLineRun.script(home.resolve("a"), stores);
    assertThat(maelstrom(script, "3c").out())
        .containsPattern(
            "With \\S*glomers analyze --strict store/first, the test would be invalid");
  }

  @Tag("slow")
  @Test
  void a_crash_without_a_cause_ends_with_the_command_that_can_find_it() throws Exception {
    MaelstromStoreTest.store("no-flush", home.resolve("made"));
    Path script =
        CommandLineRun.script(home.resolve("a"), "mkdir store; mv made store/latest; exit 255");
    CommandLineRun run = maelstrom(script, "3b", "--bin", "part-3c/node", "--", "a b");
    assertThat(run.out())
        .containsPattern("glomers test --bin .*part-3c/node --node-count 5 .* -- 'a b'\n")
        .doesNotContain("exit status");
    assertThat(run.status()).isEqualTo(255);
  }

  @Tag("slow")
  @Test
  void gnuplot_is_named_if_it_is_why_the_verdicts_differ() throws Exception {
    Path made = MaelstromStoreTest.store("3c-partition", home.resolve("made"));
    try (InputStream results =
        new GZIPInputStream(getClass().getResourceAsStream("/stores/nogp/results.edn.gz"))) {
      Files.write(made.resolve("results.edn"), results.readAllBytes());
    }
    Path script =
        CommandLineRun.script(home.resolve("a"), "mkdir store; mv made store/latest; exit 2");
    assertThat(maelstrom(script, "3c").out())
        .endsWith("But Maelstrom's exit status is 2, because it could not run gnuplot.\n");
  }

  @Tag("slow")
  @Test
  void a_store_that_can_not_be_read_costs_one_line_and_not_the_status() throws Exception {
    String text = "mkdir -p store/latest; echo '{:a' >store/latest/history.edn";
    CommandLineRun run = maelstrom(CommandLineRun.script(home.resolve("a"), text), "3c");
    assertThat(run.out()).containsPattern("\nNo summary: store/latest/history.edn:1: .*\n$");
    assertThat(run.err()).isEmpty();
    assertThat(run.status()).isZero();
  }

  @Tag("slow")
  @Test
  void a_program_from_its_source_starts_as_maelstrom_would_start_it() throws Exception {
    Path source =
        Path.of("../../docs/exercises/src/main/java/glomers/exercises/peers/PeersBroadcast.java");
    Files.copy(source, Files.createDirectory(home.resolve("my own")).resolve(source.getFileName()));
    String starts =
        """
        bin=$5; while [ "$1" != -- ]; do shift; done; shift; cd /
        echo '{"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}' |
          "$bin" "$@"
        """;
    Path script = CommandLineRun.script(home.resolve("a"), starts);
    assertThat(maelstrom(script, "--challenge", "3c", "--program", "my own").out())
        .contains("init_ok");
  }

  @Tag("slow")
  @Test
  void flags_are_passed_to_maelstrom() throws Exception {
    String flags =
        "--node-count 25 --time-limit 3 --rate 2.5 --concurrency 50 --latency 100 --latency-dist"
            + " exponential --topology tree4 --nemesis partition --nemesis-interval 1.5"
            + " --availability 0.9 --log-stderr --log-net-send --log-net-recv";
    List<String> args = new ArrayList<>(List.of("--bin", "part-3c/node"));
    args.addAll(List.of(flags.replace("50", "2n").split(" ")));
    maelstrom(fake, args.toArray(String[]::new));
    assertThat(String.join(" ", Files.readAllLines(home.resolve("arguments"))))
        .isEqualTo("test -w broadcast --bin " + home.resolve("part-3c/node") + " " + flags);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kill            | kill           | 2
          crash,partition | partition,kill | 2
          pause           | pause          | 1
          """)
  void kills_and_pauses_are_passed_on_with_notes(String given, String passed, int notes)
      throws Exception {
    CommandLineRun run = maelstrom(fake, "3c", "--nemesis", given);
    assertThat(Files.readAllLines(home.resolve("arguments"))).containsSequence("--nemesis", passed);
    assertThat(run.err()).contains("release 0.2.4 lacks kill and pause").hasLineCount(notes);
    assertThat(run.err().contains("neither a disk nor a topology")).isEqualTo(notes == 2);
  }

  @Tag("slow")
  @Test
  void without_a_nemesis_maelstrom_gets_none() throws Exception {
    maelstrom(fake, "3c", "--nemesis", "none");
    assertThat(home.resolve("arguments"))
        .content(UTF_8)
        .contains("--topology")
        .doesNotContain("nemesis");
  }

  @Tag("slow")
  @Test
  void its_directory_names_it_as_well_and_so_does_the_path() throws Exception {
    assertThat(maelstrom(fake.getParent(), "3c", "--dry-run").out()).startsWith(fake + " test ");
    String path = fake.getParent() + ":" + System.getenv("PATH");
    CommandLineRun found =
        CommandLineRun.ofProcess(home, Map.of("PATH", path), "maelstrom", "3c", "--dry-run");
    assertThat(found.out()).startsWith(fake + " test ");
  }

  @Tag("slow")
  @Test
  void a_dry_run_runs_nothing_and_needs_no_maelstrom() throws Exception {
    CommandLineRun run =
        CommandLineRun.ofProcess(home, withoutMaelstrom(), "maelstrom", "3c", "--dry-run");
    assertThat(run.out()).startsWith("maelstrom test -w broadcast ").hasLineCount(1);
    assertThat(run.status()).isZero();
    maelstrom(fake, "3c", "--dry-run");
    assertThat(home.resolve("arguments")).doesNotExist();
  }

  @Tag("slow")
  @Test
  void without_a_maelstrom_two_lines_say_how_to_get_one() throws Exception {
    CommandLineRun run = CommandLineRun.ofProcess(home, withoutMaelstrom(), "maelstrom", "3c");
    assertThat(run.err()).contains("MAELSTROM is not set").contains("releases").hasLineCount(2);
    assertThat(run.out()).isEmpty();
    assertThat(run.status()).isEqualTo(UserException.INTERNAL_ERROR);
  }

  @Tag("slow")
  @Test
  void a_maelstrom_that_is_not_where_it_should_be_is_named() throws Exception {
    CommandLineRun run = maelstrom(home.resolve("part-3c"), "3c");
    assertThat(run.err()).contains(home.resolve("part-3c/maelstrom") + " is not executable");
    assertThat(run.status()).isEqualTo(UserException.INTERNAL_ERROR);
  }

  @ParameterizedTest
  @CsvSource({
    "--nemesis=one-way, 'supports only --nemesis partition'",
    "'--nemesis=pause,loss', 'after release 0.2.4, kill and pause. It lacks our other faults'",
    "--nemesis=blackout, 'It lacks our other faults'",
    "--challenge=crash, 'has no disk there. To test the program without crashes, use --challenge 3c'",
    "--repeat-values, no --repeat-values",
    "--strict, no --strict",
    "--latency-dist=exponential, needs a --latency of 1 or more",
    "--latency-dist=uniform, needs a --latency of 1 or more",
    "--scenario=x.json, --scenario is not supported by the real Maelstrom",
    "--store=there, which uses its own store directory",
    "--json, which writes EDN",
    "--seeds=5, which has no seeds",
    "--shard=0/2, which has no seeds",
    "--shrink, whose runs can't be reproduced",
    "--exhaustive, Use the simulate command instead",
    "--real, which always runs real processes",
    "--time-limit=1.5, whole number of seconds",
    "--time-limit=0, must be a positive",
    "--workload=echo, --workload must be 'broadcast'",
    "--node-count=0, --node-count must be"
  })
  void what_maelstrom_can_not_do_is_refused(String flag, String message) throws Exception {
    CommandLineRun run = CommandLineRun.of(home, "maelstrom", "--bin=part-3c/node", flag);
    assertThat(run.err()).contains(message);
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
    assertThat(home.resolve("arguments")).doesNotExist();
  }

  @Tag("slow")
  @Test
  void maelstroms_own_flags_are_passed_to_it_too() throws Exception {
    maelstrom(fake, "3c", "--nodes=a,b", "--test-count=3", "--leave-db-running", "--logging-json");
    assertThat(Files.readAllLines(home.resolve("arguments")))
        .containsSequence("--nodes", "a,b", "--time-limit")
        .endsWith("--test-count", "3", "--leave-db-running", "--logging-json")
        .doesNotContain("--node-count");
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"--nemesis none --nemesis-interval 3, --nemesis-interval is ignored, nemesis"})
  void other_flags_that_are_left_out_get_a_note(String flags, String note, String word)
      throws Exception {
    CommandLineRun run = maelstrom(fake, ("3c " + flags).split(" "));
    assertThat(run.err()).contains(note).hasLineCount(1);
    assertThat(home.resolve("arguments")).content(UTF_8).doesNotContain(word);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "3d, missed: the longest delay is 2233 ms, target was missed",
    "3b, 0 lost, Everything looks good",
    "3e, but the target is under 20, target was missed"
  })
  void the_summary_judges_the_targets(String challenge, String row, String lastLine)
      throws Exception {
    MaelstromStoreTest.store("3d", home.resolve("made"));
    Path script = CommandLineRun.script(home.resolve("a"), "mkdir store; mv made store/latest");

    CommandLineRun run = maelstrom(script, "3c", "--challenge", challenge);

    assertThat(run.out()).contains(row, lastLine);
    assertThat(run.status()).isZero();
    assertThat(maelstrom(script, "3c", "--challenge", "3d", "--dry-run").err())
        .contains("does not check performance targets");
  }

  @Tag("slow")
  @Test
  void a_seed_is_left_out_and_a_note_says_so() throws Exception {
    CommandLineRun run = maelstrom(fake, "3c", "--seed", "4");
    assertThat(run.err()).contains("takes no seed").hasLineCount(1);
    assertThat(home.resolve("arguments")).content(UTF_8).contains("--bin").doesNotContain("seed");
    assertThat(maelstrom(fake, "3c").err()).isEmpty();
  }

  private CommandLineRun maelstrom(Path where, String... args) throws Exception {
    List<String> words = new ArrayList<>(List.of("maelstrom"));
    words.addAll(List.of(args));
    return CommandLineRun.ofProcess(
        home, Map.of(Maelstrom.VARIABLE, where.toString()), words.toArray(String[]::new));
  }

  private Map<String, String> withoutMaelstrom() {
    return Map.of("PATH", home.toString());
  }
}
