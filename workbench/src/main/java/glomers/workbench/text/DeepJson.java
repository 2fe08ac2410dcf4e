package glomers.workbench.text;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;

/** Makes parsers and generators for messages, which may be nested as deeply as in Maelstrom. */
public final class DeepJson {
  /** The maximum number of objects and arrays inside each other, the message itself included. */
  public static final int MAX_DEPTH = 1000;

  private DeepJson() {}

  /** A factory for files and pages. They store what a node sent inside a few more levels. */
  public static JsonFactoryBuilder ofRecords() {
    int depth = MAX_DEPTH + 100;
    return JsonFactory.builder()
        .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(depth).build())
        .streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(depth).build());
  }

  /** A factory with this limit, to which other features can be added. */
  public static JsonFactoryBuilder factory() {
    return JsonFactory.builder()
        .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
        .streamWriteConstraints(
            StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build());
  }
}
