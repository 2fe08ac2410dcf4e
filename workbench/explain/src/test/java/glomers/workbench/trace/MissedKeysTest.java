package glomers.workbench.trace;

import static org.assertj.core.api.Assertions.assertThat;

import example.Keys.OnlyEquals;
import example.Keys.OnlyHash;
import example.Keys.Plain;
import example.Keys.Whole;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MissedKeysTest {
  @Test
  void it_names_the_methods_that_the_lookup_needs_and_the_class_lacks() {
    assertThat(contains(set(new Plain(1)), new Plain(1)))
        .isEqualTo(
            "Plain uses Object's equals and hashCode, so contains misses a key with equal fields");
    assertThat(find("get", null, new HashMap<>(Map.of(new OnlyEquals(1), "")), new OnlyEquals(1)))
        .startsWith("OnlyEquals uses Object's hashCode, so get");
    assertThat(find("removeAll", false, list(new Plain(1)), list(new Plain(1))))
        .startsWith("Plain uses Object's equals, so removeAll");
  }

  @Test
  void a_set_that_the_mistake_has_made_large_still_gets_the_remark() {
    Set<Object> seen = set();
    IntStream.range(0, 1000).forEach(i -> seen.add(new OnlyHash(1)));
    Object key = new OnlyHash(1);
    assertThat(find("add", seen.add(key), seen, key))
        .startsWith("OnlyHash uses Object's equals, so add");
  }

  @Test
  void a_lookup_that_finds_its_key_gets_no_remark() {
    Plain key = new Plain(1);
    assertThat(contains(set(new Plain(1), key), key)).isEmpty();
    assertThat(contains(set(new Whole(1)), new Whole(1))).isEmpty();
    assertThat(contains(Set.of(new OnlyEquals(1)), new OnlyEquals(1))).isEmpty();
    Set<Plain> sorted =
        Collections.synchronizedSet(new TreeSet<>(Comparator.comparingLong(it -> it.value)));
    sorted.add(new Plain(1));
    assertThat(contains(sorted, key)).isEmpty();
    assertThat(find("add", sorted.add(key), sorted, key)).isEmpty();
  }

  @Test
  void a_miss_with_another_cause_gets_no_remark() {
    assertThat(contains(set(new Plain(1)), new Plain(2))).isEmpty();
    assertThat(contains(set(new Object()), new Object())).isEmpty();
    List<Object> list = list(new Plain(1));
    Plain key = new Plain(1);
    assertThat(find("add", list.add(key), list, key)).isEmpty();
  }

  @Test
  void no_code_of_the_program_runs_when_a_lookup_returns_its_object() {
    Object result =
        new Object() {
          @Override
          public boolean equals(Object other) {
            throw new AssertionError("the program's code ran");
          }

          @Override
          public int hashCode() {
            return 0;
          }
        };
    assertThat(find("get", result, new HashMap<>(Map.of("key", result)), "key")).isEmpty();
    assertThat(find("remove", result, list(result), 0)).isEmpty();
  }

  private static Set<Object> set(Object... keys) {
    return new HashSet<>(List.of(keys));
  }

  private static List<Object> list(Object key) {
    return new ArrayList<>(List.of(key));
  }

  private static String contains(Set<?> keys, Object key) {
    return find("contains", keys.contains(key), keys, key);
  }

  private static String find(String call, Object result, Object... arguments) {
    return MissedKeys.find(call, arguments, result)
        .map(it -> ((Action.MissedKey) it).description())
        .orElse("");
  }
}
