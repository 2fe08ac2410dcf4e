package glomers.workbench.explain;

import static glomers.workbench.explain.TransmissionText.seconds;

import glomers.workbench.journal.StoreAccess;
import glomers.workbench.text.Printable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Explains what happened to the broadcast values that nodes wrote to a key-value store. Nodes also
 * store other integers, such as counters. To exclude those, a JSON field is ignored if it ever
 * holds an integer that no client has broadcast yet. Not thread-safe.
 */
final class StoredValues {
  private static final int MAX_KEY_CHARS = 60;

  private final Calls calls;
  private final Collection<Long> valuesToExplain;
  private final List<Access> accesses = new ArrayList<>(); // in the order the stores handled them
  // The JSON fields that hold integers other than broadcast values, as (service, key, JSON path).
  private final Set<List<String>> nonValueFields = new LinkedHashSet<>();

  /**
   * A compact form of a {@link StoreAccess}. It omits the JSON data, which may be large.
   *
   * @param fields maps each value being explained to its path in the JSON data
   */
  private record Access(
      long order,
      long time,
      String node,
      String service,
      String type,
      String key,
      Map<Long, String> fields) {
    boolean isRead() {
      return type.equals("read");
    }

    boolean hasKeyOf(Access other) {
      return service.equals(other.service) && key.equals(other.key);
    }
  }

  StoredValues(Calls calls, Collection<Long> valuesToExplain) {
    this.calls = calls;
    this.valuesToExplain = valuesToExplain;
  }

  /** Reads the messages to and from the stores. */
  void read(Path journal) throws IOException {
    StoreAccess.read(
        journal,
        access -> {
          Map<Long, String> fields = new LinkedHashMap<>();
          findValues(access, access.value(), "", fields);
          accesses.add(
              new Access(
                  access.order(),
                  access.time(),
                  access.node(),
                  access.service(),
                  access.type(),
                  access.key(),
                  fields));
        });
    accesses.sort(Comparator.comparingLong(Access::order));
  }

  private void findValues(
      StoreAccess access, JsonNode part, String field, Map<Long, String> found) {
    if (part.isObject()) {
      for (String name : part.propertyNames()) {
        findValues(access, part.get(name), field + "/" + name, found);
      }
    } else if (part.isArray()) {
      for (JsonNode element : part) {
        findValues(access, element, field, found);
      }
    } else if (part.isIntegralNumber() && part.canConvertToLong()) {
      long number = part.longValue();
      List<ClientCall> broadcasts = calls.broadcastsOf(number);
      if (broadcasts.isEmpty() || broadcasts.get(0).begin().time() > access.time()) {
        nonValueFields.add(List.of(access.service(), access.key(), field));
      } else if (valuesToExplain.contains(number)
          && holdsValues(access.service(), access.key(), field)) {
        found.put(number, field);
      }
    }
  }

  private boolean holdsValues(String service, String key, String field) {
    return !nonValueFields.contains(List.of(service, key, field));
  }

  private boolean has(Access access, long value) {
    String field = access.fields.get(value);
    return field != null && holdsValues(access.service, access.key, field);
  }

  /**
   * Describes what happened to a value in the stores; empty if no write of the value was found
   * before the time {@code question.before()}.
   *
   * @param lacking the nodes whose reads lacked the value
   */
  List<String> sentences(Question question, List<String> lacking) {
    long value = question.value();
    List<Access> all = accesses.stream().filter(access -> access.time < question.before()).toList();
    List<Access> writes = all.stream().filter(access -> !access.isRead()).toList();
    Optional<Access> latest = last(writes, write -> has(write, value));
    if (latest.isEmpty()) {
      return List.of();
    }
    Access lastWithValue = latest.get();
    Access first =
        writes.stream()
            .filter(write -> write.hasKeyOf(lastWithValue) && has(write, value))
            .findFirst()
            .orElseThrow();
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "%s stored it in %s at %s, under the key %s."
            .formatted(
                first.node,
                first.service,
                seconds(first.time),
                Printable.text(first.key, MAX_KEY_CHARS)));
    Optional<Access> next =
        writes.stream()
            .filter(write -> write.hasKeyOf(lastWithValue) && write.order > lastWithValue.order)
            .findFirst();
    if (lastWithValue.service.equals("lww-kv")) {
      sentences.add(
          "Each write reaches only one of lww-kv's two replicas, and either replica may serve a"
              + " read.");
    } else if (next.isPresent()) {
      sentences.addAll(describeOverwrite(value, next.get(), all));
      return sentences;
    }
    staleReads(question, lacking, first)
        .findFirst()
        .ifPresent(
            read ->
                sentences.add(
                    "At %1$s, %3$s read that key from %2$s, but the reply lacked the value.%4$s"
                        .formatted(
                            seconds(read.time),
                            read.service,
                            read.node,
                            read.service.equals("seq-kv")
                                ? " Unlike lin-kv, seq-kv may return stale data."
                                : "")));
    return sentences;
  }

  /** Describes the request that overwrote the value in the store. */
  private List<String> describeOverwrite(long value, Access write, List<Access> all) {
    String replaced =
        "At %s, a %s request from %s overwrote that key in %s with data that lacked the value."
            .formatted(seconds(write.time), write.type, write.node, write.service);
    return last(
            all,
            read ->
                read.isRead()
                    && read.hasKeyOf(write)
                    && read.node.equals(write.node)
                    && read.order < write.order)
        .filter(read -> write.type.equals("write") && !has(read, value))
        .map(
            read ->
                List.of(
                    replaced,
                    "%s had read the key at %s, and the reply lacked the value. A plain write overwrites any change made since the read; a cas (compare-and-set) would fail instead."
                        .formatted(read.node, seconds(read.time))))
        .orElse(List.of(replaced));
  }

  /**
   * Finds store reads that missed the value although it was already stored, at most one per node.
   * Such a read can explain why the node omitted the value from its reply to a client.
   */
  private Stream<Access> staleReads(Question question, List<String> nodes, Access stored) {
    return nodes.stream()
        .flatMap(
            node -> {
              long until =
                  calls.readsOf(node).stream()
                      .filter(
                          read ->
                              read.lacks(question.value())
                                  && read.begin().time() <= question.before())
                      .mapToLong(read -> read.end().orElseThrow().time())
                      .max()
                      .orElse(Long.MIN_VALUE);
              return last(
                  accesses,
                  read ->
                      read.isRead()
                          && read.hasKeyOf(stored)
                          && read.node.equals(node)
                          && read.time <= until)
                  .stream();
            })
        .filter(read -> read.order > stored.order && !has(read, question.value()));
  }

  private static Optional<Access> last(List<Access> accesses, Predicate<Access> condition) {
    return accesses.stream().filter(condition).reduce((earlier, later) -> later);
  }
}
