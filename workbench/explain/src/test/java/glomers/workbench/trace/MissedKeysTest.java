package glomers.workbench.trace;

import static org.assertj.core.api.Assertions.assertThat;

import example.Keys.OnlyEquals;
import example.Keys.OnlyHash;
import example.Keys.Plain;
import example.Keys.Whole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class MissedKeysTest {
  @Test
  void it_names_the_methods_that_the_lookup_needs_and_the_class_lacks() {
    assertThat(find("contains", set(new Plain(1)), new Plain(1)))
        .isEqualTo(
            "Plain uses Object's equals and hashCode, so contains misses a key with equal fields");
    assertThat(find("get", new HashMap<>(Map.of(new OnlyEquals(1), "")), new OnlyEquals(1)))
        .startsWith("OnlyEquals uses Object's hashCode, so get");
    assertThat(find("add", set(new OnlyHash(1)), new OnlyHash(1)))
        .startsWith("OnlyHash uses Object's equals, so add");
    assertThat(find("removeAll", list(new Plain(1)), list(new Plain(1))))
        .startsWith("Plain uses Object's equals, so removeAll");
  }

  @Test
  void a_lookup_that_finds_its_key_gets_no_remark() {
    Plain key = new Plain(1);
    assertThat(find("contains", set(new Plain(1), key), key)).isEmpty();
    assertThat(find("contains", set(new Whole(1)), new Whole(1))).isEmpty();
    assertThat(find("contains", list(new OnlyEquals(1)), new OnlyEquals(1))).isEmpty();
    Set<Plain> sorted = new TreeSet<>(Comparator.comparingLong(it -> it.value));
    sorted.add(key);
    assertThat(find("contains", sorted, new Plain(1))).isEmpty();
  }

  @Test
  void a_miss_with_another_cause_gets_no_remark() {
    assertThat(find("contains", set(new Plain(1)), new Plain(2))).isEmpty();
    assertThat(find("contains", set(new Object()), new Object())).isEmpty();
    assertThat(find("get", new IdentityHashMap<>(Map.of(new Plain(1), "")), new Plain(1)))
        .isEmpty();
    assertThat(find("add", list(new Plain(1)), new Plain(1))).isEmpty();
  }

  private static Set<Object> set(Object... keys) {
    return new HashSet<>(List.of(keys));
  }

  private static List<Object> list(Object key) {
    return new ArrayList<>(List.of(key));
  }

  private static String find(String call, Object... arguments) {
    return MissedKeys.find(call, arguments)
        .map(it -> ((Action.MissedKey) it).description())
        .orElse("");
  }
}
