package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.workbench.correct.Scripts;
import glomers.workbench.faulty.Fault;
import glomers.workbench.faulty.FaultyNode;
import glomers.workbench.gallery.Exhibit;
import glomers.workbench.gallery.Gallery;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Help.Ansi;

/** Each mistake stops the ladder at the step that it is about, with words that name it. */
@Tag("slow")
class MistakesTest {
  private static final Ladder LADDER = Ladder.to(Challenge.C3C);

  /** Without the steps that take longest in real time. */
  private static final Ladder SHORT_LADDER =
      new Ladder(
          Challenge.C3C,
          Ladder.ofProcesses(Challenge.C3C).steps().stream()
              .filter(step -> !step.id().startsWith("challenge") && !step.id().equals("concurrent"))
              .toList());

  @TempDir private Path directory;

  static List<Exhibit> exhibits() {
    return Gallery.all();
  }

  static List<Fault> faults() {
    return Fault.all().stream().filter(fault -> !fault.step().equals("-")).toList();
  }

  @ParameterizedTest
  @MethodSource("exhibits")
  void an_exhibit_stops_the_ladder_at_its_step(Exhibit exhibit) throws Exception {
    assertStops(LADDER, exhibit.program(), exhibit.step(), exhibit.words());
  }

  @ParameterizedTest(name = "a program that {0} stops at {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          throws when it starts                   | init         | not ready
          registers a handler twice               | init         | Read already has a handler
          has no handler for topology             | topology     | no handler for topology
          answers topology with broadcast_ok      | topology     | a message of type "broadcast_ok" (expected "topology_ok")
          never stores                            | stores       | value 100 is missing
          keeps only the last value               | stores       | but not in the read
          crashes on the second value             | stores       | Index 1 out of bounds
          makes a list with zeros                 | stores       | n0 showed 1 zero followed by 1 value. Perhaps
          answers after six seconds               | stores       | took 6.0 s to answer
          keeps values for fifteen seconds        | challenge-3a | but not in the read
          clears its list now and then            | challenge-3a | but not in the read
          tells nobody                            | peers        | n0 did not send it to any other node
          answers a client only once for each value | duplicates   | Only broadcasts of duplicate values went unanswered
          compares with the last fifty values     | duplicates   | to both n1 and n2, and n0 listed it twice
          repeats what was acknowledged           | storm        | n0 resends the same message to n1 after n1 has replied
          sends on for ever, but not back         | storm        | passes on a value that it already had
          sends on for ever along the topology    | storm        | passes on a value that it already had
          sends without a pause until it is acknowledged | storm | sent n1 the same message at least
          sends every two milliseconds until it is acknowledged | storm | Wait between retries
          sends each value five hundred times     | storm        | sent n1 the same message at least
          sends values as 64 bits                 | peers        | which nobody had broadcast
          tells of fifteen values                 | challenge-3b | is missing
          sends every two seconds until the end of time  | quiet | kept repeating the same messages
          sends every four seconds until the end of time | quiet | kept repeating the same messages
          acknowledges only what is new           | quiet        | The test ended without a reply to the first message's msg_id
          waits too little for an acknowledgement | quiet        | kept repeating the same messages
          waits a second for an acknowledgement   | quiet        | after 1.20 s. Check whether your code ignores replies that arrive this late
          counts acknowledgements                 | faults       | is missing from the final read of n0
          takes a sign of life for an acknowledgement | faults       | is missing
          gives up after ten attempts             | partition    | Nobody sent it to
          waits longer each time                  | challenge-3c | is missing
          """)
  void a_mistake_stops_the_ladder_at_its_step(String mistake, String step, String words)
      throws Exception {
    assertStops(LADDER, mistake, step, words);
  }

  /** A fault in what a program writes, as of a process on an idle machine. */
  @ParameterizedTest
  @MethodSource("faults")
  void a_fault_stops_the_ladder_at_its_step(Fault fault) throws Exception {
    Subject subject = new LineSubject("faulty", () -> new FaultyNode(fault.name()));
    try (SideBySide runs =
        new SideBySide(
            LADDER,
            subject,
            directory.resolve("runs"),
            Optional.empty(),
            () -> false,
            StartGate.forThisMachine())) {
      CounterexampleFiles files = new CounterexampleFiles(directory);
      List<Step> steps = LADDER.steps();
      int passed = 0;
      StepReport report = runs.report(steps.get(0), files);
      while (report.passed()) {
        report = runs.report(steps.get(++passed), files);
      }
      assertStopped(LADDER, report, fault.step(), fault.words());
    }
  }

  @ParameterizedTest(name = "a process that {0} stops at {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fails when it starts        | init      | no_such_module
          ends no line                | init      | without a newline
          does not flush              | init      | replies, and flushes STDOUT
          answers late                | stores    | It replied eventually, so it may just be slow
          exits                       | stores    | n0 died: exit status 0
          fails                       | stores    | KeyError
          loses its thread            | stores    | RuntimeError: dictionary changed
          joins no parts              | lines     | JSONDecodeError
          skips broken parts          | lines     | keep reading until a newline arrives
          notes another peer's answer | partition | n2
          """)
  void a_mistake_of_a_process_stops_the_ladder_at_its_step(
      String mistake, String step, String words) throws Exception {
    assertProcessStops(mistake, step, words, directory);
  }

  @ParameterizedTest
  @ValueSource(strings = {"duplicates", "faults"})
  void a_process_that_ends_at_a_copied_reply_may_skip_the_step_about_copies(String id)
      throws Exception {
    StepReport report = tryStep(id, "expects one reply");
    assertStopped(LADDER, report, id, "died");
    assertThat(report.stepToSkip()).contains(id);
    assertThat(new LadderText(LADDER, Ansi.OFF).explanation(report))
        .noneMatch(line -> line.contains("would still pass"));
  }

  @Test
  void a_process_that_answers_init_twice_is_told_only_that() throws Exception {
    StepReport report = tryStep("topology", "answers init twice");
    assertStopped(LADDER, report, "topology", "n0 answered init twice");
    assertStopped(LADDER, report, "topology", "(disconnected client)");
    assertThat(report.guide().task()).contains("init").doesNotContain("topology");
  }

  private StepReport tryStep(String id, String mistake) throws Exception {
    List<Step> steps = LADDER.steps().stream().filter(step -> step.id().equals(id)).toList();
    return new Climb(new Ladder(Challenge.C3C, steps), new CounterexampleFiles(directory))
        .run(process(mistake, Timeouts.MAELSTROM, directory), Climb.Listener.NONE)
        .get(0);
  }

  static void assertProcessStops(String mistake, String step, String words, Path directory)
      throws Exception {
    // Shorter than those of Maelstrom, so that tests of silent programs end sooner.
    Timeouts timeouts =
        new Timeouts(Scenario.seconds(8), Scenario.seconds(1.5), Scenario.seconds(5));
    assertStops(SHORT_LADDER, process(mistake, timeouts, directory), step, words, directory);
  }

  private static Subject process(String mistake, Timeouts timeouts, Path directory)
      throws Exception {
    Scripts.assumePython();
    List<String> command = Scripts.python("mistakes", "mistaken.py");
    return new ProgramSubject(
        SystemUnderTest.executable(
            "mistaken", Path.of(command.get(0)), List.of("-B", command.get(2), mistake)),
        directory,
        timeouts,
        List.of());
  }

  /** With the last two steps alone: each run has 25 nodes. */
  @ParameterizedTest(name = "a program that {0} stops at {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sends each new value on to all        | targets-3d | messages per operation, but the target is under 30
          waits a second before it sends        | targets-3d | the target is under 400 ms
          sends to each peer and gets an answer | targets-3e | messages per operation, but the target is under 20
          sends twice                           | targets-3e | messages per operation, but the target is under 20
          """)
  void a_solution_that_costs_too_much_stops_the_ladder_at_its_target(
      String mistake, String step, String words) throws Exception {
    List<Step> targets =
        Ladder.all().stream().filter(each -> each.challenge().targets().isPresent()).toList();
    assertStops(new Ladder(Challenge.C3E, targets), mistake, step, words);
  }

  private void assertStops(Ladder ladder, String mistake, String step, String words)
      throws Exception {
    assertStops(ladder, () -> new MistakenNode(mistake), step, words);
  }

  private void assertStops(Ladder ladder, Supplier<NodeProgram> program, String step, String words)
      throws Exception {
    assertStops(ladder, Subjects.simulated("mistaken", program), step, words, directory);
  }

  private static void assertStops(
      Ladder ladder, Subject subject, String step, String words, Path directory) throws Exception {
    List<StepReport> reports =
        new Climb(ladder, new CounterexampleFiles(directory)).run(subject, Climb.Listener.NONE);
    assertStopped(ladder, reports.get(reports.size() - 1), step, words);
  }

  private static void assertStopped(Ladder ladder, StepReport last, String step, String words) {
    String text = String.join("\n", new LadderText(ladder, Ansi.OFF).explanation(last));
    assertThat(last.step().id()).as(text).isEqualTo(step);
    assertThat(text).contains(words);
  }
}
