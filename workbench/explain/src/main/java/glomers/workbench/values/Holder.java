package glomers.workbench.values;

import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.Transmission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Diagnoses a node that received a value in time, from a client or a peer, but omitted it from a
 * read. It reports what the node's reads returned.
 */
final class Holder {
  /** The time allowed for handling a message. After that, a stale read is blamed on the handler. */
  private static final long HANDLING_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The shortest timeout that a program is likely to set. */
  private static final long MIN_TIMEOUT_MILLIS = 50;

  private final String node;
  private final Question question;
  private final Calls calls;
  private final Optional<Transmission> firstDelivery;
  private final long handledAt;
  private final MessageColumns messages;
  private final List<ClientCall> reads;
  private final List<Fact> facts = new ArrayList<>();

  /**
   * Diagnoses the given node by examining its reads.
   *
   * @param firstDelivery the message that first brought the value to the node, if a peer sent it
   * @param handledAt when the node could handle that message; a pause makes it later than the
   *     delivery
   */
  Holder(
      String node,
      Question question,
      Calls calls,
      Optional<Transmission> firstDelivery,
      long handledAt,
      MessageColumns messages) {
    this.node = node;
    this.question = question;
    this.calls = calls;
    this.firstDelivery = firstDelivery;
    this.handledAt = handledAt;
    this.messages = messages;
    reads = calls.readsOf(node);
    List<ClientCall> shown =
        reads.stream()
            .filter(read -> read.shows(question.value()))
            .filter(read -> read.begin().time() < question.before())
            .toList();
    if (!shown.isEmpty()) {
      compareReads(shown);
      return;
    }
    firstDelivery.ifPresent(message -> facts.add(Fact.sent(message)));
    if (question.before() == Question.END) {
      reportNeverShown();
    } else {
      reportShownLater();
    }
  }

  List<Fact> facts() {
    return facts;
  }

  private void addFact(String sentence) {
    facts.add(Fact.of(sentence));
  }

  /**
   * Reports that the value appeared in one read but was missing from a later read. Overlapping
   * reads may be handled in either order, so they do not prove that the node forgot the value.
   */
  private void compareReads(List<ClientCall> shown) {
    List<ClientCall> lacking = reads.stream().filter(read -> read.lacks(question.value())).toList();
    for (int i = shown.size() - 1; i >= 0; i--) {
      ClientCall with = shown.get(i);
      Optional<ClientCall> without = lacking.stream().filter(with::endsBefore).findFirst();
      if (without.isPresent()) {
        addFact(
            "%s showed it in the read at %s, but not in the later read at %s."
                .formatted(node, with.began(), without.get().began()));
        return;
      }
    }
    ClientCall with = shown.get(0);
    lacking.stream()
        .filter(read -> read.begin().index() > with.begin().index())
        .reduce((before, last) -> last)
        .ifPresent(read ->
            addFact(
                "%s showed it in the read at %s. The read at %s did not show it, but the two reads overlapped, so %s may have handled them in reverse order."
                    .formatted(node, with.began(), read.began(), node)));
  }

  private void reportNeverShown() {
    boolean acknowledged = isAcknowledged();
    if (acknowledged) {
      String whose = calls.lastWith(question.value()).isPresent() ? "from " + node + " " : "";
      addFact(node + " acknowledged it, but no read " + whose + "ever showed it.");
    } else {
      addFact("No read from " + node + " ever showed it.");
    }
    Optional<ClientCall> odd = calls.lastOddRead(node);
    if (odd.isPresent()) {
      facts.add(Fact.of(Seen.instead(odd.get())));
    } else if (!acknowledged) {
      firstDelivery.ifPresent(this::reportSlowReply);
    } else if (reads.stream().filter(ClientCall::worked).allMatch(read -> read.shown().isEmpty())) {
      addFact(node + " never showed any value.");
    }
  }

  private boolean isAcknowledged() {
    return calls.broadcastsOf(question.value()).stream()
        .filter(call -> call.node().equals(node) && call.worked())
        .anyMatch(call -> call.end().orElseThrow().time() <= question.before());
  }

  private void reportShownLater() {
    reads.stream()
        .filter(read -> read.shows(question.value()))
        .findFirst()
        .ifPresentOrElse(
            read -> addFact(node + " first showed it in the read at " + read.began() + "."),
            () -> addFact("No read from " + node + " ever showed it."));
    if (firstDelivery.isPresent() && question.before() - handledAt > HANDLING_NANOS) {
      reportSlowReply(firstDelivery.get());
    }
  }

  /** Reports if an ignored message is a reply that took long enough to miss a timeout. */
  private void reportSlowReply(Transmission message) {
    long millis =
        Requests.find(message, messages)
            .map(request -> TimeUnit.NANOSECONDS.toMillis(message.arrived() - request.sent()))
            .orElse(0L);
    if (millis >= MIN_TIMEOUT_MILLIS) {
      addFact(
          "The value reached %s in a reply, %s ms after %1$s had sent the request."
              .formatted(node, millis));
    }
  }
}
