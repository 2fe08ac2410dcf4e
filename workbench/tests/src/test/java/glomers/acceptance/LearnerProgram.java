package glomers.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Small programs such as learners write. Most have one mistake. */
public enum LearnerProgram {
  /** Correct for 3c, but slow with 25 nodes. */
  SLOW_GOSSIP("", "values.addAll(got);", "tell(neighbours, values);"),
  IGNORES_GOSSIP("tell(node.peers(), got);", "", ""),
  /** All nodes but n1 get every value, so most runs lose nothing. */
  SKIPS_N1("", "if (!node.id().equals(\"n1\")) values.addAll(got);", "tell(node.peers(), values);"),
  FORGETS_ON_N1(
      "tell(node.peers(), got);",
      "values.addAll(got);",
      "if (node.id().equals(\"n1\")) values.clear();"),

  STORM(
      "tell(node.peers(), got);",
      "values.addAll(got); tell(node.peers().stream().filter(it -> !it.equals(request.src())).toList(), got);",
      ""),
  /** Its runs are aborted after some values have become stable. */
  STORMS_LATER(
      "tell(node.peers(), got);",
      "values.addAll(got); if (values.size() > 10) tell(node.peers(), got);",
      ""),
  INVENTS_ON_N1(
      "tell(node.peers(), got);",
      "values.addAll(got);",
      "if (node.id().equals(\"n1\")) values.add(-1L);"),
  THROWS_IN_TIMER(
      "tell(node.peers(), got);",
      "values.addAll(got);",
      "if (ticks == 0) throw new IllegalStateException();"),
  NEVER_RETURNS("while (ticks == 0) {}", "", ""),
  NEVER_ANSWERS_READS("tell(node.peers(), got);", "values.addAll(got);", "");

  private static final String SOURCE =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;

      public final class Mine implements NodeProgram {
        record Gossip(List<Long> values) implements Body {}

        private final Set<Long> values = new TreeSet<>();
        private List<String> neighbours;
        private int ticks;
        private Node node;

        public static void main(String[] args) { glomers.common.io.StdioNode.main(Mine::new, args); }

        public String name() { return "mine"; }

        public void start(Node node, List<String> args) {
          this.node = node;
          node.on(Topology.class, this::topology);
          node.on(Broadcast.class, this::broadcast);
          node.on(Gossip.class, this::gossip);
          node.on(Read.class, this::read);
        }

        synchronized void topology(Request<Topology> request) {
          neighbours = request.body().topology().get(node.id());
          node.reply(request, new TopologyOk());
          node.runLater(Duration.ofMillis(1500), this::tick);
        }

        synchronized void broadcast(Request<Broadcast> request) {
          List<Long> got = List.of(request.body().message());
          values.addAll(got);
          node.reply(request, new BroadcastOk());
          %s
        }

        synchronized void gossip(Request<Gossip> request) {
          List<Long> got = request.body().values();
          %s
        }

        synchronized void tick() {
          %s
          node.runLater(Duration.ofMillis(1500), this::tick);
        }

        synchronized void read(Request<Read> request) {
          if (%s) node.reply(request, new ReadOk(List.copyOf(values)));
        }

        void tell(Collection<String> peers, Collection<Long> some) {
          peers.forEach(peer -> node.send(peer, new Gossip(List.copyOf(some))));
        }
      }
      """;

  private final String onBroadcast;
  private final String onGossip;
  private final String onTick;

  LearnerProgram(String onBroadcast, String onGossip, String onTick) {
    this.onBroadcast = onBroadcast;
    this.onGossip = onGossip;
    this.onTick = onTick;
  }

  /** Writes the source to the directory {@code mine} below {@code parent}. */
  public void writeTo(Path parent) throws IOException {
    Files.writeString(
        Files.createDirectories(parent.resolve("mine")).resolve("Mine.java"),
        SOURCE.formatted(onBroadcast, onGossip, onTick, this != NEVER_ANSWERS_READS));
  }
}
