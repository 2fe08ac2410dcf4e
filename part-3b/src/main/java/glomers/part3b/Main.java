package glomers.part3b;

import glomers.common.io.StdioNode;

/** Runs this part as a process that Maelstrom can drive. */
public final class Main {
  private Main() {}

  static void main(String[] args) {
    StdioNode.main(MultiNodeBroadcast::new, args);
  }
}
