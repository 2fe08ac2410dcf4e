package glomers.common.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A program's own records, as the codec writes and reads them. */
class OwnMessageTest {
  private static final String WHOLE =
      "a whole number from -9223372036854775808 to 9223372036854775807";

  private final MessageCodec codec = new MessageCodec();

  private record Gossip(List<Long> messages) implements Body {}

  private record GossipOk() implements Body {}

  /** One component of each kind, and a method that is no component. */
  private record VoteRequest(
      long termNumber,
      int priority,
      double load,
      boolean isUrgent,
      String nodeId,
      Color color,
      Map<String, List<Long>> valuesByNode,
      List<Entry> entries,
      Optional<String> hint,
      OptionalLong leader)
      implements Body {
    public boolean isEmpty() {
      return entries.isEmpty();
    }

    public String getText() {
      return "no component";
    }
  }

  record Entry(long index, Optional<Entry> before) {
    Entry {
      if (index < 0) {
        throw new IllegalArgumentException("an index is not negative");
      }
    }
  }

  enum Color {
    RED,
    BLACK
  }

  private static final String VOTE =
      "{'type':'vote_request','term_number':9007199254740993,'priority':-1,'load':0.5,"
          + "'is_urgent':true,'node_id':'n1','color':'RED','values_by_node':{'n2':[1],'n1':[]},"
          + "'entries':[{'index':1,'before':{'index':0,'before':null}}],'hint':null,'leader':null,"
          + "'msg_id':3}";

  @Test
  void a_record_is_written_component_by_component_in_snake_case() {
    assertThat(encoded(Message.request("n0", "n1", 3, vote())))
        .isEqualTo("{'src':'n0','dest':'n1','body':" + VOTE + "}");
    assertThat(encoded(Message.reply("n1", "n0", 3, new GossipOk())))
        .isEqualTo("{'src':'n1','dest':'n0','body':{'type':'gossip_ok','in_reply_to':3}}");
  }

  @Test
  void a_record_is_read_as_it_was_written_and_unknown_fields_are_ignored() {
    assertThat(read(VOTE.replace("'load'", "'more':{'load':[]},'load'"), VoteRequest.class))
        .isEqualTo(vote());
    assertThat(read("{'type':'gossip_ok'}", GossipOk.class)).isEqualTo(new GossipOk());
    assertThat(
            read("{'messages':[1,-9223372036854775808],'type':'gossip','msg_id':2}", Gossip.class))
        .isEqualTo(new Gossip(List.of(1L, Long.MIN_VALUE)));
  }

  @Test
  void an_optional_component_may_be_left_out() {
    assertThat(read(VOTE.replace(",'hint':null,'leader':null", ""), VoteRequest.class))
        .isEqualTo(vote());
  }

  @Test
  void a_double_component_accepts_a_whole_number() {
    assertThat(read(VOTE.replace("0.5", "7"), VoteRequest.class))
        .extracting(body -> ((VoteRequest) body).load())
        .isEqualTo(7.0);
  }

  /** Each is a field that replaces the one of the same name, or removes it. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'term_number':9007199254740993 |                 | body.term_number must be WHOLE, but is missing
          :9007199254740993              | :null           | body.term_number must be WHOLE, but is null
          :9007199254740993              | :'7'            | body.term_number must be WHOLE, but is "7"
          :9007199254740993              | :''             | body.term_number must be WHOLE, but is ""
          :9007199254740993              | :1.0            | body.term_number must be WHOLE, but is 1.0
          :9007199254740993              | :1e2            | body.term_number must be WHOLE, but is 1e2
          :9007199254740993              | :true           | body.term_number must be WHOLE, but is true
          :9007199254740993              | :[7]            | body.term_number must be WHOLE, but is [7]
          :9007199254740993              | :{}             | body.term_number must be WHOLE, but is {}
          :9007199254740993              | :9223372036854775808 | body.term_number must be WHOLE, but is 9223372036854775808
          'priority':-1                  | 'priority':2147483648 | body.priority must be a whole number from -2147483648 to 2147483647, but is 2147483648
          'load':0.5                     | 'load':'0.5'    | body.load must be a number, but is "0.5"
          'load':0.5                     | 'load':null     | body.load must be a number, but is null
          'load':0.5                     | 'load':false    | body.load must be a number, but is false
          'is_urgent':true               | 'is_urgent':1   | body.is_urgent must be a boolean, but is 1
          'is_urgent':true               | 'is_urgent':'true' | body.is_urgent must be a boolean, but is "true"
          'is_urgent':true               |                 | body.is_urgent must be a boolean, but is missing
          'node_id':'n1'                 | 'node_id':5     | body.node_id must be a string, but is 5
          'node_id':'n1'                 | 'node_id':5.5   | body.node_id must be a string, but is 5.5
          'node_id':'n1'                 | 'node_id':true  | body.node_id must be a string, but is true
          'node_id':'n1'                 | 'node_id':null  | body.node_id must be a string, but is null
          'node_id':'n1'                 | 'node_id':['n1'] | body.node_id must be a string, but is ["n1"]
          'node_id':'n1'                 |                 | body.node_id must be a string, but is missing
          'color':'RED'                  | 'color':'GREEN' | body.color must be one of "RED", "BLACK", but is "GREEN"
          'color':'RED'                  | 'color':0       | body.color must be one of "RED", "BLACK", but is 0
          'color':'RED'                  | 'color':''      | body.color must be one of "RED", "BLACK", but is ""
          'values_by_node':{'n2':[1],'n1':[]} | 'values_by_node':[] | body.values_by_node must be an object of lists, but is []
          {'n2':[1],'n1':[]}             | {'n2':1}        | body.values_by_node must be an object of lists, but is {"n2":1}
          {'n2':[1],'n1':[]}             | {'n2':['1']}    | body.values_by_node must be an object of lists, but is {"n2":["1"]}
          {'n2':[1],'n1':[]}             | {'n2':null}     | body.values_by_node must be an object of lists, but is {"n2":null}
          'entries':[{'index':1,'before':{'index':0,'before':null}}] | 'entries':5 | body.entries must be a list of objects, but is 5
          'entries':[{'index':1,'before':{'index':0,'before':null}}] | 'entries':{} | body.entries must be a list of objects, but is {}
          'entries':[{'index':1,'before':{'index':0,'before':null}}] | 'entries':'' | body.entries must be a list of objects, but is ""
          [{'index':1,'before':{'index':0,'before':null}}] | [null] | body.entries must be a list of objects, but holds null
          [{'index':1,'before':{'index':0,'before':null}}] | [{'index':1},7] | body.entries must be a list of objects, but holds 7
          'index':1                      | 'index':'1'     | body.entries[0].index must be WHOLE, but is "1"
          'index':1,                     |                 | body.entries[0].index must be WHOLE, but is missing
          'index':0                      | 'index':null    | body.entries[0].before.index must be WHOLE, but is null
          'index':0                      | 'index':-1      | body.entries[0].before is not valid: an index is not negative
          'before':{'index':0,'before':null} | 'before':3  | body.entries[0].before must be an object, but is 3
          'hint':null                    | 'hint':3        | body.hint must be a string, but is 3
          'leader':null                  | 'leader':'n1'   | body.leader must be WHOLE, but is "n1"
          """)
  void a_field_that_is_wrong_is_named_with_what_it_must_be_and_what_it_is(
      String field, String replacement, String text) {
    assertThat(VOTE).contains(field);
    String body =
        VOTE.replace(field, replacement == null ? "" : replacement)
            .replace(",,", ",")
            .replace("{,", "{");
    assertUnreadable(read(body, VoteRequest.class), "vote_request", text.replace("WHOLE", WHOLE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {}                      | body.messages must be a list of whole numbers, but is missing
          {'messages':null}       | body.messages must be a list of whole numbers, but is null
          {'messages':7}          | body.messages must be a list of whole numbers, but is 7
          {'messages':'7'}        | body.messages must be a list of whole numbers, but is "7"
          {'messages':[1,'7']}    | body.messages must be a list of whole numbers, but holds "7"
          {'messages':[1,1.5]}    | body.messages must be a list of whole numbers, but holds 1.5
          {'messages':[1,null]}   | body.messages must be a list of whole numbers, but holds null
          {'messages':[[1]]}      | body.messages must be a list of whole numbers, but holds [1]
          {'messages':[1e400]}    | body.messages must be a list of whole numbers, but holds 1e400
          """)
  void the_error_for_a_list_quotes_the_wrong_element(String fields, String text) {
    String body = fields.replace("{", "{'type':'gossip',").replace(",}", "}");
    assertUnreadable(read(body, Gossip.class), "gossip", text);
  }

  @Test
  void of_a_long_value_only_the_start_is_quoted() {
    Body longDigits = read("{'type':'gossip','messages':" + "1".repeat(5_000) + "}", Gossip.class);
    assertThat(((Unreadable) longDigits).problem().text()).hasSizeLessThan(300).endsWith("1...");
  }

  private record Timed(Instant at) implements Body {}

  @Test
  void the_error_for_a_value_of_another_class_names_the_class() {
    assertThat(read("{'type':'timed','at':'2026-01-01T00:00:00Z'}", Timed.class))
        .isEqualTo(new Timed(Instant.parse("2026-01-01T00:00:00Z")));
    assertUnreadable(
        read("{'type':'timed','at':'noon'}", Timed.class),
        "timed",
        "body.at must be a valid instant, but is \"noon\"");
  }

  @Test
  void a_received_record_shares_no_data_with_the_sent_one() {
    List<Long> pending = new ArrayList<>(List.of(1L));
    Gossip gossip = new Gossip(pending);
    Body sent = RecordMapper.copy(Message.send("n0", "n1", gossip)).body();
    Body wire = MessageCodec.unbound(gossip);
    pending.clear();
    assertThat(sent).isEqualTo(new Gossip(List.of(1L)));
    assertThat(wire).isEqualTo(new Unbound("gossip", "{\"messages\":[1]}"));
    Gossip first = (Gossip) RecordMapper.read((Unbound) wire, Gossip.class);
    first.messages().add(2L);
    assertThat(RecordMapper.read((Unbound) wire, Gossip.class)).isEqualTo(sent);
  }

  @Test
  void a_predefined_body_is_not_copied() {
    Message read = Message.send("n0", "n1", new Body.ReadOk(List.of(1L)));
    assertThat(RecordMapper.copy(read)).isSameAs(read);
    assertThat(MessageCodec.unbound(read.body())).isSameAs(read.body());
  }

  /** Its type would be {@code read}, which Maelstrom defines. */
  private record Read(long after) implements Body {}

  private record Typed(String type) implements Body {}

  private record Numbered(long msgId) implements Body {}

  private static final class NoRecord implements Body {}

  @Test
  void a_class_that_can_not_be_a_message_is_refused_by_name() {
    assertRefused(
        Read.class, "Read must be renamed: Maelstrom already defines the message type 'read'");
    assertRefused(Typed.class, "Typed can't use the reserved name 'type' for a component");
    assertRefused(Numbered.class, "Numbered can't use the reserved name 'msgId' for a component");
    assertRefused(NoRecord.class, "NoRecord must be a record to be used as a message");
    assertRefused(Body.class, "Body must be a record to be used as a message");
    assertRefused(Unbound.class, "Unbound is internal and can't be a message type");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> codec.encode(Message.send("n0", "n1", new Read(1))));
  }

  /** The messages of Maelstrom's key-value stores that have the names of others. */
  private static final class OfStore {
    record Read(String key) implements Body {}

    record ReadOk(List<Long> value) implements Body {}
  }

  @Test
  void a_read_of_a_key_and_its_reply_are_a_programs_own_although_they_have_predefined_names() {
    assertThat(encoded(Message.request("n0", "lin-kv", 1, new OfStore.Read("a"))))
        .isEqualTo("{'src':'n0','dest':'lin-kv','body':{'type':'read','key':'a','msg_id':1}}");
    assertThat(read("{'type':'read_ok','value':[7]}", OfStore.ReadOk.class))
        .isEqualTo(new OfStore.ReadOk(List.of(7L)));
    assertThat(codec.decodeBody(json("{'type':'read_ok','messages':[7],'value':8}")))
        .isEqualTo(new Body.ReadOk(List.of(7L)));
  }

  /** It would take the place of the clients' read. */
  @Test
  void a_node_can_not_handle_them() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RecordMapper.prepare(OfStore.Read.class))
        .withMessage("Read is a key-value store message, so it can't have a handler");
  }

  private interface Shape {}

  private record Drawing(Collection<Shape> shapes) implements Body {}

  private record Sheet(Drawing drawing) implements Body {}

  private record Looped(List<Object> list) implements Body {}

  @Test
  void a_record_that_jackson_can_not_create_is_the_programs_error_and_not_the_senders() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("{'type':'drawing','shapes':[{}]}", Drawing.class))
        .withMessage(
            "Drawing can't be read from JSON: the type of the component `Collection<Shape> shapes`"
                + " can't be constructed. Use a record");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("{'type':'sheet','drawing':{'shapes':[{}]}}", Sheet.class))
        .withMessageContaining("`Collection<Shape> shapes`");
    List<Object> loop = new ArrayList<>();
    loop.add(loop);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> codec.encode(Message.send("n0", "n1", new Looped(loop))))
        .withMessage("Looped can't be written as JSON");
    assertThat(encoded(Message.send("n0", "n1", new GossipOk())))
        .as("nothing of what was begun stands in front of the next message")
        .isEqualTo("{'src':'n0','dest':'n1','body':{'type':'gossip_ok'}}");
  }

  @Test
  void a_body_of_an_unknown_type_is_kept_as_it_was_read() throws Exception {
    String line =
        "{'src':'n1','dest':'n0','body':{'type':'x','in_reply_to':7,'a':[1.50,1e2,null,true,'s'],"
            + "'b':{'c':-1}}}";
    Message message = codec.decode(json(line));
    assertThat(((Unbound) message.body()).fields().replace('"', '\''))
        .isEqualTo("{'a':[1.50,1e2,null,true,'s'],'b':{'c':-1}}");
    assertThat(encoded(message)).isEqualTo(line);
    assertThat(MessageCodec.text(message.body()).replace('"', '\''))
        .isEqualTo("{'type':'x','a':[1.50,1e2,null,true,'s'],'b':{'c':-1}}");
    assertThat(message.body()).isEqualTo(codec.decode(json(line)).body());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'src':'é','dest':'n0','body':{'type':'gossip','messages':[1,2],'more':{'a':[']']}}}",
        "{'body':{'messages':[1,2],'type':'gossip'},'src':'n1','dest':'n0'}",
        " {'type':'x', 'src':'n1', 'dest':'n0', 'body': {'type':'gossip', 'messages': [ 1, 2 ] } }\r",
        "{'src':'n1','dest':'n0','body':{'type':'gossip','messages':['x'],'messages':[1,2]}}"
      })
  void a_list_is_found_wherever_it_stands_in_the_line(String line) throws Exception {
    assertThat(RecordMapper.read((Unbound) codec.decode(json(line)).body(), Gossip.class))
        .isEqualTo(new Gossip(List.of(1L, 2L)));
  }

  @Test
  void a_byte_order_mark_at_the_start_of_the_input_is_skipped() {
    codec.decodeBody(json("not JSON")); // only a new parser accepts the mark
    assertThat(read("\uFEFF{'type':'gossip','messages':[1,2]}", Gossip.class))
        .isEqualTo(new Gossip(List.of(1L, 2L)));
  }

  @Test
  void the_fields_of_a_programs_own_message_are_kept_without_white_space() {
    assertThat(codec.decodeBody(json("{'type':'gossip','messages':[1, 2]}")))
        .isEqualTo(new Unbound("gossip", "{\"messages\":[1,2]}"));
  }

  private record Bits(BitSet seen) implements Body {}

  private record NestedBits(Map<String, List<Optional<Bits>>> byNode) implements Body {}

  @ParameterizedTest
  @ValueSource(classes = {Bits.class, NestedBits.class})
  void a_type_that_would_arrive_empty_is_refused_by_name(Class<? extends Body> type) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RecordMapper.prepare(type))
        .withMessageStartingWith(type.getSimpleName() + " can't be read from JSON: BitSet ");
  }

  private static final class Item {
    final long value;

    Item(long value) {
      this.value = value;
    }
  }

  private record Items(List<Item> items) implements Body {}

  @Test
  void a_class_whose_constructor_takes_one_number_is_blamed_instead_of_the_message() {
    Message message = Message.send("n0", "n1", new Items(List.of(new Item(7))));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RecordMapper.copy(message))
        .withMessage(
            "Items can't be read from JSON: the type of the component `List<Item> items` can't be"
                + " constructed. Use a record");
  }

  private record Whole(UUID id, Instant at, Set<Long> values, Object any, GossipOk empty)
      implements Body {}

  @Test
  void types_that_arrive_whole_are_allowed() {
    RecordMapper.prepare(Whole.class);
    Whole whole = new Whole(new UUID(1, 2), Instant.EPOCH, Set.of(7L), "text", new GossipOk());
    assertThat(RecordMapper.copy(Message.send("n0", "n1", whole)).body()).isEqualTo(whole);
  }

  private static void assertRefused(Class<? extends Body> type, String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> MessageCodec.typeOf(type))
        .withMessage(text);
  }

  private static void assertUnreadable(Body body, String type, String text) {
    assertThat(body)
        .isEqualTo(new Unreadable(type, new Body.Error(ErrorCode.MALFORMED_REQUEST, text)));
  }

  private Body read(String body, Class<? extends Body> type) {
    return RecordMapper.read((Unbound) codec.decodeBody(json(body)), type);
  }

  private String encoded(Message message) {
    return new String(codec.encode(message), UTF_8).replace('"', '\'');
  }

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(UTF_8);
  }

  private static VoteRequest vote() {
    Map<String, List<Long>> values = new LinkedHashMap<>();
    values.put("n2", List.of(1L));
    values.put("n1", List.of());
    return new VoteRequest(
        9007199254740993L,
        -1,
        0.5,
        true,
        "n1",
        Color.RED,
        values,
        List.of(new Entry(1, Optional.of(new Entry(0, Optional.empty())))),
        Optional.empty(),
        OptionalLong.empty());
  }
}
