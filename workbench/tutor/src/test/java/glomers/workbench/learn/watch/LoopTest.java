package glomers.workbench.learn.watch;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.learn.Attempt;
import glomers.workbench.learn.FixedSource;
import glomers.workbench.learn.LadderText;
import glomers.workbench.learn.Source;
import glomers.workbench.learn.Status;
import glomers.workbench.learn.Subjects;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.scenario.Challenge;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Help.Ansi;

/** The loop, with a file that contains the name of a mistake in place of a program. */
class LoopTest {
  private static final String KEYS = "q quit (then press Enter)\n";

  @TempDir private Path directory;
  private final Screen screen = new Screen();
  private Path program;
  private final BlockingQueue<Character> keys = new LinkedBlockingQueue<>();
  private long saves;
  private final ExecutorService loops = Executors.newSingleThreadExecutor();
  private Future<Loop.End> end;

  @BeforeEach
  void save() throws IOException {
    program = directory.resolve("program");
    save("never stores");
  }

  /** A test that fails leaves its loop running, which still writes to the directory. */
  @AfterEach
  void end_the_loop() {
    loops.shutdownNow();
    loops.close();
  }

  @Test
  void a_save_makes_it_climb_again_and_the_first_failing_step_is_explained() throws Exception {
    run(loop(Optional.empty()));
    assertThat(screen.until(KEYS))
        .startsWith("watching program in " + directory + "\n")
        .containsPattern("on this page:\\s+file:.*index.html\n")
        .contains(
            "  passes  acknowledges topology ", "  fails   stores values and reads them back ")
        .contains(
            "expected ",
            "got       value 100 is missing from the final read of n0",
            "[############",
            "Edit and save your program ")
        .contains("2 of 5 steps, ")
        .doesNotContain("after the save");
    save("does not compile");
    assertThat(screen.until(KEYS))
        .contains("line 1: what is this?")
        .doesNotContain("passes", "watching");
    keys.add('h');
    assertThat(screen.until("\n")).startsWith("There is no hint for this attempt.");
    save("none");
    assertThat(screen.until(KEYS))
        .contains(
            "5 of 5 steps, ",
            " s after the save\n",
            """
            All steps pass. Attempts so far: 3.
            Look for races.
            What comes next:
              ./glomers new 3b
            """);
    assertThat(quit()).isEqualTo(Loop.End.PASSED);
  }

  @Test
  void after_an_error_with_a_file_the_page_shows_that_error_instead_of_a_running_attempt()
      throws Exception {
    Path results = directory.resolve("learn");
    Files.createDirectories(results.resolve("counterexample.html/in the way"));

    run(loop(Optional.empty()));
    screen.until(KEYS);

    assertThat(results.resolve("data.js"))
        .content()
        .contains("read or write a file", "counterexample.html")
        .doesNotContain("climbing");
    assertThat(quit()).isEqualTo(Loop.End.FAILED);
  }

  @Tag("slow")
  @Test
  void processes_that_survive_crashes_are_told_that_a_missing_fsync_does_not_show()
      throws Exception {
    save("none");
    List<Step> steps =
        Ladder.ofProcesses(Challenge.CRASH).steps().stream()
            .filter(step -> step.check().isForProcesses())
            .limit(1)
            .toList();
    run(loop(new NamedMistake(program), Optional.empty(), new Ladder(Challenge.CRASH, steps)));
    assertThat(screen.until(KEYS))
        .containsSubsequence(
            "All steps pass.", "If your program writes its own files, these steps can't");
    quit();
  }

  @Tag("slow")
  @Test
  void a_save_that_is_not_built_is_not_ignored() throws Exception {
    Path code = Files.writeString(directory.resolve("main.go"), "package main\n");
    run(loop(new NamedMistake(program, List.of(code), List.of(program)), Optional.empty()));
    assertThat(screen.until(KEYS)).contains("Edit and rebuild your program to run");
    replace(code, "package main // edited\n");
    assertThat(screen.until("build it again.\n")).startsWith("It is older than main.go: ");
    save("none");
    assertThat(screen.until(KEYS)).contains("All steps pass.");
    quit();
  }

  @Test
  void a_save_is_promised_to_run_the_steps_only_once_a_file_is_watched() throws Exception {
    List<Path> watched = new CopyOnWriteArrayList<>();
    save("does not compile");
    run(loop(new NamedMistake(program, watched, watched), Optional.empty()));
    assertThat(screen.until(KEYS)).contains("watching nothing", "Press r").doesNotContain("save");
    watched.add(program);
    assertThat(screen.until(KEYS))
        .startsWith("watching program in ")
        .contains("Edit and save your program ");
    quit();
  }

  @Test
  void a_notice_appears_once_below_the_first_result() throws Exception {
    save("does not compile");
    Loop loop = loop(Optional.empty());
    loop.tell("not copied");
    run(loop);
    assertThat(screen.until(KEYS)).containsSubsequence("what is this?", "not copied");
    keys.add('r');
    assertThat(screen.until(KEYS)).doesNotContain("not copied");
    quit();
  }

  @Test
  void a_failure_without_a_counterexample_has_only_the_page_of_all_attempts() throws Exception {
    save("has no handler for topology");
    run(loop(Optional.empty()));
    screen.until(KEYS);
    keys.addAll(List.of('p', 'h'));
    assertThat(screen.until("hint 1 of "))
        .contains("The result of each attempt is")
        .containsOnlyOnce("file:")
        .doesNotContain("counterexample");
    quit();
  }

  @Test
  void hints_come_one_at_a_time_and_are_remembered() throws Exception {
    run(loop(Optional.empty()));
    screen.until(KEYS);
    keys.add('h');
    assertThat(screen.until("\n")).startsWith("hint 1 of 4: ");
    keys.add('r');
    screen.until(KEYS);
    quit();
    run(loop(Optional.empty()));
    screen.until(KEYS);
    keys.add('h');
    assertThat(screen.until("hint 2 of 4: ")).doesNotContain("hint 1 of 4: ");
    keys.add('h');
    keys.add('h');
    keys.add('h');
    assertThat(screen.until("hint 1 of 4: ")).contains("hint 3 of 4: ", "hint 4 of 4: ");
    keys.add('p');
    assertThat(screen.until("counterexample.html\n")).contains("file:///");
    assertThat(quit()).isEqualTo(Loop.End.FAILED);
  }

  @Tag("slow")
  @Test
  void the_solution_is_shown_only_after_a_question() throws Exception {
    Path solution = Files.writeString(directory.resolve("solution"), "implements NodeProgram 3a\n");
    run(loop(Optional.of(new Solution(solution))));
    screen.until(KEYS);
    keys.add('d');
    keys.add('n');
    assertThat(screen.until("Not shown.\n")).contains("Show it? y/n").doesNotContain("3a\n+");
    save("implements NodeProgram\n");
    screen.until(KEYS);
    keys.add('d');
    keys.add('y');
    assertThat(screen.until("+implements NodeProgram 3a\n")).contains("-implements NodeProgram\n");
    quit();
  }

  @Tag("slow")
  @Test
  void a_save_or_another_key_answers_the_question_too() throws Exception {
    Path solution = Files.writeString(directory.resolve("solution"), "implements NodeProgram 3a\n");
    run(loop(Optional.of(new Solution(solution))));
    screen.until(KEYS);
    keys.add('d');
    screen.until("Show it? y/n");
    save("none");
    screen.until(KEYS);
    keys.add('y');
    assertThat(screen.until(KEYS)).doesNotContain("NodeProgram");
    keys.add('d');
    screen.until("Show it? y/n");
    keys.add('p');
    assertThat(screen.until("The result of each attempt is")).contains("Not shown.\n");
    keys.add('d');
    assertThat(screen.until("Show it? y/n"))
        .as("nothing failed")
        .doesNotContain("counterexample", "The failing run is shown");
    assertThat(quit()).isEqualTo(Loop.End.PASSED);
  }

  @Tag("slow")
  @Test
  void a_key_goes_on_when_all_steps_pass() throws Exception {
    run(loop(Optional.empty()));
    assertThat(screen.until(KEYS)).doesNotContain("next: 3b");
    keys.add('n');
    screen.until(KEYS); // it only says which keys there are
    save("none");
    assertThat(screen.until(KEYS)).contains(", n next: 3b, ");
    keys.add('n');
    keys.add('h');
    assertThat(awaitEnd()).isEqualTo(Loop.End.NEXT);
    assertThat(keys).as("the next loop's").containsExactly('h');
  }

  @Tag("slow")
  @Test
  void a_key_skips_a_step_that_asks_for_more_than_the_challenge() throws Exception {
    save("answers a client only once for each value");
    Ladder ladder = Ladder.to(Challenge.C3B);
    Loop loop = loop(new NamedMistake(program), Optional.empty(), ladder);
    run(loop);
    assertThat(screen.until(KEYS))
        .contains(
            "fails   shows each value once",
            "          This step goes beyond challenge 3b, in which the network duplicates nothing",
            "to skip this step: press s, or use --skip duplicates\n",
            ", s skip this step, ");
    keys.add('s');
    assertThat(awaitEnd()).isEqualTo(Loop.End.SKIP);
    assertThat(loop.optional()).contains("duplicates");
    run(loop(new NamedMistake(program), Optional.empty(), ladder.skipping(List.of("duplicates"))));
    assertThat(screen.until(KEYS))
        .contains(
            "skips   shows each value once\n",
            "8 of 9 steps, 1 skipped, ",
            "All steps pass or are skipped.")
        .doesNotContain("s skip this step");
    save("never stores");
    assertThat(screen.until(KEYS)).contains("An earlier attempt passed 8 steps.");
    quit();
  }

  @Tag("slow")
  @Test
  void q_interrupts_the_runs_beyond_the_challenge_and_the_verdict_stands() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    Subject passing = Subjects.mistaken("none");
    Subject waiting =
        new Subjects.Fake(
            passing.program(),
            (scenario, journal, loop) -> {
              if (scenario.schedule().invocations().size() > 1000) {
                new PrintStream(screen, true, StandardCharsets.UTF_8).println("far beyond");
                never.await();
              }
              return passing.run(scenario, journal, loop);
            });
    run(loop(new FixedSource(waiting, Optional.empty()), Optional.empty()));
    assertThat(screen.until("far beyond")).contains("All steps pass.");
    assertThat(quit()).isEqualTo(Loop.End.PASSED);
  }

  @Test
  void no_key_skips_what_the_challenge_asks_for() throws Exception {
    run(loop(Optional.empty()));
    assertThat(screen.until(KEYS)).contains("fails   stores").doesNotContain("skip");
    keys.add('s');
    screen.until(KEYS); // it only says which keys there are
    assertThat(quit()).isEqualTo(Loop.End.FAILED);
  }

  @Test
  void a_mistake_of_the_workbench_ends_the_loop_and_is_not_hidden() {
    Source broken =
        new Source() {
          @Override
          public String name() {
            return "mine";
          }

          @Override
          public Attempt attempt() {
            throw new NoClassDefFoundError("org/w3c/dom/Node");
          }

          @Override
          public List<Path> watched() {
            return List.of();
          }
        };
    run(loop(broken, Optional.empty()));
    assertThat(end)
        .failsWithin(1, TimeUnit.MINUTES)
        .withThrowableThat()
        .withStackTraceContaining("org/w3c/dom/Node");
  }

  @Test
  void a_key_that_is_pressed_during_a_climb_counts_after_it() throws Exception {
    Loop loop = loop(Optional.empty());
    keys.add('h');
    run(loop);
    assertThat(screen.until("hint 1 of 4: ")).contains(KEYS);
    quit();
  }

  private Loop loop(Optional<Solution> solution) {
    return loop(new NamedMistake(program), solution);
  }

  private Loop loop(Source source, Optional<Solution> solution) {
    return loop(source, solution, Ladder.to(Challenge.C3A));
  }

  private Loop loop(Source source, Optional<Solution> solution, Ladder ladder) {
    PrintedClimb climb =
        new PrintedClimb(
            source,
            ladder,
            directory.resolve("learn"),
            new LadderText(ladder, Ansi.OFF),
            new NextAction("next: 3b", seeds -> List.of("./glomers new 3b")),
            solution,
            new PrintStream(screen, true, StandardCharsets.UTF_8));
    return new Loop(climb, keys);
  }

  /** Ends the loop, which writes to the directory until then. */
  private Loop.End quit() throws Exception {
    keys.add('q');
    return awaitEnd();
  }

  private Loop.End awaitEnd() throws Exception {
    return end.get(1, TimeUnit.MINUTES);
  }

  private void run(Loop loop) {
    end = loops.submit(() -> loop.run(false));
  }

  /** Saves a program, later than the one before, even if the clock of the file system is coarse. */
  private void save(String mistake) throws IOException {
    replace(program, mistake);
  }

  /** Changes a file in one step, because a loop that looked in between would see two saves. */
  private void replace(Path file, String text) throws IOException {
    Path draft = Files.writeString(directory.resolve("draft"), text);
    Files.setLastModifiedTime(draft, FileTime.fromMillis(++saves * 1000));
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
  }

  /** A program with the mistake that a file names. */
  private record NamedMistake(Path path, List<Path> sources, List<Path> watched) implements Source {
    NamedMistake(Path path) {
      this(path, List.of(path), List.of(path));
    }

    @Override
    public String howToRerun() {
      return sources.contains(path)
          ? Source.super.howToRerun()
          : "Edit and rebuild your program to run it.";
    }

    @Override
    public Optional<String> remark() {
      return sources.contains(path)
          ? Optional.empty()
          : Optional.of("It is older than main.go: build it again.");
    }

    @Override
    public Optional<Path> file() {
      return Optional.of(path);
    }

    @Override
    public String name() {
      return "mine";
    }

    @Override
    public Attempt attempt() throws IOException {
      String mistake = Files.readString(path);
      return mistake.equals("does not compile")
          ? new Attempt.Broken(Status.DOES_NOT_COMPILE, List.of("line 1: what is this?"))
          : new Attempt.Ready(Subjects.mistaken(mistake));
    }

    @Override
    public Optional<String> raceAdvice() {
      return Optional.of("Look for races.");
    }
  }

  /** What is printed, for a test that waits for some text. */
  private static final class Screen extends OutputStream {
    private static final long MOST_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @Override
    public synchronized void write(int next) {
      printed.write(next);
      notifyAll();
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
      printed.write(bytes, offset, length);
      notifyAll();
    }

    /** Waits until a text is printed. Returns all from the previous text to the end of this one. */
    synchronized String until(String text) throws InterruptedException, TimeoutException {
      long begin = System.nanoTime();
      while (!printed.toString(StandardCharsets.UTF_8).contains(text)) {
        if (System.nanoTime() - begin > MOST_NANOS) {
          throw new TimeoutException("no '" + text + "' in " + printed);
        }
        wait(1000);
      }
      String all = printed.toString(StandardCharsets.UTF_8);
      int end = all.indexOf(text) + text.length();
      printed.reset();
      printed.writeBytes(all.substring(end).getBytes(StandardCharsets.UTF_8));
      return all.substring(0, end);
    }
  }
}
