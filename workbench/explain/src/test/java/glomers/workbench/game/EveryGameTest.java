package glomers.workbench.game;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Body.TopologyOk;
import glomers.workbench.checker.Verdict;
import glomers.workbench.game.Position.Result;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.scenario.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds the search against a plain {@link Game#play} of every game, which takes no short cut. */
@Tag("slow")
class EveryGameTest {
  private static final int ANY = 99;

  /** The diaries of each diarist's games. They are kept here, where no game looks for fields. */
  private static final Map<Diarist, Set<String>> DIARIES = new ConcurrentHashMap<>();

  /** The search must let the nodes live through all that some game does to them, and no more. */
  @ParameterizedTest
  @CsvSource({
    "3, 3, 2, 99, 99, true",
    "2, 4, 2, 99, 99, true",
    "3, 4, 1, 2, 1, false",
    "2, 5, 1, 2, 2, false"
  })
  void the_search_skips_only_games_that_are_like_others(
      int nodes, int moves, int values, int cuts, int waits, boolean crashes) {
    Diarist searched = Diarist.fresh();
    Exploration exploration =
        Exploration.of(() -> searched)
            .nodes(nodes)
            .maxMoves(moves)
            .values(values)
            .cuts(cuts)
            .timers(waits)
            .crashes(crashes);
    ExplorationResult explored = exploration.run();

    Diarist played = Diarist.fresh();
    Diarist listed = Diarist.fresh();
    List<String> games = games(() -> listed, exploration, List.of());
    games.forEach(game -> play(() -> played, exploration, game + "; end"));

    assertThat(explored.verdict()).isEqualTo(Verdict.VALID);
    assertThat(explored.states()).isBetween(200L, games.size() - 1L);
    Set<String> expected = DIARIES.remove(played);
    Set<String> found = DIARIES.remove(searched);
    DIARIES.remove(listed);
    assertThat(expected.stream().filter(it -> !found.contains(it)).findFirst()).isEmpty();
    assertThat(found.size()).isEqualTo(expected.size());
  }

  @ParameterizedTest
  @CsvSource({
    "GIVES_UP, 3",
    "CLEARS_OUTBOX, 3",
    "TRUSTS_TWO_REPLIES, 4",
    "EXPIRES, 1",
    "SLOW, -1",
    "RIGHT, -1"
  })
  void the_search_finds_a_win_if_there_is_one_and_none_is_shorter(Gossip.Habit habit, int length) {
    Supplier<NodeProgram> program = () -> new Gossip(habit);
    Exploration exploration = Exploration.of(program).nodes(2).maxMoves(4).values(2);
    List<String> wins =
        games(program, exploration, List.of()).stream()
            .map(game -> game + "; end")
            .filter(game -> length < 0 || Move.split(game).size() <= length + 1)
            .filter(game -> play(program, exploration, game).hasResult(Result.WON))
            .toList();

    ExplorationResult explored = exploration.run();

    if (length < 0) {
      assertThat(wins).isEmpty();
      assertThat(explored.verdict()).isEqualTo(Verdict.VALID);
    } else {
      assertThat(wins)
          .allMatch(game -> Move.split(game).size() == length + 1)
          .contains(Move.join(explored.counterexample().orElseThrow().moves()));
    }
  }

  /** Lists all games that begin with some moves, from what a player sees of each position. */
  private static List<String> games(
      Supplier<NodeProgram> program, Exploration exploration, List<String> moves) {

    List<String> games = new ArrayList<>(List.of(String.join("; ", moves)));
    if (moves.size() == exploration.maxMoves) {
      return games;
    }
    Position position = play(program, exploration, games.get(0));
    List<String> next = new ArrayList<>(position.possible());
    position.flight().stream()
        .map(Position.InFlight::name)
        .filter(name -> name.matches("n.-n.(\\.2)?"))
        .forEach(name -> next.addAll(List.of("deliver " + name, "drop " + name)));
    next.remove("end");
    if (next.stream().noneMatch(move -> move.startsWith("heal"))) {
      next.remove("wait long");
    }
    for (String move : next) {
      List<String> longer = Stream.concat(moves.stream(), Stream.of(move)).toList();
      if (count(longer, "give") <= exploration.values
          && count(longer, "cut") + count(longer, "drop") <= exploration.cuts
          && count(longer, "wait") <= exploration.timers
          && count(longer, "crash") <= (exploration.hasCrashes ? ANY : 0)) {
        games.addAll(games(program, exploration, longer));
      }
    }
    return games;
  }

  private static long count(List<String> moves, String word) {
    return moves.stream().filter(move -> move.startsWith(word)).count();
  }

  private static Position play(Supplier<NodeProgram> program, Exploration like, String moves) {
    Rules rules = Rules.free(like.rules().nodes(), Topology.GRID);
    return Game.play(new Setup(program, List.of(), rules), Move.parseAll(moves), _ -> {})
        .position();
  }

  /**
   * Writes down all that happens to it. It has no fields that change, so its state is only in its
   * timers, on its disk, and in captured variables. It can't lose, because its nodes cheat.
   */
  private record Diarist(UUID id) implements SampleProgram {
    private static final ThreadLocal<List<Long>> GIVEN = new ThreadLocal<>();
    private static final ThreadLocal<StringBuilder> DIARY = new ThreadLocal<>();

    record Note(long value, boolean isRelayed) implements Body {}

    static Diarist fresh() {
      Diarist diarist = new Diarist(UUID.randomUUID());
      DIARIES.put(diarist, ConcurrentHashMap.newKeySet());
      return diarist;
    }

    @Override
    public void start(Node node, List<String> args) {
      node.on(
          Body.Topology.class,
          request -> {
            if (node.id().equals("n0") && node.disk().records().isEmpty()) {
              GIVEN.set(new ArrayList<>());
              DIARY.set(new StringBuilder());
            }
            write(node, "starts with " + node.disk().records());
            node.disk().append("started");
            node.disk().sync();
            node.reply(request, new TopologyOk());
          });
      node.on(
          Broadcast.class,
          request -> {
            long value = request.body().message();
            GIVEN.get().add(value);
            tell(node, value);
            node.runLater(Duration.ofSeconds(1), () -> tell(node, value));
            node.runLater(Duration.ofSeconds(3), () -> tell(node, value));
            node.reply(request, new BroadcastOk());
          });
      node.on(
          Note.class,
          request -> {
            write(node, "gets " + request.body() + " from " + request.src());
            if (!request.body().isRelayed()) {
              node.send(request.src(), new Note(request.body().value(), true));
            }
          });
      node.on(
          Read.class,
          request -> {
            DIARIES.get(this).add(DIARY.get().toString());
            node.reply(request, new ReadOk(List.copyOf(GIVEN.get())));
          });
    }

    private static void tell(Node node, long value) {
      write(node, "tells " + value);
      node.peers().forEach(peer -> node.send(peer, new Note(value, false)));
    }

    private static void write(Node node, String what) {
      DIARY.get().append(node.nanoTime() + " " + node.id() + " " + what + "\n");
    }
  }
}
