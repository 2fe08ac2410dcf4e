package glomers.workbench.explain;

import glomers.workbench.journal.Transmission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A node that got a value in time, from a client or in a message, and did not show it in a read.
 * Says what its reads showed, and what to look at.
 */
final class Holder {
  /** Time that a node may take to handle a message before its handler is suspected. */
  private static final long HANDLING_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final String node;
  private final Question question;
  private final Calls calls;
  private final Optional<Transmission> first;
  private final List<ClientCall> reads;
  private final List<Fact> facts = new ArrayList<>();
  private final List<Advice> advice = new ArrayList<>();

  /**
   * @param first the message that brought it the value, if one did
   */
  Holder(String node, Question question, Calls calls, Optional<Transmission> first) {
    this.node = node;
    this.question = question;
    this.calls = calls;
    this.first = first;
    reads = calls.readsOf(node);
    List<ClientCall> shown =
        reads.stream()
            .filter(read -> read.shows(question.value()))
            .filter(read -> read.begin().time() < question.before())
            .toList();
    if (!shown.isEmpty()) {
      compare(shown);
      return;
    }
    first.ifPresent(message -> facts.add(Fact.sent(message)));
    if (question.before() == Question.END) {
      neverShown();
    } else {
      shownLater();
    }
  }

  List<Fact> facts() {
    return facts;
  }

  List<Advice> advice() {
    return advice;
  }

  private void say(String sentence) {
    facts.add(Fact.of(sentence));
  }

  /**
   * Finds a read without the value that began after one with it had ended. If they overlap, the
   * node may have handled them in the other order, so it has not forgotten anything.
   */
  private void compare(List<ClientCall> shown) {
    List<ClientCall> lacking = reads.stream().filter(read -> read.lacks(question.value())).toList();
    for (int i = shown.size() - 1; i >= 0; i--) {
      ClientCall with = shown.get(i);
      Optional<ClientCall> without = lacking.stream().filter(with::endsBefore).findFirst();
      if (without.isPresent()) {
        say(
            "%s showed it in the read at %s, but no longer in the read at %s."
                .formatted(node, with.began(), without.get().began()));
        if (with.shown().stream().noneMatch(without.get()::shows)) {
          advice.add(Advice.STARTED_OVER);
        } else if (calls.isConcurrent(question.value())) {
          advice.add(Advice.UNLOCKED);
        }
        return;
      }
    }
    ClientCall with = shown.get(0);
    lacking.stream()
        .filter(read -> read.begin().index() > with.begin().index())
        .reduce((before, last) -> last)
        .ifPresent(
            read ->
                say(
                    "%s showed it in the read at %s. The read at %s, which did not show it, began before that read ended, so %s may have handled it first."
                        .formatted(node, with.began(), read.began(), node)));
  }

  private void neverShown() {
    boolean acknowledged = isAcknowledged();
    if (acknowledged) {
      String whose = calls.lastWith(question.value()).isPresent() ? "of " + node + " " : "";
      say(node + " acknowledged it, but no read " + whose + "ever showed it.");
    } else {
      say("No read of " + node + " ever showed it.");
    }
    Optional<ClientCall> odd = calls.lastOddRead(node);
    if (odd.isPresent()) {
      facts.add(Fact.of(Seen.instead(odd.get())));
    } else if (!acknowledged) {
      first.ifPresent(message -> advice.add(Advice.lookAt(message)));
    } else if (reads.stream().filter(ClientCall::worked).allMatch(read -> read.shown().isEmpty())) {
      say("Every read of " + node + " was empty.");
    } else if (calls.isConcurrent(question.value())) {
      advice.add(Advice.UNLOCKED);
    }
  }

  /** Whether the node had acknowledged a broadcast of the value by the time in question. */
  private boolean isAcknowledged() {
    return calls.broadcastsOf(question.value()).stream()
        .filter(call -> call.node().equals(node) && call.worked())
        .anyMatch(call -> call.end().orElseThrow().time() <= question.before());
  }

  private void shownLater() {
    reads.stream()
        .filter(read -> read.shows(question.value()))
        .findFirst()
        .ifPresentOrElse(
            read -> say("The first read of " + node + " to show it began at " + read.began() + "."),
            () -> say("No read of " + node + " ever showed it."));
    if (first.isEmpty() && isAcknowledged()) {
      advice.add(Advice.OLD_COPY);
    } else if (first.isPresent() && question.before() - first.get().arrived() > HANDLING_NANOS) {
      advice.add(Advice.lookAt(first.get()));
    }
  }
}
