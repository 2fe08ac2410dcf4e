package glomers.workbench.threads.interleaving;

import glomers.common.protocol.Body;
import glomers.common.protocol.ErrorCode;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.SourceLocation;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Judges a run after its concurrent calls have ended: lets the cluster settle, reads from every
 * started node, and collects the failures. Single-use.
 */
final class InterleavingJudge {
  private static final String FINAL_READER = "c9";
  private static final long SETTLE_MILLIS = 5_000;

  /**
   * Matches the signature of a generated wrapper method in an exception message. The capturing
   * groups are the wrapped method's name, receiver type and parameter types.
   */
  private static final Pattern BRIDGE =
      Pattern.compile("(?U)\"[\\w.$]+\\.(\\w+)\\$probed\\d+\\(([\\w.$]+)(?:, )?([^)]*)\\)\"");

  /**
   * Matches the clause of a {@code NullPointerException} message that blames an unnamed local
   * variable. The clause is removed, because the variable may exist only in instrumented code.
   */
  private static final Pattern NULL_LOCAL = Pattern.compile(" because \"<local[^\"]*\" is null");

  private final Clients clients;
  private final Scheduler scheduler;
  private final Set<InterleavingFailure> failures = new LinkedHashSet<>();

  InterleavingJudge(Clients clients, Scheduler scheduler) {
    this.clients = clients;
    this.scheduler = scheduler;
  }

  Set<InterleavingFailure> finishAndJudge() {
    if (scheduler.failures().isEmpty() && !scheduler.isStopped()) {
      clients.cluster().advance(SETTLE_MILLIS);
      checkUnanswered(); // the final reads could unblock a stuck request, so check before them
      clients
          .cluster()
          .startedIds()
          .forEach(id -> clients.deliverRequest(FINAL_READER, id, new Body.Read()));
      clients.cluster().advance(SETTLE_MILLIS);
    }
    failures.addAll(scheduler.failures());
    if (scheduler.isStopped()) {
      return failures;
    }
    Set<Long> sent =
        clients.requests().values().stream()
            .filter(request -> request.body() instanceof Body.Broadcast)
            .map(request -> ((Body.Broadcast) request.body()).message())
            .collect(Collectors.toSet());
    checkUnanswered();
    clients.replies().forEach((id, reply) -> judge(clients.requests().get(id), reply, sent));
    clients.exceptions().stream()
        .filter(thrown -> thrown.message().isEmpty())
        .map(LoggedException::words)
        .map(it -> new InterleavingFailure(FindingKind.EXCEPTION, it.text(), it.locations(), ""))
        .forEach(failures::add);
    return failures;
  }

  private void checkUnanswered() {
    clients.requests().entrySet().stream()
        .filter(request -> !clients.replies().containsKey(request.getKey()))
        .map(request -> request.getValue())
        .forEach(request -> {
          String description = Clients.describe(request.body());
          add(
              FindingKind.NO_ANSWER,
              request.dest() + " does not reply to the request `" + description + "`");
        });
  }

  private void judge(Message request, Message reply, Set<Long> sent) {
    String description = Clients.describe(request.body());
    if (reply.body() instanceof Body.Error error && error.code() == ErrorCode.CRASH.code()) {
      List<SourceLocation> thrownAt = exceptionLocation(request).stream().toList();
      String at = thrownAt.isEmpty() ? "" : " at " + thrownAt.get(0);
      String text =
          "handling `" + description + "` fails" + at + ": " + withoutInstrumentation(error.text());
      failures.add(
          new InterleavingFailure(FindingKind.PROGRAM_FAILED, text, thrownAt, description));
    } else if (reply.body() instanceof Body.ReadOk read) {
      boolean isLast = request.src().equals(FINAL_READER);
      judge(read, request.dest(), isLast ? "the final read" : "a read", sent, isLast);
    }
  }

  private Optional<SourceLocation> exceptionLocation(Message request) {
    return clients.exceptions().stream()
        .filter(thrown -> thrown.message().equals(MessageCodec.text(request.body())))
        .flatMap(thrown -> thrown.place().stream())
        .findFirst();
  }

  /** Returns an exception message with the artefacts of bytecode rewriting removed. */
  private static String withoutInstrumentation(String exception) {
    return BRIDGE
        .matcher(NULL_LOCAL.matcher(exception).replaceFirst(""))
        .replaceAll("\"$2.$1($3)\"");
  }

  private void judge(Body.ReadOk read, String node, String name, Set<Long> sent, boolean isLast) {
    Set<Long> seen = new HashSet<>();
    for (Long value : read.messages()) {
      if (!sent.contains(value)) {
        add(FindingKind.UNEXPECTED_VALUE, name + " shows unexpected value " + value);
      } else if (!seen.add(value)) {
        add(
            FindingKind.DUPLICATE_IN_READ,
            name + " on " + node + " shows value " + value + " twice");
      }
    }
    Map<String, Set<Long>> expected =
        isLast ? clients.acknowledged() : clients.acknowledgedBefore();
    List<String> nodes = isLast ? clients.cluster().startedIds() : List.of(node);
    for (String acknowledging : nodes) {
      for (Long value : expected.getOrDefault(acknowledging, Set.of())) {
        if (!seen.contains(value)) {
          add(
              FindingKind.UNLOCKED,
              "value %s is lost: %s acknowledged it, but %s%s does not show it"
                  .formatted(
                      value, acknowledging, name, node.equals(acknowledging) ? "" : " on " + node));
        }
      }
    }
  }

  private void add(FindingKind kind, String text) {
    failures.add(new InterleavingFailure(kind, text));
  }
}
