package glomers.workbench.run;

import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.workbench.gallery.SendsOnce;

/** Wrong: it answers only the first read of a client, and ignores the broadcast of one value. */
public final class AnswersOneRead extends SendsOnce {
  /** The value whose broadcast it ignores. */
  public static final long NOT_ACKNOWLEDGED = 8;

  private boolean answered;

  @Override
  protected void broadcast(Request<Body.Broadcast> request) {
    values.add(request.body().message());
    if (request.body().message() != NOT_ACKNOWLEDGED) {
      reply(request, new Body.BroadcastOk());
    }
  }

  @Override
  protected void read(Request<Body.Read> request) {
    if (!answered) {
      answered = true;
      super.read(request);
    }
  }
}
