package glomers.workbench.trace;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.message.Answer;
import glomers.workbench.message.Packet;
import glomers.workbench.run.Outcome;
import glomers.workbench.shrink.Failure;
import glomers.workbench.trace.EffectRecorder.Execution;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One round of a retry that never ends: a message is sent and delivered, the peer may answer, and
 * the message is sent again.
 *
 * @param answer the effect with which the peer sent something back, if it did
 * @param arrival the event in which the sender got the answer
 */
record RetryRound(
    Effect send,
    Execution delivery,
    Optional<Effect> answer,
    Optional<Execution> arrival,
    Optional<Effect> resend) {

  /**
   * Whether a run failed because of endless retries, and lost no value, which would matter more.
   */
  static boolean explains(Outcome failure) {
    return Failure.of(failure).kinds().contains(FindingKind.NOT_QUIET.toString())
        && LostValue.in(failure).isEmpty();
  }

  /**
   * Finds the first round that begins after the last fault. In an earlier round, a fault may have
   * made the retry necessary. In a later round, there may be nothing left to acknowledge.
   *
   * @param failure the outcome of the recorded run, which a round {@linkplain #explains explains}
   */
  static Optional<RetryRound> in(EffectRecorder run, Outcome failure) {
    Packet repeated = failure.quiescence().orElseThrow().repeated().orElseThrow().messages().get(0);
    List<Effect> copies =
        sends(run, repeated.src(), repeated.dest())
            .filter(send ->
                !send.packet().isReply() && send.packet().fingerprint() == repeated.fingerprint())
            .toList();
    return copies.stream()
        .filter(copy -> hasNoFaultLeft(failure, copy.event().time() - run.startNanos()))
        .findFirst()
        .flatMap(send -> arrivalOf(run, send).map(delivery -> follow(run, send, delivery, copies)));
  }

  private static boolean hasNoFaultLeft(Outcome failure, long nanos) {
    return failure.injectedFaults().stream().allMatch(fault -> fault.end().orElse(0) < nanos);
  }

  private static RetryRound follow(
      EffectRecorder run, Effect send, Execution delivery, List<Effect> copies) {
    Packet request = send.packet();
    Function<Effect, Answer> rank =
        it -> Answer.of(request, it.packet(), it.event().id() == delivery.event.id());
    Optional<Effect> answer =
        sends(run, /* src= */ request.dest(), /* dest= */ request.src())
            .filter(it -> it.event().id() >= delivery.event.id())
            .reduce((best, next) -> rank.apply(next).isAbove(rank.apply(best)) ? next : best)
            .filter(it -> rank.apply(it).isAbove(Answer.OTHER_REPLY));
    Optional<Execution> arrival = answer.flatMap(sent -> arrivalOf(run, sent));
    // A copy that a timer sends while the answer is in flight is not a mistake. A copy that follows
    // another RPC's timeout belongs to that RPC's round, so it is the last choice.
    int answered = arrival.orElse(delivery).event.id();
    Predicate<Event> isNext =
        event ->
            event.kind() == Event.Kind.TIMEOUT
                ? event.cause() == request.msgId().orElse(-1)
                : event.id() >= answered;
    Optional<Effect> resend =
        copies.stream()
            .filter(it -> isNext.test(it.event()))
            .findFirst()
            .or(() -> copies.stream().filter(it -> it.event().id() >= answered).findFirst());
    return new RetryRound(send, delivery, answer, arrival, resend);
  }

  private static Stream<Effect> sends(EffectRecorder run, String src, String dest) {
    return run.effects().stream()
        .filter(it -> it.is(Action.Send.class) && it.packet().isOn(src, dest));
  }

  private static Optional<Execution> arrivalOf(EffectRecorder run, Effect send) {
    return run.executions().stream()
        .filter(it -> it.event.packet().orElse(null) == send.packet())
        .findFirst();
  }
}
