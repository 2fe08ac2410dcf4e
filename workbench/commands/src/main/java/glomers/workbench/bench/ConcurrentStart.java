package glomers.workbench.bench;

import glomers.workbench.program.SystemUnderTest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The cost of starting many nodes of one program concurrently. Immutable.
 *
 * @param nodes number of nodes
 * @param millis time from before the first start to the last {@code init_ok}
 * @param megabytes resident memory of all nodes then; NaN if the system does not report it
 */
record ConcurrentStart(int nodes, double millis, double megabytes) {

  /** Starts the nodes, measures, and ends them. */
  static ConcurrentStart measure(NodeLauncher launcher, SystemUnderTest system, int count)
      throws BenchException {
    List<String> ids = IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
    List<BenchClient> nodes = new ArrayList<>();
    try {
      long begin = System.nanoTime();
      for (String id : ids) {
        nodes.add(launcher.start(system, id, ids));
      }
      for (BenchClient node : nodes) {
        node.awaitInitOk();
      }
      double millis = (System.nanoTime() - begin) / 1e6;
      double megabytes = nodes.stream().mapToDouble(BenchClient::residentMegabytes).sum();
      return new ConcurrentStart(count, millis, megabytes);
    } finally {
      nodes.forEach(BenchClient::close);
    }
  }
}
