package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.program.language.Language;
import glomers.workbench.run.watch.WaitingNodes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PostMortemTest {
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

  private EventLoop loop = EventLoop.virtual();
  private final Map<String, FakeProcess> processes = new HashMap<>();
  private final List<String> listener = new ArrayList<>();
  private final List<String> texts = new ArrayList<>();
  private final WaitingNodes waiting = new WaitingNodes();
  private PostMortem postMortem = postMortem("last words");
  private long ended;

  @Test
  void an_idle_node_that_answers_when_its_input_is_closed_does_not_flush() throws Exception {
    process("n0").whenInputEnds = () -> answerAndEnd("n0");
    process("n0").neverFlushes = true;
    examine("n0");
    assertThat(listener).containsExactly("not-flushed n0");
    assertThat(postMortem.words("n0")).isEqualTo(" When the STDIN of n0 was closed, it answered.");
  }

  @Test
  @Tag("slow")
  void a_reply_that_waits_for_a_stalled_workbench_was_not_held_back() throws Exception {
    loop = EventLoop.realTime();
    postMortem = postMortem("");
    process("n0");
    postMortem.examine(List.of("n0"), loop::stop);
    loop.post(
        () -> postMortem.sent("n0", Packet.of(Message.reply("n0", "c0", 1, new Body.InitOk()))));
    EventLoop stall = EventLoop.realTime();
    stall.after(PostMortem.IDLE_CHECK_NANOS, stall::stop);
    stall.run();
    loop.run();
    assertThat(postMortem.words("n0")).isEqualTo(" It answered later: it is slow.");
  }

  @Test
  void if_the_source_does_not_tell_both_causes_are_named() throws Exception {
    process("n0").whenInputEnds = () -> answerAndEnd("n0");
    examine("n0");
    assertThat(listener).containsExactly("held-back n0");
    assertThat(texts.get(0))
        .contains("n0 wrote 1 reply only when its STDIN was closed, and the first was n0 -> c0 {")
        .contains("If it flushes STDOUT after each message, it had read the requests, and waited: ")
        .contains(
            "Otherwise its replies were in a buffer. In that case: Flush STDOUT after each message.\n");
    process("n1").whenInputEnds = () -> answerAndEnd("n1");
    process("n1").language = Language.of(Path.of("node.js"));
    examine("n1");
    assertThat(texts.get(1)).as("the causes were named").endsWith("}.");
  }

  @Test
  void a_language_without_a_buffer_gets_no_advice_to_flush() throws Exception {
    process("n0").whenInputEnds = () -> answerAndEnd("n0");
    process("n0").language = Language.of(Path.of("node.js"));
    examine("n0");
    assertThat(texts.get(0))
        .contains(" It had read the requests, and waited")
        .doesNotContain("lush");
  }

  @Test
  void a_busy_node_that_does_one_thing_at_a_time_was_blocked() throws Exception {
    process("n0").language = Language.of(Path.of("node.js"));
    loop.after(100 * MILLI, () -> process("n0").used = 400 * MILLI);
    examine("n0");
    assertThat(postMortem.words("n0")).as("it may still start").doesNotContain("blocked");
    waiting.sent("n0", Packet.of(Message.reply("n0", "c0", 1, new Body.InitOk())));
    assertThat(postMortem.words("n0"))
        .startsWith(" It was busy until then. Its event loop was blocked: ");
    postMortem.heard("n0");
    assertThat(postMortem.words("n0")).as("it sent something").doesNotContain("blocked");
  }

  @Test
  void a_busy_node_in_another_language_may_have_a_loop_without_an_end() throws Exception {
    process("n0").language = Language.of(Path.of("node.py"));
    loop.after(100 * MILLI, () -> process("n0").used = 400 * MILLI);
    examine("n0");
    assertThat(postMortem.words("n0"))
        .startsWith(" Perhaps a loop in it never ends. It was busy until then.");
  }

  @Test
  void a_node_that_sleeps_in_its_only_thread_was_blocked_too() throws Exception {
    waiting.sent("n0", Packet.of(Message.reply("n0", "c0", 1, new Body.InitOk())));
    process("n0").language = Language.of(Path.of("node.js"));
    process("n0").sleeps = true;
    examine("n0");
    assertThat(postMortem.words("n0")).startsWith(" Its event loop was blocked: ");
  }

  @Test
  void a_node_that_has_asked_a_service_may_wait_for_its_reply() throws Exception {
    waiting.delivering(Packet.of(Message.request("c0", "n0", 1, new Body.Read())), 0);
    waiting.sent("n0", Packet.of(Message.request("n0", "lin-kv", 1, new Body.Read())));
    process("n0");
    examine("n0");
    assertThat(postMortem.words("n0"))
        .startsWith(" The last that n0 sent was a request to lin-kv, and no reply came: ");
    assertThat(postMortem.isDone("n0")).isFalse();
  }

  @Test
  void a_process_that_a_silent_node_has_started_is_named() throws Exception {
    process("n0").awaited = Optional.of("sleep 8");
    examine("n0");
    assertThat(postMortem.words("n0"))
        .startsWith(" Perhaps it waits for a process that it started, ")
        .contains(": sleep 8.");
  }

  @Test
  void the_advice_on_flushing_is_given_once_and_for_several_languages() throws Exception {
    process("n0").whenInputEnds = () -> answerAndEnd("n0");
    process("n1").whenInputEnds = () -> answerAndEnd("n1");
    process("n0").neverFlushes = true;
    process("n1").neverFlushes = true;
    examine("n0", "n1");
    assertThat(listener).containsExactly("not-flushed n0", "not-flushed n1");
    assertThat(texts.get(0))
        .startsWith("n0 wrote 1 reply only when its STDIN was closed, and the first was n0 -> c0 {")
        .contains("flush=True", "fflush(stdout)", "std::flush", "bufio.Writer", "BufferedWriter")
        .contains("$stdout.sync = true", "stdout().flush()", "$| = 1");
    assertThat(texts.get(1)).endsWith("sat in a buffer.");
  }

  @Test
  void a_busy_node_may_only_be_slow() throws Exception {
    process("n0").whenInputEnds = () -> answerAndEnd("n0");
    loop.after(100 * MILLI, () -> process("n0").used = 100 * MILLI);
    examine("n0");
    assertThat(listener).isEmpty();
    assertThat(postMortem.words("n0")).isEqualTo(" It answered later: it is slow.");
  }

  @Test
  void on_a_busy_machine_a_node_that_got_no_processor_was_not_idle() throws Exception {
    process("n0").whenInputEnds = () -> answerAndEnd("n0");
    loop.after(100 * MILLI, () -> process("n0").waited = 400 * MILLI);
    examine("n0");
    assertThat(listener).isEmpty();
    assertThat(postMortem.words("n0")).isEqualTo(" It answered later: it is slow.");
  }

  @Test
  void a_node_that_sleeps_while_its_input_is_closed_is_slow() throws Exception {
    process("n0").whenInputEnds = () -> answerAndEnd("n0");
    process("n0").sleeps = true;
    examine("n0");
    assertThat(listener).isEmpty();
    assertThat(postMortem.words("n0")).isEqualTo(" It answered later: it is slow.");
  }

  @Test
  void a_node_that_wakes_up_just_before_its_input_is_closed_is_slow() throws Exception {
    process("n0").whenInputEnds = () -> answerAndEnd("n0");
    process("n0").sleeps = true;
    loop.after(480 * MILLI, () -> process("n0").sleeps = false);
    examine("n0");
    assertThat(listener).isEmpty();
    assertThat(postMortem.words("n0")).isEqualTo(" It answered later: it is slow.");
  }

  @Test
  void a_node_that_waits_for_the_disk_until_its_input_is_closed_is_slow() throws Exception {
    process("n0").whenInputEnds = () -> answerAndEnd("n0");
    process("n0").isRunnable = true;
    loop.after(480 * MILLI, () -> process("n0").isRunnable = false);
    examine("n0");
    assertThat(listener).isEmpty();
    assertThat(postMortem.words("n0")).isEqualTo(" It answered later: it is slow.");
  }

  @Test
  void a_node_that_ends_with_its_input_before_it_has_started_may_be_right() throws Exception {
    process("n0").whenInputEnds = () -> process("n0").ended = true;
    process("n0").isRunnable = true;
    examine("n0");
    assertThat(postMortem.words("n0")).startsWith(" Perhaps it has only just started: ");
    reach("n0");
    assertThat(postMortem.isDone("n0")).isFalse();
  }

  @Test
  void a_node_that_waits_for_a_processor_when_its_input_is_closed_gets_more_time()
      throws Exception {
    process("n0").whenInputEnds =
        () -> {
          process("n0").isRunnable = true;
          loop.after(3000 * MILLI, () -> answerAndEnd("n0"));
        };
    examine("n0");
    assertThat(listener).containsExactly("held-back n0");
  }

  @Test
  void a_node_that_has_answered_has_not_only_just_started() throws Exception {
    waiting.sent("n0", Packet.of(Message.reply("n0", "c0", 1, new Body.InitOk())));
    process("n0").isRunnable = true;
    examine("n0");
    assertThat(postMortem.words("n0")).startsWith(" Perhaps it is only slow: ");
  }

  @Test
  void a_stuck_node_that_the_end_of_its_input_ends_is_asked_first() throws Exception {
    for (String node : List.of("n0", "n1")) {
      FakeProcess process = process(node);
      process.endsWithItsThreads = true;
      process.whenInputEnds = () -> process.ended = true;
    }
    loop.after(100 * MILLI, () -> process("n1").used = 400 * MILLI);
    examine("n0", "n1");
    assertThat(postMortem.words("n0"))
        .startsWith(" It waits for more input, so it reads, and does not answer.");
    assertThat(postMortem.words("n1"))
        .startsWith(" Perhaps a loop in it never ends. It was busy until then.");
    assertThat(postMortem.isDone("n1")).as("init may still be in flight").isFalse();
    reach("n1");
    assertThat(postMortem.isDone("n1")).isTrue();
  }

  @Test
  void a_node_that_answers_before_its_input_is_closed_is_slow() throws Exception {
    process("n0");
    loop.after(100 * MILLI, () -> answer("n0"));
    examine("n0");
    assertThat(listener).isEmpty();
    assertThat(postMortem.words("n0")).isEqualTo(" It answered later: it is slow.");
  }

  @Test
  void a_node_that_answers_together_with_nodes_whose_input_is_open_is_slow() throws Exception {
    process("n0").whenInputEnds = () -> answerAndEnd("n0");
    process("n1");
    loop.after(900 * MILLI, () -> answer("n1"));
    examine("n0");
    assertThat(listener).isEmpty();
    assertThat(postMortem.words("n0")).isEqualTo(" It answered later: it is slow.");
  }

  @Test
  void a_message_between_nodes_is_not_an_answer() throws Exception {
    process("n0").whenInputEnds =
        () ->
            postMortem.sent("n0", Packet.of(Message.reply("n0", "n1", 1, new Body.BroadcastOk())));
    examine("n0");
    assertThat(listener).isEmpty();
    assertThat(postMortem.words("n0")).contains("went on and wrote nothing");
  }

  @Test
  void a_node_that_ends_without_output_reads_its_input() throws Exception {
    process("n0").whenInputEnds = () -> process("n0").ended = true;
    examine("n0");
    assertThat(postMortem.words("n0")).contains("so it reads").endsWith("last words");
    assertThat(ended).as("there is no more to come").isLessThan(700 * MILLI);
  }

  @Test
  void no_load_explains_the_silence_of_a_node_that_has_nothing_left_to_do() throws Exception {
    process("n0");
    loop.after(100 * MILLI, () -> process("n1").isRunnable = true);
    loop.after(200 * MILLI, () -> process("n1").isRunnable = false);
    process("n2").used = 0;
    loop.after(100 * MILLI, () -> process("n2").used = 100 * MILLI);
    process("n3").whenInputEnds = () -> answerAndEnd("n3");
    process("n4").unfinished = true;
    examine("n0", "n1", "n2", "n3", "n4");
    processes.keySet().forEach(this::reach);
    assertThat(Stream.of("n0", "n1", "n2", "n3", "n4").filter(postMortem::isDone))
        .containsExactly("n0", "n4");
  }

  @Test
  void the_examination_takes_at_most_one_and_a_half_seconds() throws Exception {
    process("n0");
    examine("n0");
    assertThat(ended).isBetween(1500 * MILLI, 1600 * MILLI);
  }

  @Test
  void after_an_unfinished_line_the_input_is_not_closed() throws Exception {
    process("n0").unfinished = true;
    process("n0").whenInputEnds = () -> listener.add("closed");
    examine("n0");
    assertThat(listener).isEmpty();
    assertThat(postMortem.words("n0")).isEqualTo("last words");
    assertThat(ended).isZero();
  }

  @Test
  void nodes_that_wait_for_each_other_are_named_with_who_waits_for_whom() throws Exception {
    ask("n0", "n1", 7);
    ask("n1", "n2", 8);
    ask("n2", "n0", 9);
    process("n0");
    examine("n0");
    assertThat(postMortem.words("n0", " Or else."))
        .startsWith(
            " n0 waits for n1's reply to {\"type\":\"broadcast\",\"message\":7,\"msg_id\":1}")
        .contains(", and n1 waits for n2's reply to ", ", and n2 waits for n0's reply to ")
        .doesNotContain("buffer")
        .endsWith(" Or else.last words");
  }

  @Test
  void a_node_that_got_its_answer_or_has_sent_something_since_waits_for_nobody() {
    ask("n0", "n1", 7);
    waiting.delivering(Packet.of(Message.reply("n1", "n0", 1, new Body.BroadcastOk())), 0);
    ask("n1", "n0", 8);
    waiting.sent("n1", Packet.of(Message.reply("n1", "c0", 1, new Body.BroadcastOk())));
    assertThat(postMortem.words("n0") + postMortem.words("n1")).isEqualTo("last wordslast words");
  }

  @Test
  void a_node_whose_request_was_lost_may_wait_for_its_answer() {
    ask("n0", "n1", 7);
    assertThat(postMortem.words("n0"))
        .startsWith(" The last that n0 sent was a request to n1, and no reply came: {");
  }

  @Test
  void an_exception_in_the_log_replaces_other_guesses() throws Exception {
    String log = " The last it wrote on STDERR:\nTraceback (most recent call last):\nKeyError: 7";
    PostMortem logged = postMortem(log);
    process("n0");
    loop.after(0, () -> logged.examine(List.of("n0"), () -> ended = loop.now()));
    loop.run();
    assertThat(logged.words("n0"))
        .isEqualTo(
            " Its process is still running. Perhaps an exception ended the thread that reads its"
                + " STDIN."
                + log);
  }

  private PostMortem postMortem(String lastWords) {
    return new PostMortem(
        loop,
        new FakeCluster(node -> Optional.ofNullable(processes.get(node)), lastWords),
        waiting,
        (node, kind, text) -> {
          listener.add(kind + " " + node);
          texts.add(text);
        });
  }

  private void ask(String node, String dest, long value) {
    waiting.sent(node, Packet.of(Message.request(node, dest, 1, new Body.Broadcast(value))));
  }

  private FakeProcess process(String node) {
    return processes.computeIfAbsent(node, name -> new FakeProcess());
  }

  private void reach(String node) {
    waiting.delivering(Packet.of(Message.request("c0", node, 1, new Body.Read())), 0);
  }

  private void examine(String... nodes) throws InterruptedException {
    loop.after(0, () -> postMortem.examine(List.of(nodes), () -> ended = loop.now()));
    loop.run();
  }

  private void answer(String node) {
    postMortem.sent(node, Packet.of(Message.reply(node, "c0", 1, new Body.InitOk())));
  }

  private void answerAndEnd(String node) {
    answer(node);
    process(node).ended = true;
  }

  private static final class FakeProcess implements Cluster.NodeProcess {
    private Runnable whenInputEnds = () -> {};
    private boolean unfinished;
    private boolean ended;
    private long used;
    private long waited;
    private boolean sleeps;
    private boolean isRunnable;
    private boolean neverFlushes;
    private boolean endsWithItsThreads;
    private Optional<Language> language = Optional.empty();
    private Optional<String> awaited = Optional.empty();

    @Override
    public Optional<String> awaitedProcess() {
      return awaited;
    }

    @Override
    public boolean endsWithItsThreads() {
      return endsWithItsThreads;
    }

    @Override
    public boolean askThreads() {
      return endsWithItsThreads && !ended;
    }

    @Override
    public boolean neverFlushes() {
      return neverFlushes;
    }

    @Override
    public Optional<Language> language() {
      return language;
    }

    @Override
    public boolean lives() {
      return !ended;
    }

    @Override
    public boolean hasUnfinishedLine() {
      return unfinished;
    }

    @Override
    public long waitedNanos() {
      return waited;
    }

    @Override
    public long processorNanos() {
      return used;
    }

    @Override
    public boolean awaitsInput() {
      return !sleeps;
    }

    @Override
    public boolean isAsleep() {
      return !isRunnable;
    }

    @Override
    public void endInput() {
      whenInputEnds.run();
    }

    @Override
    public boolean outputEnded() {
      return ended;
    }
  }
}
