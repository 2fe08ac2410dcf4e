package glomers.workbench.values;

import static glomers.workbench.golden.GoldenFile.assertGolden;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which numbers in a message are values, and which only look like values. */
@Tag("golden")
class CarriersTest {

  @TempDir Path directory;

  /** Value 3 stays on n0; n0 sends n1 the values 5, 6 and 9 in messages like this one. */
  private List<String> whyLost(String... bodies) throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(3, "n0", 1000, 1001)
            .broadcast(5, "n0", 1000, 1001)
            .broadcast(6, "n0", 1000, 1001)
            .broadcast(9, "n0", 1000, 1001);
    for (String body : bodies) {
      test.delivered("n0", "n1", 2000, 2000, body);
    }
    return test.end()
        .read("n0", 9000, 3L, 5L, 6L, 9L)
        .read("n1", 9000, 5L, 6L, 9L)
        .why(3, directory);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'round':3",
        "'n':3",
        "'stats':{'sent':3}",
        "'log':[[3]]",
        "'vector':{'n0':3}",
        "'at':'3'",
        "'seen':{'3':1}",
        "'seqNum':3",
        "'a':[3,4]"
      })
  void a_number_that_happens_to_be_a_value_does_not_carry_it(String field) throws Exception {
    // Other fields are rejected, because the same path also holds a number that is no value.
    String other = field.replace("3", "1234567");
    assertGolden(
        "not-sent",
        whyLost(
            "{'type':'gossip','values':[5,6],%s}".formatted(field),
            "{'type':'gossip','values':[5,6,9],%s}".formatted(other)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"round", "seq", "msg_id", "seqNum", "in-reply-to"})
  void some_fields_never_carry_a_value_whatever_they_hold(String field) throws Exception {
    String values = "{'type':'gossip','values':[5,6,9]}";
    assertGolden("not-sent", whyLost(values, "{'type':'tick','%s':3}".formatted(field)));
    assertGolden(
        "sent-in-other-field", whyLost(values, "{'type':'tick','%s-k':3}".formatted(field)));
  }

  @Test
  void a_counter_is_rejected_at_the_first_number_that_its_sender_did_not_have_as_a_value()
      throws Exception {
    assertGolden(
        "not-sent",
        whyLost(
            "{'type':'gossip','value':5,'k':1}",
            "{'type':'gossip','value':6,'k':2}",
            "{'type':'gossip','value':9,'k':3}"));
  }

  @Test
  void a_number_that_never_changes_beside_values_that_do_is_no_value() throws Exception {
    assertGolden(
        "not-sent",
        whyLost(
            "{'type':'gossip','value':5,'k':3}",
            "{'type':'gossip','value':6,'k':3}",
            "{'type':'gossip','value':9,'k':3}"));
  }

  @Test
  void a_flag_beside_each_of_several_values_is_no_value() throws Exception {
    assertGolden(
        "not-sent",
        whyLost("{'type':'gossip','log':[[5,3],[6,3]]}", "{'type':'gossip','log':[[9,3]]}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'type':'broadcast','message':3}",
        "{'type':'gossip','messages':[5,3]}",
        "{'type':'gossip','round':1,'messages':[5,3]}",
        "{'type':'pass','value':3}",
        "{'type':'sync','have':{'n0':[5,3],'n1':[6]}}",
        "{'type':'sync','set':{'5':true,'3':true}}",
        "{'type':'batch','entries':[{'value':5,'ts':1732526151},{'value':3,'ts':1732526152}]}",
        "{'type':'batch','log':[[5,1732526151],[3,1732526152]]}",
        "{'type':'pass','value':'3'}",
        "{'values':[[5],[3]]}"
      })
  void a_value_is_found_wherever_a_program_puts_it(String body) throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(5, "n0", 1000, 1001)
            .broadcast(6, "n0", 1000, 1001)
            .broadcast(3, "n0", 1000, 1001)
            .lost("n0", "n1", 2000, "loss 1", body)
            .end()
            .read("n0", 9000, 5L, 6L, 3L)
            .read("n1", 9000);
    String type = body.contains("type") ? body.split("'")[3] : "no-type";
    assertGolden("lost-in-" + type, test.why(3, directory));
  }
}
