package glomers.workbench.cluster.process;

import glomers.workbench.machine.Daemon;
import glomers.workbench.machine.ProcessTree;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers the descendants of a process, because the operating system gives them a new parent when
 * the process exits. One thread scans for the descendants of all nodes. It misses a process that
 * starts and loses its parent between two scans. Thread-safe.
 */
final class Descendants {
  private static final long SCAN_MILLIS = 100;

  private static final Set<Descendants> TRACKED = ConcurrentHashMap.newKeySet();
  private static Thread scanner; // guarded by the class

  private final ProcessHandle root;
  private final Watchdog watchdog;
  private final Set<ProcessHandle> known = new LinkedHashSet<>(); // guarded by this

  private Descendants(ProcessHandle root, Watchdog watchdog) {
    this.root = root;
    this.watchdog = watchdog;
  }

  /** Tracks the descendants of a child of this JVM, and registers them with the watchdog. */
  static synchronized Descendants track(ProcessHandle root, Watchdog watchdog) {
    Descendants descendants = new Descendants(root, watchdog);
    TRACKED.add(descendants);
    if (scanner == null || !scanner.isAlive()) { // an OutOfMemoryError may have ended it
      scanner = Daemon.start("descendant-scanner", Descendants::scanPeriodically);
    }
    return descendants;
  }

  private static void scanPeriodically() throws InterruptedException {
    while (true) {
      Thread.sleep(SCAN_MILLIS);
      if (!TRACKED.isEmpty()) {
        Map<Optional<ProcessHandle>, List<ProcessHandle>> byParent =
            ProcessTree.scan(ProcessHandle.current()::descendants)
                .collect(Collectors.groupingBy(ProcessHandle::parent));
        for (Descendants tracked : TRACKED) {
          tracked.addBelow(tracked.root, byParent);
          tracked.forgetExited();
        }
      }
    }
  }

  private void addBelow(
      ProcessHandle parent, Map<Optional<ProcessHandle>, List<ProcessHandle>> byParent) {
    for (ProcessHandle child : byParent.getOrDefault(Optional.of(parent), List.of())) {
      add(child);
      addBelow(child, byParent);
    }
  }

  /**
   * Adds the current descendants, including those of orphans, without waiting for the next scan.
   */
  void refresh() {
    Set<ProcessHandle> found = new LinkedHashSet<>();
    for (ProcessHandle process : Stream.concat(Stream.of(root), list().stream()).toList()) {
      if (!found.contains(process) && process.isAlive()) { // a dead process's PID may be reused
        ProcessTree.scan(process::descendants).forEach(found::add);
      }
    }
    found.forEach(this::add);
  }

  private synchronized void add(ProcessHandle process) {
    if (TRACKED.contains(this) && known.add(process)) {
      watchdog.watch(process.pid());
    }
  }

  private synchronized void forgetExited() {
    list().stream().filter(process -> !process.isAlive()).forEach(this::forget);
  }

  private synchronized void forget(ProcessHandle process) {
    known.remove(process);
    watchdog.forget(process.pid());
  }

  synchronized List<ProcessHandle> list() {
    return List.copyOf(known);
  }

  /** Kills the process and then its descendants, and stops tracking. */
  synchronized void killWithRoot() {
    refresh();
    root.destroyForcibly();
    list().forEach(ProcessHandle::destroyForcibly);
    list().forEach(this::forget);
    TRACKED.remove(this);
  }
}
