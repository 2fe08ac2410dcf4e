package glomers.docs;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The commands of each task in chapters 8 to 11 accept our solution, and reject the usual mistakes.
 * {@link RetryStormIT} does the same for backoff.
 */
@Tag("slow")
class YourTurnTest {
  private static final String ALL_OK = "(?s)^(?!.*\n  operations )"; // that row is for failures
  private static final String ONE_UNKNOWN = "6 ok, 0 failed, 1 unknown";
  private static final String ALL_PEERS = "waiting.peers.isEmpty()";
  private static final String HALF_LEFT = "waiting.peers.size() == node.peers().size() / 2";
  private static final String CROSS_OFF = "waiting.peers.remove(peer) && ";
  private static final String SYNC = "node.disk().sync();";

  @TempDir Path directory;

  /**
   * A section, the program that solves it, and a pattern that the output of its check must have.
   */
  enum Task {
    PATIENT("experiments", "wait for everybody", "3b", "3b-patient", ONE_UNKNOWN),
    BATCH("alternatives", "send batches", "3c", "3c-batch", "yours +30 of 30 +[0-5]\\."),
    ANTI_ENTROPY("alternatives", "anti-entropy", "3c", "3c-antientropy", "All steps pass"),
    DISK("crash", "a disk", "crash", "crash-disk", "All steps pass"),
    MAJORITY("crash", "a majority", "3b", "3b-patient", ONE_UNKNOWN),
    TREE("beyond", "fewer routes", "3e", "3e-batchtree", "\\([0-3]\\.\\d per operation"),
    BANK("beyond", "everything at once", "3e", "3e-batchtree", "measured +[0-4]\\.\\d messages");

    private final String page;
    private final String title;
    private final String challenge;
    private final String program;
    private final String goal;

    Task(String page, String title, String challenge, String program, String goal) {
      this.page = page;
      this.title = title;
      this.challenge = challenge;
      this.program = program;
      this.goal = goal;
    }

    List<Fence> blocks(String info) throws IOException {
      return Fence.of(Page.named(page)).stream()
          .filter(block -> block.section().equals("Your turn: " + title))
          .filter(block -> block.info().equals(info))
          .toList();
    }
  }

  /**
   * An edit of a task's solution.
   *
   * @param symptom a pattern for what the check prints about the mistake
   */
  record Mistake(Task task, String name, String right, String wrong, String symptom) {
    @Override
    public String toString() {
      return task + " " + name;
    }
  }

  static Stream<Mistake> mistakes() {
    return Stream.of(
        new Mistake(
            Task.PATIENT, "counts replies", CROSS_OFF + ALL_PEERS, countsReplies(2), ALL_OK),
        new Mistake(
            Task.PATIENT, "waits for one peer", ALL_PEERS, "waiting.peers.size() == 1", ALL_OK),
        new Mistake(
            Task.BATCH,
            "clears the outbox",
            "batch.forEach(unacked.get(peer)::remove)",
            "unacked.get(peer).clear()",
            "is missing from the final read"),
        new Mistake(
            Task.ANTI_ENTROPY, "answers in kind", "new Missing(", "new Have(", "message-storm"),
        new Mistake(Task.DISK, "never syncs", SYNC, "", "without syncing"),
        new Mistake(
            Task.DISK, "resends nothing", "copy().forEach(", "// ", "fails +resends values"),
        new Mistake(
            Task.MAJORITY, "counts replies", CROSS_OFF + HALF_LEFT, countsReplies(2), ALL_OK),
        new Mistake(
            Task.MAJORITY, "waits for one peer", HALF_LEFT, "waiting.peers.size() == 3", ALL_OK),
        new Mistake(
            Task.MAJORITY, "forgets itself", HALF_LEFT, "waiting.peers.size() == 1", "2 unknown"),
        new Mistake(
            Task.MAJORITY, "counts three replies", CROSS_OFF + HALF_LEFT, countsReplies(3), ALL_OK),
        new Mistake(
            Task.MAJORITY,
            "stops after its ok",
            "if (waiting.peers.contains(peer)",
            "if (waiting.peers.size() > 2 && waiting.peers.contains(peer)",
            "Analysis invalid"),
        new Mistake(Task.MAJORITY, "waits for everybody", HALF_LEFT, ALL_PEERS, "2 unknown"),
        new Mistake(
            Task.TREE, "waits a second", "ofMillis(250)", "ofMillis(1000)", "fails +meets the"),
        new Mistake(
            Task.TREE,
            "relays nothing",
            "!neighbour.equals(sender)",
            "!node.peers().contains(sender)",
            "is missing from the final read"),
        new Mistake(Task.BANK, "never syncs", SYNC, "", "without syncing"),
        new Mistake(
            Task.BANK,
            "syncs only for clients",
            SYNC,
            "if (!node.peers().contains(sender)) " + SYNC,
            "without syncing"),
        new Mistake(
            Task.BANK, "resends nothing", "neighbours().forEach(", "// ", "fails +resends values"));
  }

  /**
   * Returns a condition that holds at the given reply for a value, whichever peers have replied.
   */
  private static String countsReplies(int enough) {
    String count = "replies.merge(waiting.request.body().message(), 1, Integer::sum)";
    return "(waiting.peers.remove(peer) || true) && " + count + " == " + enough;
  }

  @ParameterizedTest
  @EnumSource(Task.class)
  void our_solution_meets_the_goal(Task task) throws Exception {
    solve(task);
    List<CommandRun> runs = check(task);
    assertThat(meetsGoal(task, runs)).as(output(runs)).isTrue();
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void a_program_with_a_usual_mistake_misses_the_goal(Mistake mistake) throws Exception {
    solve(mistake.task);
    replace(mistake.right, mistake.wrong);
    String node = "  private Node node;"; // the field after it is for countsReplies
    replace(
        node, node + " final java.util.Map<Long, Integer> replies = new java.util.HashMap<>();");
    List<CommandRun> runs = check(mistake.task);
    assertThat(output(runs)).containsPattern(mistake.symptom);
    assertThat(meetsGoal(mistake.task, runs)).as(output(runs)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"PATIENT", "MAJORITY"})
  void a_program_whose_first_try_waits_for_a_timer_meets_the_goal(Task task) throws Exception {
    solve(task);
    replace(
        "peer -> sendUntilAcked(waiting, peer)",
        "peer -> node.runLater(RETRY_INTERVAL, () -> sendUntilAcked(waiting, peer))");
    List<CommandRun> runs = check(task);
    assertThat(meetsGoal(task, runs)).as(output(runs)).isTrue();
  }

  @Test
  void the_last_problem_states_what_the_disk_solution_sends_with_its_faults() throws Exception {
    String faults = "--challenge 3e --nemesis partition,crash,blackout";
    assertThat(run("simulate crash-disk " + faults + " --seed 1 --brief --no-report").output())
        .contains(" 1535695 between nodes", "Everything looks good");
    assertThat(Page.named("beyond").text()).contains(faults, "1,535,695");
  }

  /** Makes the project {@code mine} from our program, and applies the diffs of the section. */
  private void solve(Task task) throws Exception {
    assertThat(run("new " + task.challenge + " mine --from " + task.program).status()).isZero();
    if (task != Task.PATIENT) { // whose diff belongs to an aside, about a deadlock
      for (Fence diff : task.blocks("diff project")) {
        replace(EditedProject.before(diff), EditedProject.after(diff));
      }
    }
  }

  /** Runs the section's first script on {@code mine}, in virtual time, and without watching. */
  private List<CommandRun> check(Task task) throws Exception {
    List<CommandRun> runs = new ArrayList<>();
    for (String line : task.blocks("sh").get(0).text().lines().toList()) {
      String command =
          line.replace("./glomers ", "")
              .replaceFirst("my-\\w+", "mine")
              .replaceFirst("^test ", "simulate ")
              .replaceFirst("^learn mine$", "learn mine --once");
      if (!command.startsWith("new ")) {
        runs.add(run(command));
      }
    }
    return runs;
  }

  private static boolean meetsGoal(Task task, List<CommandRun> runs) {
    return runs.stream().allMatch(run -> run.status() == 0)
        && Pattern.compile(task.goal).matcher(output(runs)).find();
  }

  private static String output(List<CommandRun> runs) {
    return String.join("\n", runs.stream().map(CommandRun::output).toList());
  }

  private CommandRun run(String command) throws Exception {
    return CommandRun.of(
        directory,
        Stream.of(command.split(" "))
            .map(word -> word.startsWith("docs/") ? PagesTest.HOME.resolve(word).toString() : word)
            .toArray(String[]::new));
  }

  private void replace(String text, String replacement) throws IOException {
    Path source = directory.resolve("mine/src/main/java/broadcast/BroadcastNode.java");
    assertThat(source).content().containsOnlyOnce(text);
    Files.writeString(source, Files.readString(source).replace(text, replacement));
  }
}
