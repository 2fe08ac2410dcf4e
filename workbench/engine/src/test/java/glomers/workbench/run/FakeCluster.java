package glomers.workbench.run;

import glomers.workbench.cluster.Cluster;
import glomers.workbench.cluster.Silence;
import glomers.workbench.finding.Finding;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A cluster without processes.
 *
 * @param nodes makes its nodes, by name
 * @param silences what an examination finds, by node
 */
record FakeCluster(
    Function<Cluster.Listener, Map<String, Network.Endpoint>> nodes,
    Map<String, Silence> silences,
    Optional<Finding> death)
    implements Cluster {
  FakeCluster(
      Function<Cluster.Listener, Map<String, Network.Endpoint>> nodes,
      Map<String, Silence> silences) {
    this(nodes, silences, Optional.empty());
  }

  @Override
  public Map<String, Network.Endpoint> start(Listener listener) {
    return nodes.apply(listener);
  }

  @Override
  public void stop() {}

  @Override
  public void pause(String node) {}

  @Override
  public void resume(String node) {}

  @Override
  public void examine(
      Map<String, String> nodes,
      Predicate<Packet> wasDue,
      Consumer<Map<String, Silence>> whenDone) {
    whenDone.accept(silences);
  }

  @Override
  public String lastWords(String node) {
    return "";
  }
}
