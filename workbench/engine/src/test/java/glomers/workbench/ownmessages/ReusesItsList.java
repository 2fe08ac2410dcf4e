package glomers.workbench.ownmessages;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.workbench.gallery.SendsOnce;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends each value once, in a list that it reuses for the next message. The receiver of a list
 * removes the values from it.
 */
final class ReusesItsList extends SendsOnce {

  private final List<Long> list = new ArrayList<>();

  record Values(List<Long> list) implements Body {}

  @Override
  public void start(Node started, List<String> args) {
    super.start(started, args);
    node.on(Values.class, this::take);
  }

  @Override
  protected void broadcast(Request<Broadcast> request) {
    values.add(request.body().message());
    list.add(request.body().message());
    node.peers().forEach(peer -> node.send(peer, new Values(list)));
    list.clear();
    node.reply(request, new BroadcastOk());
  }

  private void take(Request<Values> request) {
    List<Long> taken = request.body().list();
    while (!taken.isEmpty()) {
      values.add(taken.remove(0));
    }
  }
}
