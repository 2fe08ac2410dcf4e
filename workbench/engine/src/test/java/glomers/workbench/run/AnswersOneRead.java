package glomers.workbench.run;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import java.util.ArrayList;
import java.util.List;

/** Wrong: it answers only the first read of a client, and ignores the broadcast of one value. */
public final class AnswersOneRead implements SampleProgram {
  /** The value whose broadcast it ignores. */
  public static final long NOT_ACKNOWLEDGED = 8;

  private final List<Long> values = new ArrayList<>();
  private boolean answered;

  @Override
  public void start(Node node, List<String> args) {
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
    node.on(
        Body.Broadcast.class,
        request -> {
          values.add(request.body().message());
          if (request.body().message() != NOT_ACKNOWLEDGED) {
            node.reply(request, new Body.BroadcastOk());
          }
        });
    node.on(
        Body.Read.class,
        request -> {
          if (!answered) {
            answered = true;
            node.reply(request, new Body.ReadOk(values));
          }
        });
  }
}
