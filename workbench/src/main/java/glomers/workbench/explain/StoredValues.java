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
 * What became of values that nodes put into a key-value store, according to the store's messages.
 * The integers in a field of a key count as values only if clients had broadcast each of them by
 * the time it was written: a counter or a version is not a value. Not thread-safe.
 */
final class StoredValues {
  private static final int KEY_CHARS = 60;

  private final Calls calls;
  private final Collection<Long> asked;
  private final List<Access> accesses = new ArrayList<>(); // in the order of the stores
  private final Set<List<String>> otherNumbers = new LinkedHashSet<>(); // service, key and field

  /**
   * A {@link StoreAccess} without its value, which may be large.
   *
   * @param fields where it had each value that is asked about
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

  /**
   * @param asked the values that will be asked about
   */
  StoredValues(Calls calls, Collection<Long> asked) {
    this.calls = calls;
    this.asked = asked;
  }

  /** Reads the messages to and from the stores. */
  void read(Path journal) throws IOException {
    StoreAccess.read(
        journal,
        one -> {
          Map<Long, String> fields = new LinkedHashMap<>();
          findValues(one, one.value(), "", fields);
          accesses.add(
              new Access(
                  one.order(),
                  one.time(),
                  one.node(),
                  one.service(),
                  one.type(),
                  one.key(),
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
        otherNumbers.add(List.of(access.service(), access.key(), field));
      } else if (asked.contains(number) && isValues(access.service(), access.key(), field)) {
        found.put(number, field);
      }
    }
  }

  private boolean isValues(String service, String key, String field) {
    return !otherNumbers.contains(List.of(service, key, field));
  }

  private boolean has(Access access, long value) {
    String field = access.fields.get(value);
    return field != null && isValues(access.service, access.key, field);
  }

  /**
   * What the stores did with a value; empty if no node is known to have stored it in time.
   *
   * @param lacking the nodes that did not show it
   */
  List<String> sentences(Question question, List<String> lacking) {
    long value = question.value();
    List<Access> all = accesses.stream().filter(one -> one.time < question.before()).toList();
    List<Access> writes = all.stream().filter(one -> !one.isRead()).toList();
    Optional<Access> latest = last(writes, write -> has(write, value));
    if (latest.isEmpty()) {
      return List.of();
    }
    Access kept = latest.get();
    Access first =
        writes.stream()
            .filter(write -> write.hasKeyOf(kept) && has(write, value))
            .findFirst()
            .orElseThrow();
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "%s stored it in %s at %s, with a %s to the key %s."
            .formatted(
                first.node,
                first.service,
                seconds(first.time),
                first.type,
                Printable.text(first.key, KEY_CHARS)));
    Optional<Access> next =
        writes.stream()
            .filter(write -> write.hasKeyOf(kept) && write.order > kept.order)
            .findFirst();
    if (kept.service.equals("lww-kv")) {
      sentences.add(
          "Each write reaches only one of the two replicas of lww-kv, and a read asks either one.");
    } else if (next.isPresent()) {
      sentences.addAll(replaced(value, next.get(), all));
      return sentences;
    }
    lastReads(question, lacking, first)
        .findFirst()
        .ifPresent(
            read ->
                sentences.add(
                    "At %s, %s answered a read of that key by %s without it.%s"
                        .formatted(
                            seconds(read.time),
                            read.service,
                            read.node,
                            read.service.equals("seq-kv")
                                ? " Unlike lin-kv, seq-kv may show an old value."
                                : "")));
    return sentences;
  }

  /** Describes the write after the last one that had the value. */
  private List<String> replaced(long value, Access write, List<Access> all) {
    String replaced =
        "At %s, a %s by %s replaced the contents of that key in %s, and left it out."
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
                    "%s had read the key at %s, and got contents without it. A write overwrites what was stored after such a read; a cas fails instead."
                        .formatted(read.node, seconds(read.time))))
        .orElse(List.of(replaced));
  }

  /**
   * The reads of the key that missed the value after it was stored: for each node, the one that the
   * client's read caused, or else the last one before it.
   */
  private Stream<Access> lastReads(Question question, List<String> nodes, Access stored) {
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

  private static Optional<Access> last(List<Access> accesses, Predicate<Access> which) {
    return accesses.stream().filter(which).reduce((earlier, later) -> later);
  }
}
