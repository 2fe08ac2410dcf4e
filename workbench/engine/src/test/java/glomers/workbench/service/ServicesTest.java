package glomers.workbench.service;

import static glomers.workbench.message.Packets.packet;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.network.Network;
import glomers.workbench.run.TestRuns;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Link;
import glomers.workbench.scenario.NodeNames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** What the services answer, as in Maelstrom. */
class ServicesTest {
  private static final long LATENCY = TimeUnit.MILLISECONDS.toNanos(100);

  private final List<String> findings = new ArrayList<>();
  private EventLoop loop;
  private Network network;
  private String reply;

  ServicesTest() {
    connect(1, 0);
  }

  private void connect(long seed, long latency) {
    loop = EventLoop.virtual();
    network = TestRuns.network(loop, latency, Journal.NONE);
    Services.connect(network, seed, it -> findings.add(it.kind() + " " + it.message()));
    for (String node : List.of("n0", "n1")) {
      network.connect(
          node,
          (id, packet) -> {
            reply = new String(packet.json(), StandardCharsets.UTF_8);
            return true;
          });
    }
  }

  @Test
  void every_service_exists() {
    assertThat(NodeNames.SERVICES).hasSize(4).allMatch(network::hasEndpoint);
  }

  @Test
  void lin_kv_reads_writes_and_compares_and_sets() {
    assertConversation(
        """
        {"type":"read","key":"a"}               | {"type":"error","code":20,"text":"key does not exist"
        {"type":"cas","key":"a","from":1,"to":2} | {"type":"error","code":20,"text":"key does not exist"
        {"type":"write","key":"a","value":[1]}  | {"type":"write_ok"
        {"type":"read","key":"a"}               | {"type":"read_ok","value":[1]
        {"type":"cas","key":"a","from":[],"to":2} | {"type":"error","code":22,"text":"current value [1] is not []"
        {"type":"cas","key":"a","from":[1],"to":{"b":2,"c":3}} | {"type":"cas_ok"
        {"type":"cas","key":"a","from":{"c":3,"b":2},"to":7,"create_if_not_exists":true} | {"type":"cas_ok"
        {"type":"read","key":"a"}               | {"type":"read_ok","value":7
        """);
  }

  @Test
  void a_cas_creates_a_key_only_if_it_is_asked_to() {
    assertConversation(
        """
        {"type":"cas","key":1,"from":0,"to":2,"create_if_not_exists":false} | {"type":"error","code":20,"text":"key does not exist"
        {"type":"cas","key":1,"from":0,"to":2,"create_if_not_exists":null} | {"type":"error","code":20,"text":"key does not exist"
        {"type":"cas","key":1,"from":0,"to":2,"create_if_not_exists":true}  | {"type":"cas_ok"
        {"type":"read","key":1}                 | {"type":"read_ok","value":2
        """);
  }

  @Test
  void keys_and_values_are_any_json_and_what_is_missing_is_null() {
    assertConversation(
        """
        {"type":"write","key":1,"value":"number"}    | {"type":"write_ok"
        {"type":"write","key":"1","value":"text"}    | {"type":"write_ok"
        {"type":"write","key":[1,{"a":1.50}]}        | {"type":"write_ok"
        {"type":"write","value":"without a key"}     | {"type":"write_ok"
        {"type":"read","key":1}                      | {"type":"read_ok","value":"number"
        {"type":"read","key":"1"}                    | {"type":"read_ok","value":"text"
        {"type":"read","key":[1,{"a":1.5}]}          | {"type":"read_ok","value":null
        {"type":"read","key":null}                   | {"type":"read_ok","value":"without a key"
        {"type":"read","key":1.0}                    | {"type":"error","code":20,"text":"key does not exist"
        """);
  }

  private void assertConversation(String lines) {
    for (String line : lines.lines().toList()) {
      String[] parts = line.split(" *\\| ", -1);
      assertThat(ask("n0", "lin-kv", parts[0]))
          .as(line)
          .isEqualTo(parts[1] + ",\"in_reply_to\":1}");
    }
  }

  @Test
  void lin_tso_gives_each_request_the_next_number() {
    for (int i = 0; i < 4; i++) {
      assertThat(ask("n" + i % 2, "lin-tso", "{\"type\":\"ts\"}"))
          .isEqualTo("{\"type\":\"ts_ok\",\"ts\":" + i + ",\"in_reply_to\":1}");
    }
  }

  /** A node that sees a null there takes it for a message that answers nothing. */
  @Test
  void a_request_without_an_id_is_answered_with_a_null_for_it() {
    send("n0", "lin-kv", "{\"type\":\"write\",\"key\":1,\"value\":2}");
    assertThat(reply).isEqualTo("{\"type\":\"write_ok\",\"in_reply_to\":null}");
    send("n0", "lin-kv", "{\"type\":\"write\",\"key\":1,\"value\":2,\"msg_id\":\"a\"}");
    assertThat(reply).isEqualTo("{\"type\":\"write_ok\",\"in_reply_to\":\"a\"}");
  }

  @ParameterizedTest
  @CsvSource({"lin-kv,ts", "lin-tso,read", "seq-kv,broadcast", "lww-kv,''"})
  void a_request_that_a_service_does_not_know_has_no_reply_and_a_finding(
      String service, String type) {
    assertThat(ask("n0", service, "{\"type\":\"" + type + "\"}")).isEmpty();
    assertThat(findings)
        .singleElement()
        .asString()
        .startsWith("unknown-request n0 sent " + service + " an unsupported request")
        .endsWith("{\"type\":\"" + type + "\",\"msg_id\":1}");
  }

  @Test
  void
      of_seq_kv_a_node_sees_what_it_wrote_and_another_that_keeps_up_may_see_less_but_never_goes_back() {
    List<Integer> seen = new ArrayList<>();
    List<Integer> behind = new ArrayList<>();
    for (int value = 0; value < 200; value++) {
      ask("n0", "seq-kv", "{\"type\":\"write\",\"key\":\"a\",\"value\":" + value + "}");
      assertThat(read("n0", "seq-kv")).isEqualTo(value);
      if (value % 10 == 0) {
        seen.add(read("n1", "seq-kv"));
        behind.add(value - seen.get(seen.size() - 1));
      }
    }
    assertThat(seen).isSorted();
    assertThat(behind).allMatch(missing -> missing <= SequentialStore.MAX_LAG);
    assertThat(new TreeSet<>(behind)).hasSizeGreaterThan(5);
  }

  @Test
  void a_change_in_seq_kv_is_made_to_its_newest_state() {
    for (int i = 0; i < 100; i++) {
      String node = "n" + i % 2;
      String cas =
          "{\"type\":\"cas\",\"key\":\"a\",\"from\":%s,\"to\":%s,\"create_if_not_exists\":true}";
      String done = ask(node, "seq-kv", cas.formatted(i - 1, i));
      while (!done.startsWith("{\"type\":\"cas_ok\"")) { // an old state may refuse
        done = ask(node, "seq-kv", cas.formatted(i - 1, i));
      }
    }
    assertThat(read("n1", "seq-kv")).isEqualTo(99);
  }

  @Test
  void seq_kv_refuses_a_change_that_only_an_old_state_allows() {
    for (int i = 0; i < 100; i++) {
      ask("n0", "seq-kv", "{\"type\":\"write\",\"key\":\"a\",\"value\":1}");
      ask("n0", "seq-kv", "{\"type\":\"write\",\"key\":\"a\",\"value\":2}");
      assertThat(ask("n1", "seq-kv", "{\"type\":\"cas\",\"key\":\"a\",\"from\":1,\"to\":9}"))
          .startsWith("{\"type\":\"error\",");
    }
  }

  @Test
  void half_of_the_reads_of_lww_kv_miss_a_write_for_ever() {
    ask("n0", "lww-kv", "{\"type\":\"write\",\"key\":\"a\",\"value\":1}");
    IntStream.range(0, 100).forEach(again -> read("n0", "lww-kv"));
    assertThat(IntStream.range(0, 200).filter(again -> read("n0", "lww-kv") < 0).count())
        .isBetween(70L, 130L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lin-kv | [1,"a"]                | [3]  | [1 "a"] is not [3]
          seq-kv | {"a":null,"b":[1.5,{}]} | "x"  | {"a" nil, "b" [1.5 {}]} is not "x"
          lin-kv | "a\\n"               | null | "a\\n" is not nil
          lww-kv | "a"                    | "x"  | "a" is not x
          """)
  void a_failed_cas_prints_values_as_maelstrom_does(
      String service, String value, String from, String text) {
    for (int i = 0; i < 20; i++) { // for each replica
      ask("n0", service, "{\"type\":\"write\",\"key\":1,\"value\":" + value + "}");
    }
    String error = ask("n0", service, "{\"type\":\"cas\",\"key\":1,\"from\":" + from + "}");
    assertThat(JsonMapper.shared().readTree(error).path("text").asString())
        .isEqualTo("current value " + text);
  }

  @Test
  void a_node_that_is_far_behind_in_seq_kv_may_go_back() {
    for (int value = 0; value < 5000; value++) {
      ask("n0", "seq-kv", "{\"type\":\"write\",\"key\":\"a\",\"value\":" + value + "}");
    }
    List<Integer> seen = IntStream.range(0, 50).mapToObj(again -> read("n1", "seq-kv")).toList();
    assertThat(seen).allMatch(value -> value >= 4999 - SequentialStore.MAX_LAG).endsWith(4999);
    assertThat(seen).isNotEqualTo(seen.stream().sorted().toList());
  }

  @Test
  void in_lww_kv_a_cas_creates_no_key() {
    String cas =
        "{\"type\":\"cas\",\"key\":\"a\",\"from\":0,\"to\":1,\"create_if_not_exists\":true}";
    assertThat(ask("n0", "lww-kv", cas)).startsWith("{\"type\":\"error\",\"code\":20,");
  }

  @ParameterizedTest
  @ValueSource(strings = {"seq-kv", "lww-kv"})
  void what_a_store_shows_follows_from_the_seed(String service) {
    List<Integer> first = shown(7, service);
    assertThat(shown(7, service)).isEqualTo(first);
    assertThat(shown(8, service)).isNotEqualTo(first);
  }

  private List<Integer> shown(long seed, String service) {
    connect(seed, 0);
    List<Integer> shown = new ArrayList<>();
    for (int value = 0; value < 50; value++) {
      ask("n0", service, "{\"type\":\"write\",\"key\":\"a\",\"value\":" + value + "}");
      shown.add(read("n1", service));
    }
    return shown;
  }

  @ParameterizedTest
  @ValueSource(strings = {"PARTITION", "ONE_WAY", "LOSS", "DUPLICATE", "REORDER", "SLOW"})
  void messages_to_a_service_take_latency_and_count_and_no_fault_affects_them(FaultKind kind) {
    connect(1, LATENCY);
    Fault fault =
        switch (kind) {
          case PARTITION, ONE_WAY ->
              Fault.cut(kind, List.of(new Link("n0", "lin-kv"), new Link("lin-kv", "n0")));
          case SLOW -> Fault.slow();
          default -> Fault.sampled(kind, 100, 1);
        };
    InjectedFault injected = new InjectedFault(fault, 1, 0, fault.effect());
    network.add(injected);
    assertThat(ask("n0", "lin-kv", "{\"type\":\"read\",\"key\":1}")).isNotEmpty();
    assertThat(loop.now()).isEqualTo(2 * LATENCY);
    assertThat(network.stats().servers().sent()).isEqualTo(2);
    assertThat(network.stats().servers().received()).isEqualTo(2);
    assertThat(injected.affected()).isZero();
  }

  /** The value of key a, or -1 if it does not exist. */
  private int read(String node, String service) {
    String value = ask(node, service, "{\"type\":\"read\",\"key\":\"a\"}");
    return value.startsWith("{\"type\":\"error\"")
        ? -1
        : Integer.parseInt(value.replaceAll(".*\"value\":(\\d+),.*", "$1"));
  }

  private String ask(String node, String service, String request) {
    reply = "";
    send(node, service, request.replaceFirst("}$", ",\"msg_id\":1}"));
    return reply;
  }

  private void send(String node, String service, String body) {
    network.send(packet(node, service, body));
    try {
      loop.run();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
