package glomers.workbench.gallery;

import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.List;

/** Programs that are each wrong in one way. */
public final class Gallery {
  private Gallery() {}

  /** Each program with what the ladder says of it, and the scenarios in which it fails. */
  public static List<Exhibit> all() {
    return List.of(
        Exhibit.of(NoDedup::new, "duplicates", "more than once")
            .fails(
                healthy(1).repeatValues(0.5), "1 node: 0 s n0 100, 0 s n0 100", "duplicate-in-read")
            .fails(
                healthy(1).faults(FaultKind.DUPLICATE),
                "2 nodes: 0 s n0 100; duplicate 100% of the messages 0 s to 0.1 s",
                "duplicate-in-read"),
        Exhibit.of(NoRetry::new, "partition", "Nobody sent it to n1 again")
            .fails(
                partitioned(2),
                "2 nodes: 0 s n0 100; partition n0 -> n1 0 s to 0.1 s",
                "lost",
                "not-everywhere"),
        Exhibit.of(RetryWithoutAcknowledgement::new, "quiet", "kept repeating the same messages")
            .fails(slow(3), "2 nodes: 0 s n0 100, 0 s n0 101", "not-quiet"),
        Exhibit.of(AcknowledgesBeforeStoring::new, "stores", "is missing")
            .fails(lenient(4).faults(FaultKind.PARTITION), "1 node: 0 s n0 100", "lost"),
        Exhibit.of(EchoesToSender::new, "storm", "the same message again and again. The link n")
            .fails(slow(5), "2 nodes: 0 s n0 100, 0 s n1 101; latency 50 ms", "not-quiet")
            .fails(healthy(5), "2 nodes: 0 s n0 100", "message-storm"),
        Exhibit.of(ForwardsToItself::new, "challenge-3a", "The link n0 -> n0 carried it")
            .fails(
                slow(6),
                "1 node: 0 s n0 100, 0 s n0 101; latency 50 ms",
                "not-quiet",
                "sends-to-itself"),
        Exhibit.of(ForgetsOnDuplicate::new, "duplicates", "but not in the read")
            .fails(
                healthy(7).repeatValues(0.5),
                "1 node: 0 s n0 100, 0 s n0 read, 0 s n0 100",
                "lost",
                "forgotten-value"),
        Exhibit.of(FirstPeerOnly::new, "peers", "is missing")
            .fails(healthy(8), "3 nodes: 0 s n0 100", "lost", "not-everywhere"),
        Exhibit.of(NeighboursOnly::new, "peers", "is missing")
            .fails(healthy(9), "3 nodes: 0 s n2 100", "lost", "not-everywhere"),
        Exhibit.of(RetriesOnce::new, "partition", "is missing")
            .fails(
                partitioned(10),
                "2 nodes: 0 s n0 100; partition n0 -> n1 0 s to 0.6 s",
                "lost",
                "not-everywhere"),
        Exhibit.of(GivesUpAtTimeout::new, "partition", "is missing")
            .fails(
                partitioned(21),
                "2 nodes: 0 s n0 100; partition n0 -> n1 0 s to 0.1 s",
                "lost",
                "not-everywhere"),
        Exhibit.of(StoresFromClientsOnly::new, "peers", "No read from n1 ever showed it")
            .fails(healthy(12), "2 nodes: 0 s n0 100", "lost", "not-everywhere"),
        Exhibit.of(StaleReads::new, "stores", "is missing")
            .fails(healthy(13), "1 node: 0 s n0 100", "lost"),
        Exhibit.of(StartsOverWithTopology::new, "stores", "but not in the read")
            .fails(healthy(14), "1 node: 0 s n0 100, 0 s n0 read", "lost", "forgotten-value"),
        Exhibit.of(OneAcknowledgementForAll::new, "partition", "is missing")
            .fails(
                partitioned(15),
                "3 nodes: 0 s n0 100; partition n0 -> n2 0 s to 0.1 s",
                "lost",
                "not-everywhere"),
        Exhibit.of(TakesAnyAcknowledgement::new, "faults", "is missing from the final read of n0")
            .fails(
                partitioned(10).latency(100),
                "2 nodes: 0 s n1 100, 0 s n1 101, 0 s n1 102;"
                    + " partition n1 -> n0 0.4 s to 0.5 s; latency 100 ms",
                "lost",
                "not-everywhere"),
        Exhibit.of(PassesOnLater::new, "peers", "is missing")
            .fails(healthy(17), "2 nodes: 0 s n0 100", "lost", "not-everywhere"),
        Exhibit.of(WaitsForPeers::new, "partition", "Answer each request right away")
            .fails(
                lenient(18).faults(FaultKind.PARTITION),
                "2 nodes: 0 s n0 100, 0 s n0 101; partition n0 -> n1 0 s to 6.0 s",
                "silenced"),
        Exhibit.of(AnswersUnasked::new, "partition", "is missing")
            .fails(healthy(16), "1 node: 0 s n0 100", "reply-without-in-reply-to"));
  }

  private static ScenarioBuilder healthy(long seed) {
    return lenient(seed).strict();
  }

  /** A scenario in which findings don't count. */
  private static ScenarioBuilder lenient(long seed) {
    return ScenarioBuilder.of(Challenge.C3B).seed(seed);
  }

  /** A short test, because some nodes never come to rest. */
  private static ScenarioBuilder slow(long seed) {
    return healthy(seed).seconds(3).rate(3).latency(50);
  }

  private static ScenarioBuilder partitioned(long seed) {
    return healthy(seed).faults(FaultKind.PARTITION);
  }
}
