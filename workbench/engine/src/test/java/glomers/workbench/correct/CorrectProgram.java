package glomers.workbench.correct;

import glomers.common.io.StdioNode;
import glomers.common.node.NodeProgram;
import glomers.workbench.correct.ListVariants.AcknowledgesLater;
import glomers.workbench.correct.ListVariants.Batches;
import glomers.workbench.correct.ListVariants.PullsOnly;
import glomers.workbench.correct.ListVariants.PushesAll;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * A correct program of an unusual design. It tolerates every kind of fault.
 *
 * @param rests whether it sends nothing when all is done
 */
public record CorrectProgram(Supplier<NodeProgram> program, boolean rests, List<String> args) {

  /** All of them. */
  public static List<CorrectProgram> all() {
    return List.of(
        restless(PullsOnly::new, "200"),
        restless(PullsOnly::new, "2000"),
        restless(PushesAll::new, "100"),
        restless(PushesAll::new, "3000"),
        restless(Variants.CountsItsHeartbeats::new, "500"),
        of(Variants.RetriesSeldom::new, "1500"),
        of(Variants.RetriesSeldom::new, "500", "1000", "2000", "3000"),
        of(Variants.ShowsValuesInDescendingOrder::new),
        of(Variants.ShufflesReads::new),
        of(Variants.AnswersLate::new, "300", "300"),
        of(Variants.AnswersLate::new, "0", "100"),
        of(Variants.RefusesNowAndThen::new),
        of(Variants.ForwardsToLeader::new),
        of(Variants.WaitsForLeader::new),
        of(Variants.ThanksPeers::new),
        of(Variants.RelaysAlongTopology::new),
        of(Variants.SendsRoundARing::new),
        of(Variants.AsksPeersWhenRead::new),
        of(Variants.GossipsWhenRead::new),
        of(AcknowledgesLater::new),
        of(Batches::new));
  }

  private static CorrectProgram of(Supplier<NodeProgram> program, String... args) {
    return new CorrectProgram(program, true, List.of(args));
  }

  private static CorrectProgram restless(Supplier<NodeProgram> program, String... args) {
    return new CorrectProgram(program, false, List.of(args));
  }

  /** Runs the program of that name as a node on STDIN and STDOUT. */
  public static void main(String[] args) {
    Supplier<NodeProgram> named =
        all().stream()
            .map(CorrectProgram::program)
            .filter(program -> program.get().name().equals(args[0]))
            .findFirst()
            .orElseThrow();
    StdioNode.main(named, Arrays.copyOfRange(args, 1, args.length));
  }

  @Override
  public String toString() {
    return String.join(" ", program.get().name(), String.join(" ", args)).strip();
  }
}
