package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.Programs;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code learn} says about a step fits the way in which the program failed or passed it. */
@Tag("slow")
class StepTextTest {

  private static final String LOCKS = "both need the same lock";
  private static final String COMFORT = "This step goes beyond challenge 3a";

  @TempDir private Path directory;

  @Test
  void early_retries_are_named_if_they_alone_miss_the_target() throws Exception {
    assertThat(learn(correct().replace("ofMillis(500)", "ofMillis(200)"), "3d"))
        .contains("50% of the requests between nodes repeat an earlier one")
        .doesNotContain("neighbours");
  }

  @Test
  void repeats_are_not_named_if_the_target_is_missed_without_them() throws Exception {
    assertThat(learn(correct().replace("ofMillis(500)", "ofMillis(200)"), "3e"))
        .contains("but the target is under 20")
        .doesNotContain("repeat an earlier one");
  }

  @Test
  void the_trace_of_a_missing_reply_shows_the_handler_that_returned_without_it() throws Exception {
    assertThat(learn(replyingAfterPeer("true"), "3c"))
        .containsPattern(
            "n.: broadcast \\d+ from a client(.*\n)+ +\\d+  returns without replying to the client");
  }

  @Test
  void the_trace_of_a_deferred_reply_goes_on_to_the_callback_that_could_have_sent_it()
      throws Exception {
    String source =
        replyingAfterPeer("values.isEmpty()")
            .replace("node.peers().forEach(peer -> send(peer, value, 0));", "");

    assertThat(learn(source, "3c"))
        .containsSubsequence(
            "returns without replying", "replies broadcast_ok", "false: values.isEmpty()");
  }

  @Test
  void a_race_with_a_timer_gets_the_text_on_locks_instead_of_that_on_partitions() throws Exception {
    String source = racingWithTimer("synchronized (log) { log.add(value); }");

    assertThat(learn(source, "3c"))
        .contains("fails   survives a partition", LOCKS)
        .doesNotContain("the network loses");
  }

  @Test
  void only_a_race_that_needs_two_clients_goes_beyond_challenge_3a() throws Exception {
    String unlocked =
        Files.readString(Programs.HOME.resolve("docs/mistakes/3a-no-lock/BroadcastNode.java"));
    String source = racingWithTimer("log.add(value);");

    assertThat(learn(unlocked, "3a")).contains(COMFORT).doesNotContain(LOCKS);
    assertThat(learn(source, "3c"))
        .contains("fails   keeps every value", LOCKS, "--skip concurrent")
        .doesNotContain(COMFORT);
  }

  @Test
  void only_a_simulation_claims_long_partitions() {
    assertThat(Ladder.to(Challenge.C3C).steps().stream().map(Step::sentence))
        .anyMatch(it -> it.contains("long partitions"));
    assertThat(Ladder.ofProcesses(Challenge.C3C).steps().stream().map(Step::sentence))
        .contains("survives loss and other faults")
        .noneMatch(it -> it.contains("long partitions"));
  }

  /** Returns a program that answers a client after a peer has replied, if a condition holds. */
  private static String replyingAfterPeer(String condition) throws Exception {
    String reply = "node.reply(request, new BroadcastOk());";
    String deferred =
        """
        if (node.peers().isEmpty() || node.peers().contains(request.src())) {
          %1$s
        } else {
          node.rpc(node.peers().getFirst(), request.body(), BroadcastOk.class, Duration.ofSeconds(10))
              .thenRun(() -> { if (%2$s) { %1$s } });
        }
        """
            .formatted(reply, condition);
    return correct().replace(reply, deferred);
  }

  /** Returns a program whose timer clears a list without a lock, while a handler uses that list. */
  private static String racingWithTimer(String use) throws Exception {
    return correct()
        .replace(
            "private Node node;",
            "private Node node; private final List<Long> log = new java.util.ArrayList<>();")
        .replace("values.add(value);", "values.add(value); " + use)
        .replace(
            "this.node = node;",
            "this.node = node; node.every(Duration.ofMillis(300), log::clear);");
  }

  private static String correct() throws Exception {
    return Files.readString(
            Programs.HOME.resolve("docs/mistakes/3c-three-tries/BroadcastNode.java"))
        .replace(" && tries < 3", "");
  }

  private String learn(String source, String challenge) throws Exception {
    Files.writeString(directory.resolve("BroadcastNode.java"), source);
    return CommandRun.of(directory, "learn", ".", "--challenge", challenge, "--once").output();
  }
}
