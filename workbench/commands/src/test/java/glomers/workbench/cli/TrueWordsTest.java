package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is said about a program in an unusual style is what its records show. */
@Tag("slow")
class TrueWordsTest {
  private static final String PROGRAM =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;
      import java.util.concurrent.*;

      public class Mine implements NodeProgram {
        final Set<Long> values = new ConcurrentSkipListSet<>();
        Node node;
        public String name() { return "mine"; }
        public void start(Node node, List<String> args) {
          this.node = node;
          node.on(Share.class, request -> share(request.body()));
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
          node.on(Broadcast.class, request -> {
            add(request.body().message());
            node.reply(request, new BroadcastOk());
          });
        }
        %s
      }
      """;

  private static final String SHARE = "record Share(List<Long> values) implements Body {}\n";

  @TempDir private Path directory;

  @Test
  void a_value_that_arrived_is_said_to_have_arrived_even_among_invented_ones() throws Exception {
    String positions =
        """
        void add(long value) { values.add(value); send(); }
        void send() { node.peers().forEach(peer -> node.send(peer, new Share(List.copyOf(values)))); }
        void share(Share share) {
          if (values.add(share.values().size() - 1L) && values.size() < 3) { send(); }
        }
        """;
    String scenario =
        """
        {"node-count": 2, "strict": true, "operations": [{"at": "0 s", "node": "n1", "broadcast": 1000}]}
        """;
    assertThat(run(SHARE + positions, "simulate", "--scenario", scenario, "--program"))
        .contains("missing       1 of 1 value")
        .doesNotContain("Nobody sent it");
  }

  @Test
  void keys_without_a_hash_of_their_own_have_the_same_order_in_each_replay() throws Exception {
    String keys =
        """
        static class Key { String peer; }
        void add(long value) {
          values.add(value);
          Set<Key> keys = new HashSet<>();
          for (String peer : node.peers()) { Key key = new Key(); key.peer = peer; keys.add(key); }
          keys.forEach(key -> node.send(key.peer, new Share(List.of(value))));
        }
        void share(Share share) { values.addAll(share.values()); }
        """;
    assertThat(
            run(
                SHARE + keys,
                "simulate",
                "--exhaustive",
                "--cuts",
                "0",
                "--max-moves",
                "3",
                "--program"))
        .contains("Everything looks good");
  }

  @Test
  void a_record_as_the_key_of_a_map_is_explained_at_the_programs_own_line() throws Exception {
    String keys =
        """
        record Key(long value) {}
        record Share(Map<Key, Long> seen) implements Body {}
        void add(long value) {}
        void share(Share share) {}
        """;
    assertThat(run(keys, "learn", "--once"))
        .contains("a map's keys must be strings, numbers or enums, at Mine.java:14");
  }

  @Test
  void a_component_that_can_not_be_constructed_is_named_with_its_type() throws Exception {
    String sealed =
        """
        sealed interface Item {}
        record One(long value) implements Item {}
        record Share(List<Item> newItems) implements Body {}
        void add(long value) {
          values.add(value);
          node.peers().forEach(peer -> node.send(peer, new Share(List.of(new One(value)))));
        }
        void share(Share share) {}
        """;
    assertThat(run(sealed, "learn", "--once"))
        .contains("the type of the component `List<Item> newItems` can't be constructed");
  }

  @Test
  void a_plain_class_in_a_message_has_only_its_own_fields() throws Exception {
    String plain =
        """
        static class Item {
          final long value;
          Item(long value) { this.value = value; }
        }
        record Share(List<Item> items) implements Body {}
        void add(long value) {
          values.add(value);
          node.peers().forEach(peer -> node.send(peer, new Share(List.of(new Item(value)))));
        }
        void share(Share share) {}
        """;
    assertThat(run(plain, "learn", "--once"))
        .contains("`List<Item> items` can't be constructed. Use a record", "[{value:100}]")
        .doesNotContain("hash");
  }

  @Test
  void a_table_with_lines_of_several_files_names_them() throws Exception {
    Files.writeString(
        Files.createDirectory(directory.resolve("mine")).resolve("Box.java"),
        """
        class Box {
          volatile long value;
          void put(long next) { value = next; }
        }
        """);
    String boxed =
        """
        final Box box = new Box();
        void add(long value) {
          box.put(value);
          values.add(box.value);
        }
        void share(Share share) {}
        """;
    assertThat(run(SHARE + boxed, "learn", "--once", "--challenge", "3a"))
        .contains("| Box.java:3  void put", "| Mine.java:26  values.add");
  }

  /** Runs a command that ends with the program's directory. */
  private String run(String members, String... command) throws Exception {
    Path program = Files.createDirectories(directory.resolve("mine"));
    Files.writeString(program.resolve("Mine.java"), PROGRAM.formatted(members));
    String[] words = Stream.concat(Stream.of(command), Stream.of("mine")).toArray(String[]::new);
    return CommandLineRun.of(directory, words).out();
  }
}
