package glomers.workbench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.cluster.Silence;
import glomers.workbench.cluster.process.NodeProcess;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.machine.Proc;
import glomers.workbench.machine.ProcessTree;
import glomers.workbench.message.Packet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The course of an examination, in virtual time, on a system that tells nothing about threads. */
@Tag("environment")
class PostMortemTest {
  @TempDir private Path directory;

  private final EventLoop loop = EventLoop.virtual();
  private final Map<String, Silence> found = new LinkedHashMap<>();
  private final PostMortem postMortem =
      new PostMortem(loop, reply -> true, node -> "last words", found::putAll);

  @Test
  void replies_at_the_end_of_the_input_were_held_back_and_the_advice_is_given_once()
      throws Exception {
    add("n0", () -> reply("n0", "c0"));
    add("n1", () -> reply("n1", "c0"));
    examine();
    assertThat(found.values())
        .map(silence -> silence.heldBack().orElseThrow().message().contains("Flush STDOUT"))
        .containsExactly(true, false);
  }

  @ParameterizedTest
  @CsvSource({"n0, 100", "n1, 900"})
  void a_reply_of_a_node_whose_input_is_open_shows_that_nothing_was_held_back(
      String node, long millis) throws Exception {
    add("n0", () -> reply("n0", "c0"));
    loop.after(TimeUnit.MILLISECONDS.toNanos(millis), () -> reply(node, "c0"));
    examine();
    assertThat(found.get("n0").heldBack()).isEmpty();
    assertThat(found.get("n0").isCertain()).isFalse();
  }

  @Test
  void the_reply_of_a_handler_that_was_logged_as_slow_was_not_held_back() throws Exception {
    Files.writeString(
        directory.resolve("log"),
        "STDIN ended while the node was still handling a message, at A.java:7");
    add("n0", () -> reply("n0", "c0"));
    examine();
    assertThat(found.get("n0").heldBack()).isEmpty();
    assertThat(found.get("n0").lastWords().text()).endsWith("at A.java:7");
    assertThat(found.get("n0").lastWords().locations()).hasToString("[A.java:7]");
  }

  @Test
  void a_message_between_nodes_is_not_a_missing_reply() throws Exception {
    add("n0", () -> reply("n0", "n1"));
    examine();
    assertThat(found.get("n0").heldBack()).isEmpty();
    assertThat(found.get("n0").lastWords().text()).isEqualTo("last words");
    assertThat(loop.now()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(1500));
  }

  @Test
  void a_guess_about_a_peer_is_kept_apart_from_what_was_seen() throws Exception {
    postMortem.add("n0", new Fake(directory.resolve("node"), false, () -> {}), "It asked n1.");
    examine();
    assertThat(found.get("n0").guess()).isEqualTo("It asked n1.");
    assertThat(found.get("n0").cause().text()).isEmpty();
  }

  @Test
  void after_an_unfinished_line_the_input_stays_open() throws Exception {
    Runnable closed = () -> fail("the line would look complete");
    postMortem.add("n0", new Fake(directory.resolve("node"), true, closed), "");
    examine();
    assertThat(found.get("n0").isCertain()).isTrue();
  }

  private void add(String node, Runnable whenInputEnds) {
    postMortem.add(node, new Fake(directory.resolve("node"), false, whenInputEnds), "");
  }

  private void examine() throws InterruptedException {
    postMortem.begin();
    loop.run();
  }

  /** Like all that a process writes, the reply arrives in a later action of the loop. */
  private void reply(String node, String dest) {
    loop.after(
        0, () -> postMortem.sent(node, Packet.of(Message.reply(node, dest, 1, new Body.InitOk()))));
  }

  private record Fake(Path program, boolean hasUnfinishedLine, Runnable whenInputEnds)
      implements NodeProcess {
    @Override
    public ProcessTree tree() {
      return new ProcessTree(List.of(), Proc.SYSTEM);
    }

    @Override
    public boolean hasSent() {
      return true;
    }

    @Override
    public void endInput() {
      whenInputEnds.run();
    }

    @Override
    public boolean outputEnded() {
      return false;
    }

    @Override
    public void expectThreads() {}

    @Override
    public Path log() {
      return program.resolveSibling("log");
    }

    @Override
    public List<String> threads() {
      return List.of();
    }
  }
}
