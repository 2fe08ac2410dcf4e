package glomers.common.node;

import java.util.List;

/** A node's durable storage: records that survive a crash, each a line of text. Thread-safe. */
public final class Disk {
  private final Environment environment;
  private final List<String> records;

  Disk(Environment environment) {
    this.environment = environment;
    records = environment.stored().lines().toList();
  }

  /** The records that were synced before the node was started, in order. */
  public List<String> records() {
    return records;
  }

  /** Appends a record. A crash loses the record unless a later {@link #sync} has returned. */
  public synchronized void append(String record) {
    if (record.contains("\n") || record.contains("\r")) {
      throw new IllegalArgumentException("a disk record can't contain a line break");
    }
    environment.store(record);
  }

  /** Blocks until all appended records are durable. */
  public synchronized void sync() {
    environment.sync();
  }
}
