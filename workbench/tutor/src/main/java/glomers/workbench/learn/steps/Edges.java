package glomers.workbench.learn.steps;

import glomers.workbench.scenario.Challenge;
import java.util.List;
import java.util.stream.Stream;

/**
 * The edge cases: hand-written scenarios that random generation rarely or never produces. Generated
 * scenarios resemble Maelstrom's, with about a hundred values that count up from 0, and at most
 * five nodes.
 */
final class Edges {
  /**
   * The edge cases, one per row; {@link EdgeCase#of} describes the columns.
   *
   * <p>The first column names the step that requires the edge case. A name such as {@code beyond
   * 3a} marks an optional edge case for that challenge and later ones. Some rows use large values
   * to catch programs that use values as list indices.
   *
   * <p>The rows named {@code faults} try several broadcast intervals, because two values can't be
   * reordered if the program batches them into one message.
   *
   * <p>The partition of two minutes is for programs that send too much for the one of ten.
   *
   * <p>Processes skip the partition of 15 s, which is longer than the other runs of its step. The
   * one of 8 s is for them. They also skip the delay of {@code topology}, which they meet anyway.
   */
  private static final String TABLE =
      """
      stores          | 1  | n0          | 0    | 7               | topology 1000     | a second between init and topology, as when real nodes start slowly
      challenge-3a    | 1  | n0          | 140  | 0..139          |                   | 140 values
      peers           | 2  | n0 n1       | 200  | 200 237 274 311 |                   | values that don't count up from 0
      peers           | 3  | n0          | 0    | 7               | topology 1000     | a second between init and topology, as when real nodes start slowly
      challenge-3b    | 2  | n0 n1       | 140  | 0..139          |                   | 140 values
      partition       | 2  | n0 n1 n1 n0 | 200  | 0..3            | partition 2000    | a partition that leaves n0 with values 0 and 3, and n1 with 1 and 2
      partition       | 2  | n1 n1 n0    | 200  | 1 7 17          | partition 1000    | a partition that lets value 17 reach n0 before values 1 and 7
      partition       | 2  | n0          | 0    | 7               | partition 15000   | only one value, and a partition of 15 s
      faults          | 2  | n0          | 150  | 0 1             | reorder 2000      | messages that overtake each other
      faults          | 2  | n0          | 330  | 0 1             | reorder 2000      | messages that overtake each other
      faults          | 2  | n0          | 700  | 0 1             | reorder 2000      | messages that overtake each other
      challenge-3c    | 2  | n0          | 0    | 7               | partition 8000    | only one value, and a partition of 8 s
      targets-3d      | 25 | all         | 50   | 0..24           | partition 3000    | 25 nodes and a partition
      targets-3d      | 25 | all         | 50   | 0..24           | parity 3000       | 25 nodes and a partition between odd and even nodes
      targets-3e      | 25 | all         | 50   | 0..24           | partition 3000    | 25 nodes and a partition
      targets-3e      | 25 | all         | 50   | 0..24           | parity 3000       | 25 nodes and a partition between odd and even nodes
      received        | 2  | n1          | 30   | 1 7 17          | partition 50, n0 2000   | a partition during which n1 gets values 1 and 7 but not 17, followed by a crash of n0
      resend          | 3  | n1          | 0    | 0               | partition 4000, n1 2000 | a single crash, on the node that got the value from a client
      challenge-crash | 2  | n1 n1 n0    | 200  | 1 7 17          | partition 1000, n0 8000 | values that reach n0 out of order (17, then 1 and 7) before n0 crashes
      challenge-crash | 2  | n1          | 10   | 0..139          | partition 20000, blackout 2000, blackout 4000 | 140 values and a 20 s partition, during which all nodes crash twice
      beyond 3a       | 2  | n0          | 1000 | 1000 130 30 7 0 |                   | values in descending order
      beyond 3a       | 2  | n0          | 1000 | 7 5000000000    |                   | a value that needs more than 32 bits
      beyond 3a       | 2  | n0          | 20   | 0..1099         |                   | 1,100 values at 50 per second
      beyond 3b       | 25 | n0 n11 n24  | 50   | 0..30           |                   | 25 nodes
      beyond 3c       | 2  | n0 n1       | 1000 | 0 1             | partition 600000  | a partition of ten minutes
      beyond 3c       | 2  | n0 n1       | 1000 | 0 1             | partition 120000  | a partition of two minutes
      beyond 3c       | 2  | n0          | 140  | 0..139          | partition 20000   | 140 values sent during a 20 s partition
      beyond 3c       | 25 | n0 n11 n24  | 50   | 0..11           | partition 1000    | 25 nodes and a partition
      """;

  private Edges() {}

  /** Returns a check for each of a step's edge cases. */
  static List<Check> of(Step step) {
    return rows(step.id(), step.challenge()).map(edge -> edge.asCheckAfter(step.check())).toList();
  }

  /**
   * Returns the edge cases that go beyond a challenge's requirements. They use only the kinds of
   * faults that the challenge has.
   */
  static List<EdgeCase> beyond(Challenge challenge) {
    List<EdgeCase> edges =
        Challenge.withTask().stream()
            .filter(earlier -> earlier.compareTo(challenge) <= 0)
            .flatMap(earlier -> rows("beyond " + earlier.id(), challenge))
            .toList();
    return challenge == Challenge.CRASH
        ? Stream.concat(edges.stream(), edges.stream().map(EdgeCase::withBlackout)).toList()
        : edges;
  }

  /** Returns the edge cases beyond 3c that have only two nodes. Their partitions are long. */
  static List<EdgeCase> longPartitions() {
    return rows("beyond 3c", Challenge.C3C).filter(it -> it.scenario().nodeCount() == 2).toList();
  }

  private static Stream<EdgeCase> rows(String name, Challenge challenge) {
    return TABLE
        .lines()
        .filter(row -> row.startsWith(name + " "))
        .map(row -> EdgeCase.of(row, challenge));
  }
}
