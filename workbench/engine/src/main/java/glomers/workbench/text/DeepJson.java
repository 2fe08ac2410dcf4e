package glomers.workbench.text;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;

/** Configures JSON factories to allow messages that are nested as deeply as Maelstrom allows. */
public final class DeepJson {
  /** The maximum nesting depth of objects and arrays, counting the message itself. */
  public static final int MAX_DEPTH = 1000;

  private DeepJson() {}

  /**
   * Returns a factory builder for stored files and report pages. These embed messages in other
   * JSON, so the depth limit is higher than {@link #MAX_DEPTH}.
   */
  public static JsonFactoryBuilder ofRecords() {
    return withDepth(MAX_DEPTH + 100);
  }

  /** Returns a factory builder that limits nesting to {@link #MAX_DEPTH}. */
  public static JsonFactoryBuilder factory() {
    return withDepth(MAX_DEPTH);
  }

  private static JsonFactoryBuilder withDepth(int depth) {
    return JsonFactory.builder()
        .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(depth).build())
        .streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(depth).build());
  }
}
